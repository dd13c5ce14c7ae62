import { TribuneError } from '../errors';
import type { RenewalCopy } from '../transport/transport';

type Value = string | number | bigint | boolean | undefined;

export interface Request {
  readonly method?: 'GET' | 'PUT' | 'DELETE';
  /** `true` gives a parameter without a value; `false` and `undefined` leave it out. */
  readonly query?: Readonly<Record<string, Value | readonly string[]>>;
  /** For a query with `index`: how long the server may wait for a change. */
  readonly waitMs?: number;
  readonly body?: string | Uint8Array;
  readonly signal?: AbortSignal;
  /** Further statuses that are an answer, not an error. */
  readonly accepts?: readonly number[];
  /** The number of a renewal's copy. It does not wait for the application's calls, and from 1 on it uses a new connection. */
  readonly copy?: number;
  /** It avoids the pool, whose connections may lead to an agent that has vanished. */
  readonly needsNewConnection?: boolean;
  /** Its connection does not return to the pool. */
  readonly closesConnection?: boolean;
}

export const renewalOf = ({ number, signal }: RenewalCopy): Request => ({ method: 'PUT', copy: number, signal });

/** The text as one or several segments of a path. A URL cannot contain `.` and `..` as segments: they would be resolved. */
export function pathOf(text: string): string {
  const segments = text.split('/');
  if (segments.some((segment) => segment === '.' || segment === '..'))
    throw new TribuneError('INVALID', `${JSON.stringify(text)} has a part "." or "..", which cannot be sent`);
  return segments.map(encodeURIComponent).join('/');
}

export function queryOf(query: Request['query'] = {}): string {
  const pairs = Object.entries(query).flatMap(([name, value]) => {
    if (value === undefined || value === false) return [];
    if (value === true) return [name];
    return [value].flat().map((one) => `${name}=${encodeURIComponent(String(one))}`);
  });
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}
