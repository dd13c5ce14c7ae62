import type { Form } from '@tribune/consul-data/forms';
import { decodeJson, encodeJson, parseJson, quoteGo, type Type } from '@tribune/http-api';
import { messageOf } from '@tribune/platform';
import { encodeBody } from '../http/request-body';
import type { Asked, Read } from './answer';

/** A request that is refused with this status, and not sent to Consul. */
export class Refusal extends Error {
  override readonly name = 'Refusal';

  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

export type Json = Readonly<Record<string, unknown>>;

/** Parameters that change nothing about what is written. */
const HARMLESS: ReadonlySet<string> = new Set([
  ...['dc', 'datacenter', 'token', 'pretty', 'message'],
  ...['stale', 'consistent', 'wait', 'index', 'ns', 'partition'],
]);

export interface Write<Answer> {
  readonly method: string;
  readonly forms: readonly [request: Form<unknown>, answer: Form<Answer>];
  /** The parameters that it understands. Any other one could ask for something else than a plain write, such as a dry run. */
  readonly parameters?: readonly string[];
  readonly members: (asked: Asked) => object;
  /** @default `true` */
  readonly print?: (answer: Answer, asked: Asked) => string;
}

/** A write of the HTTP API as one call at a server of Consul. */
export const write =
  <Answer>({ method, forms, parameters = [], members, print = () => 'true' }: Write<Answer>): Read =>
  async (asked, { calls, datacenter, signal }) => {
    const unknown = asked.parameters.find((name) => !HARMLESS.has(name) && !parameters.includes(name));
    if (unknown !== undefined)
      throw new Refusal(400, `Datacenter ${quoteGo(datacenter)} is run by Consul, which has no ?${unknown} here`);
    const request = { ...members(asked), Datacenter: datacenter, Token: asked.token };
    return [{}, print(await calls.call(method, [forms[0], request], forms[1], signal), asked)];
  };

/** The body of a request, with the names that Consul's structures have. Clients may write them in any letter case. */
export function bodyAs<T>(type: Type<T>, { body, hasTenants }: Asked): Json {
  try {
    return parseJson(
      encodeJson(type.print(decodeJson(body.trim() || '{}', type, true, hasTenants), hasTenants)),
    ) as Json;
  } catch (error) {
    throw new Refusal(400, `Request decode failed: ${messageOf(error)}`);
  }
}

/** A structure of an answer as the HTTP API prints it. */
export const printed = <T>(type: Type<T>, value: unknown, { hasTenants }: Asked): unknown =>
  type.print(decodeJson(encodeBody(value), type, false, hasTenants), hasTenants);

/** A parameter that is an index or flags; undefined if it is not given. */
export function unsigned({ query }: Asked, name: string): bigint | undefined {
  if (!query.has(name)) return undefined;
  const text = query.get(name);
  if (/^\d{1,20}$/.test(text) && BigInt(text) < 2n ** 64n) return BigInt(text);
  throw new Refusal(400, `strconv.ParseUint: parsing ${quoteGo(text)}: invalid syntax`);
}
