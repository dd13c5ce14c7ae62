import { addressOf, type Address, type ParametersOf } from '../../../lib/http-api/src/description/address';
import type { AnswerOf, BodyOf } from '../../../lib/http-api/src/description/operation';
import type { HttpApi, OperationName } from '../../../lib/http-api/src/operations';
import { datacenter } from '../shell/router';
import { settings } from '../settings';
import { parseJson } from './json';
import { notResponding, problemIn, RequestError, SenderChanged } from './problem';
import { sender } from './scope';
import { tenantParameters } from './tenancy';
import { token } from './token';

export { addressOf, type Address, type OperationName, type ParametersOf };

/** What an operation answers; `Given` are its parameters, where the answer depends on them. */
export type AnswerTo<Name extends OperationName, Given = unknown> = AnswerOf<HttpApi[Name], Given>;
/** A row of the list that it answers. */
export type RowOf<Name extends OperationName, Given = unknown> =
  AnswerTo<Name, Given> extends readonly (infer Row)[] ? Row : never;

export type BodyTo<Name extends OperationName> = BodyOf<HttpApi[Name]>;

/** Parameters that the operation has, and no others. `ns` replaces the namespace of this tab, and `peer` names a peer. */
export type Known<Name extends OperationName, Given> = Given &
  Readonly<Record<Exclude<keyof Given, keyof ParametersOf<Name> | 'ns' | 'peer'>, never>>;

export interface Reply<T> {
  readonly data: T;
  /** The token may not see everything that there is. */
  readonly isFiltered: boolean;
}

interface Sent {
  /** Sent as it is if it is text or bytes, otherwise as JSON. */
  readonly body?: unknown;
  /** Another token than that of this tab. */
  readonly secret?: string;
}

/** Returns the parameters that name the datacenter and the tenant of this tab. */
export function placeParameters(): Readonly<Record<string, string>> {
  const dc = datacenter.peek();
  return { ...(dc !== settings.datacenter && { dc }), ...tenantParameters() };
}

/** `false` and undefined are left out. */
export function urlOf({ path, query }: Pick<Address, 'path' | 'query'>): string {
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries({ ...placeParameters(), ...query })) {
    if (value === undefined || value === false) continue;
    for (const one of [value].flat()) parameters.append(name, String(one));
  }
  return parameters.size > 0 ? `${path}?${parameters}` : path;
}

/**
 * Calls an operation of the HTTP API with the token, datacenter and tenant of this tab. Throws a {@link RequestError}.
 *
 *     call('GET /v1/health/service/{service}', { service, passing: true })
 */
export async function call<Name extends OperationName, const Given extends ParametersOf<Name>>(
  name: Name,
  given: Known<Name, Given>,
  body?: BodyTo<Name>,
  secret?: string,
): Promise<AnswerTo<Name, Given>> {
  const { data } = await send(addressOf(name, given), { body, secret });
  return data as AnswerTo<Name, Given>;
}

export async function send(address: Address, sent?: Sent): Promise<Reply<unknown>> {
  const before = sender.peek();
  const read = async (response: Response) => ({ headers: response.headers, text: await response.text() });
  const { headers, text } = await respond(address, sent)
    .then(read)
    .finally(() => {
      // The next step of an action would go to another tenant.
      if (sent?.secret === undefined && sender.peek() !== before) throw new SenderChanged();
    });
  const isJson = headers.get('content-type')?.startsWith('application/json');
  return {
    data: isJson && text !== '' ? parseJson(text) : text,
    isFiltered: headers.get('x-consul-results-filtered-by-acls') === 'true',
  };
}

/** The answer itself, for downloads. Throws a {@link RequestError} unless it is a success. */
export async function respond(address: Address, { body, secret }: Sent = {}): Promise<Response> {
  const { method, path } = address;
  const used = secret ?? token.peek()?.secret ?? '';
  const isRaw = typeof body === 'string' || body instanceof Uint8Array || body instanceof Blob;
  const request = `${method} ${path}`;
  const response = await fetch(urlOf(address), {
    method,
    cache: 'no-store',
    headers: { ...(used !== '' && { 'X-Consul-Token': used }) },
    ...(body !== undefined && { body: isRaw ? (body as BodyInit) : JSON.stringify(body) }),
  }).catch(() => {
    throw new RequestError(notResponding(request));
  });
  if (response.ok) return response;
  throw new RequestError(await problemIn(response, request));
}
