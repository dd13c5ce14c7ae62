import { latin1Slice } from '@tribune/platform';
import { decodeCommand, isKv } from './command-codec';

/** After the head of a list of two and of a map: the key `type` and its value, both short texts. */
const TYPE_AT = 6;
const VALUE_AT = TYPE_AT + 5;
/** The heads of the key `type`, whose value follows, and of `kind`. */
const [TYPE, KIND] = ['\xa4type', '\xa4kind'];

/**
 * The type of a command, and in the place of `entry-set` and `entry-delete` the kind of the entry. Most commands need not be
 * decoded for it.
 */
export function commandKind(bytes: Uint8Array): { readonly kind: string; readonly deletes: boolean } {
  if (isKv(bytes)) return KV_COMMAND;
  if (latin1Slice.call(bytes, TYPE_AT, VALUE_AT) !== TYPE) return slowKind(bytes);
  const type = shortText(bytes, VALUE_AT);
  if (type === undefined || !type.startsWith('entry-'))
    return type === undefined ? slowKind(bytes) : { kind: type, deletes: false };
  const kindAt = VALUE_AT + 1 + type.length;
  const kind = latin1Slice.call(bytes, kindAt, kindAt + 5) === KIND ? shortText(bytes, kindAt + 5) : undefined;
  return kind === undefined ? slowKind(bytes) : { kind, deletes: type === 'entry-delete' };
}

const KV_COMMAND = { kind: 'kv', deletes: false } as const;

function shortText(bytes: Uint8Array, at: number): string | undefined {
  const head = bytes[at]!;
  return (head & 0xe0) === 0xa0 ? latin1Slice.call(bytes, at + 1, at + 1 + (head & 0x1f)) : undefined;
}

function slowKind(bytes: Uint8Array): { readonly kind: string; readonly deletes: boolean } {
  const command = decodeCommand(bytes);
  const deletes = command.type === 'entry-delete';
  return { kind: deletes || command.type === 'entry-set' ? command.kind : command.type, deletes };
}
