import type { HttpApi, OperationName } from '../operations';
import type { Method, PathOf, QueryOf } from './operation';

/** The parts of the path and the parameters in the query. Changes can have their reason, `message`. */
export type ParametersOf<Name extends OperationName> = PathOf<Name> &
  QueryOf<HttpApi[Name]> &
  (Name extends `GET ${string}` ? unknown : { readonly message?: string });

/** They can be left out where none is required. */
export type Given<Name extends OperationName, P = ParametersOf<Name>> = object extends P ? [given?: P] : [given: P];

type PathOfName<Name> = Name extends `${string} ${infer Path}` ? Path : never;
type Filled<Path> = Path extends `${infer Start}{${string}}${infer Rest}` ? `${Start}${string}${Filled<Rest>}` : Path;
/** The path of any operation as a text, such as `/v1/session/renew/${string}`: for who makes requests of its own. */
export type ApiPath = Filled<PathOfName<OperationName>>;

type Beginning<Path> = Path extends `${infer Start}{${string}` ? Start : Path;
/** The pattern of any operation, such as `/v1/session/renew/`: metrics name routes so. */
export type ApiPattern = Beginning<PathOfName<OperationName>>;

type Part<Text> = Text extends `{${string}}` ? string : Text;
type PartsOf<Path> = Path extends `${infer First}/${infer Rest}`
  ? readonly [Part<First>, ...PartsOf<Rest>]
  : readonly [Part<Path>];
type BelowVersion<Path> = Path extends `/v1/${infer Rest}` ? PartsOf<Rest> : never;
/** The same part by part, below `/v1`: `['session', 'renew', id]`. */
export type ApiPathParts = BelowVersion<PathOfName<OperationName>>;

export interface Address {
  readonly method: Method;
  /** Percent-encoded. */
  readonly path: string;
  /** What is not in the path. */
  readonly query: Readonly<Record<string, unknown>>;
}

/**
 * Where an operation is asked. The last part of a path can contain slashes, as keys do.
 *
 *     addressOf('GET /v1/kv/{key}', { key: 'app/color', raw: true })
 */
export function addressOf<Name extends OperationName>(name: Name, ...[given]: Given<Name>): Address {
  const [method, pattern] = name.split(' ') as [Method, string];
  const query: Record<string, unknown> = { ...given };
  const path = pattern.replace(/\{(\w+)\}/g, (braces, part: string, at: number) => {
    const encoded = encodeURIComponent(String(query[part]));
    delete query[part];
    return at + braces.length === pattern.length ? encoded.replaceAll('%2F', '/') : encoded;
  });
  return { method, path, query };
}
