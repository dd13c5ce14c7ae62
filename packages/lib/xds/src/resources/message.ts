import type { Message } from '@tribune/mesh';

/**
 * A message of Envoy's in protobuf's JSON form: `lowerCamelCase` names, enumerations by name, `@type` inside of `Any`,
 * durations as `1.5s`. Members that are undefined are left out. What users write themselves may also have the names as
 * in the `.proto` files.
 */
export type { Message };

/** A message inside of `Any`. */
export const typed = (type: string, message: Message = {}): Message => ({
  '@type': `type.googleapis.com/${type}`,
  ...message,
});

/** An extension of Envoy: a filter, a transport socket. */
export const extension = (name: string, type: string, message: Message = {}): Message => ({
  name,
  typedConfig: typed(type, message),
});

export const socketAddress = (address: string, port: number): Message => ({
  socketAddress: { address, portValue: port },
});

/** The form of `google.protobuf.Duration`. */
export function seconds(ns: number): string {
  const digits = String(Math.abs(ns)).padStart(10, '0');
  const fraction = digits.slice(-9).replace(/(000){1,3}$/, '');
  return `${ns < 0 ? '-' : ''}${digits.slice(0, -9)}${fraction === '' ? '' : `.${fraction}`}s`;
}

const NS_PER_MS = 1e6;

export const milliseconds = (ms: number): string => seconds(ms * NS_PER_MS);

/** A message with the names of its members as in the other messages. Those inside of them stay as they are. */
export const lowerCamelCase = (message: Message): Message =>
  Object.fromEntries(
    Object.entries(message).map(([name, value]) => [
      name.replace(/_([a-z0-9])/g, (_, letter: string) => letter.toUpperCase()),
      value,
    ]),
  );

/** A resource that a user wrote. It may contain its type. */
export function ownResource(own: Message): Message {
  const { '@type': _type, ...message } = lowerCamelCase(own);
  return message;
}
