import { Problem, scalar, schema, type Type } from '@tribune/http-api';

/** A message of Envoy's in protobuf's JSON form. */
export type Message = { readonly [field: string]: unknown };

/** A message that a user wrote as JSON text, for what no other setting can express. Null without one. */
export const messageText: Type<Message | null, string> = {
  ...scalar<Message | null, string>('string', null, { schema: schema.string, exact: messageIn }),
  print: (value) => (value === null ? undefined : JSON.stringify(value)),
};

function messageIn(given: unknown): Message | Problem | null {
  if (given === '') return null;
  if (typeof given !== 'string') return new Problem('must be a text that contains JSON');
  try {
    const value: unknown = JSON.parse(given);
    const isMessage = typeof value === 'object' && value !== null && !Array.isArray(value);
    return isMessage ? (value as Message) : new Problem('must contain a JSON object');
  } catch (error) {
    return new Problem(`must contain JSON: ${(error as Error).message}`);
  }
}
