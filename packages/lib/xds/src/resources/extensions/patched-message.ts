import { fieldsOf, type Field, type Patch } from '@tribune/config-entry';
import { lowerCamelCase, seconds, type Message } from '../message';

type Change = Pick<Patch, 'Op' | 'Value'>;

/** A message with one field set or removed. The patch has the names of the `.proto` files. */
export const patchedMessage = (type: string, message: Message, patch: Patch): Message =>
  changedAt(patch.Path.replace(/^\/+/, '').split('/'), type, message, patch);

function changedAt([name, ...rest]: readonly string[], type: string, message: Message, change: Change): Message {
  const field = fieldsOf(type).find((one) => one.name === name);
  if (!field) return message;
  const [key] = Object.keys(lowerCamelCase({ [field.name]: undefined })) as [string];
  const spelled = lowerCamelCase(message);
  const value = rest.length > 0 ? changedInside(rest, field, spelled[key], change) : valueOf(field, change);
  return { ...spelled, [key]: value };
}

function changedInside(path: readonly string[], { type }: Field, present: unknown, change: Change): unknown {
  if (present === undefined && change.Op === 'remove') return undefined;
  return folded(type, changedAt(path, type, unfolded(type, present), change));
}

function valueOf({ type }: Field, { Op, Value }: Change): unknown {
  if (Op === 'remove') return undefined;
  const isMessage = typeof Value === 'object' && Value !== null && !Array.isArray(Value);
  return isMessage ? folded(type, lowerCamelCase(Value as Message)) : Value;
}

const DURATION = 'google.protobuf.Duration';
const NS_PER_SECOND = 1e9;
const isWrapper = (type: string): boolean => /^google\.protobuf\.[A-Z]\w+Value$/.test(type);

/** The fields of a message that has a form of its own in protobuf's JSON. */
function unfolded(type: string, value: unknown): Message {
  if (isWrapper(type)) return { value };
  if (type !== DURATION) return (value ?? {}) as Message;
  const [whole, fraction = ''] = String(value ?? '0s')
    .slice(0, -1)
    .split('.');
  return { seconds: Number(whole), nanos: Number(fraction.padEnd(9, '0')) };
}

function folded(type: string, message: Message): unknown {
  if (isWrapper(type)) return message.value;
  if (type !== DURATION) return message;
  return seconds(Number(message.seconds ?? 0) * NS_PER_SECOND + Number(message.nanos ?? 0));
}
