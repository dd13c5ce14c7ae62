import { DecodeError, decodeJson, JsonSyntaxError, parseJsonFloats, type Type } from '@tribune/http-api';
import { badRequest } from '@tribune/platform/http-error';
import type { JsonObject, JsonValue } from '@tribune/model';
import type { Tenancy } from '@tribune/tenancy';
import type { Call } from './call';

export interface DecodeOptions {
  readonly bytesMax: number;
  /** Unknown members are errors. */
  readonly isStrict: boolean;
  /** Where other editions of Consul have namespaces, it says so. */
  readonly explainsNamespace?: boolean;
}

const NAMESPACE = /: json: unknown field "Namespace"$/;
/** {@link DecodeOptions.explainsNamespace} for {@link decodeBytes}. */
export const explained = (sentence: string): Error =>
  badRequest(NAMESPACE.test(sentence) ? `${sentence} - Namespaces are a Consul Enterprise feature` : sentence);

/** Decodes a JSON body, with Go's error texts after Consul's prefix `Request decode failed: `. */
export async function decodeBody<T>(call: Call, type: Type<T>, options: DecodeOptions): Promise<T> {
  const refuse = options.explainsNamespace ? explained : badRequest;
  return decodeBytes(call, await call.body(options.bytesMax), type, options.isStrict, undefined, refuse);
}

export function decodeBytes<T>(
  { hasTenants }: Tenancy,
  body: Buffer,
  type: Type<T>,
  isStrict: boolean,
  prefix = 'Request decode failed: ',
  refuse: (sentence: string) => Error = badRequest,
): T {
  try {
    return decodeJson(body.toString('utf8'), type, isStrict, hasTenants);
  } catch (error) {
    if (error instanceof DecodeError || error instanceof JsonSyntaxError) throw refuse(prefix + error.message);
    throw error;
  }
}

/** A JSON object whose type its members tell. */
export function decodeObject(
  body: Buffer,
  prefix: string,
  refuse: (sentence: string) => Error = badRequest,
): Readonly<Record<string, JsonValue>> {
  let value: JsonValue;
  try {
    value = parseJsonFloats(body.toString('utf8'));
  } catch (error) {
    throw error instanceof JsonSyntaxError ? refuse(prefix + error.message) : error;
  }
  if (value === null) return {};
  if (typeof value === 'object' && !Array.isArray(value)) return value as JsonObject;
  const given = Array.isArray(value) ? '[]interface {}' : typeof value === 'number' ? 'float64' : typeof value;
  throw refuse(`${prefix}'' expected type 'map[string]interface {}', got unconvertible type '${given}'`);
}
