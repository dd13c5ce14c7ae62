import { latin1Slice } from '@tribune/platform';
import { decodedName } from '@tribune/tenancy';
import { readKvSet, readKvSets, writeKvSet, writeKvSets } from './kv-set-codec';
import { ownedValue, sharedFlags } from './owned-value';
import { EncodingError, packVersioned, unpackVersioned, viewVersioned } from './packer';
import type { Command, KvOperation } from '../commands/command';
import { timeField, timeIn, type Fields } from './row-codec';

/**
 * Most commands in a busy log are KV commands, so they are encoded as a list; the others as a map with their field
 * names.
 */
const KV = 0;
const OTHER = 1;
type KvVerb = KvOperation['verb'];
/** The position is the number of a verb in the log: append only. */
const KV_VERBS: readonly KvVerb[] = ['set', 'cas', 'lock', 'unlock', 'delete', 'delete-cas', 'delete-tree'];

export function encodeCommand(command: Command): Uint8Array {
  return (
    plainSets(command) ?? packVersioned(command.type === 'kv' ? [KV, ...kvFields(command.operation)] : [OTHER, command])
  );
}

function plainSets(command: Command): Uint8Array | undefined {
  if (command.type === 'kv') return command.operation.verb === 'set' ? writeKvSet(command.operation) : undefined;
  const hasOnlyOperations = command.type === 'txn' && Object.keys(command).length === 2;
  return hasOnlyOperations ? writeKvSets(command.operations) : undefined;
}

/** Decodes without validation; `applyCommand` validates. */
export function decodeCommand(bytes: Uint8Array): Command {
  const operation = readKvSet(bytes);
  if (operation) return { type: 'kv', operation };
  const operations = readKvSets(bytes);
  if (operations) return { type: 'txn', operations };
  const fields = isKv(bytes) ? viewVersioned(bytes) : (viewedChunk(bytes) ?? unpackVersioned(bytes));
  if (!Array.isArray(fields)) throw new EncodingError({ code: 'STATE_ENCODING' }, 'bytes are not a valid encoding');
  return fields[0] === KV ? { type: 'kv', operation: kvFrom(fields) } : (fields[1] as Command);
}

/** The first member of a chunk's map, and its place in the command. */
const CHUNK_TYPE = { text: '\xa4type\xadrestore-chunk', at: 6 };

/** The rows of a restore are decoded on their own, so they need no copy. */
function viewedChunk(bytes: Uint8Array): Fields | undefined {
  const { text, at } = CHUNK_TYPE;
  if (bytes.length < 4_096 || latin1Slice.call(bytes, at, at + text.length) !== text) return undefined;
  const fields = viewVersioned(bytes) as Fields;
  return (fields[1] as Command | undefined)?.type === 'restore-chunk' ? fields : undefined;
}

/** Version byte, a MessagePack list of at most 15 elements, its first element. */
export const isKv = (bytes: Uint8Array): boolean => (bytes[1]! & 0xf0) === 0x90 && bytes[2] === KV;

const DELETE_TREE = Buffer.from('delete-tree');

/**
 * Whether a command of {@link encodeCommand} can write or delete a key whose name contains this ASCII text. It does not decode the
 * command, so it also says yes for a value with the text, and for every recursive delete.
 */
export function mayConcernKeys(bytes: Uint8Array, text: Buffer): boolean {
  const has = (part: Buffer): boolean => Buffer.prototype.includes.call(bytes, part) as boolean;
  return has(text) || (isKv(bytes) ? KV_VERBS[bytes[3]!] === 'delete-tree' : has(DELETE_TREE));
}

function kvFields(operation: KvOperation): Fields {
  const verb = KV_VERBS.indexOf(operation.verb);
  switch (operation.verb) {
    case 'set':
      return [verb, operation.key, operation.value, operation.flags];
    case 'cas':
      return [verb, operation.key, operation.value, operation.flags, operation.index, ...timeField(operation)];
    case 'lock':
    case 'unlock':
      return [verb, operation.key, operation.value, operation.flags, operation.session];
    case 'delete-cas':
      return [verb, operation.key, operation.index, ...timeField(operation)];
    case 'delete':
    case 'delete-tree':
      return [verb, operation.key];
  }
}

function kvFrom(fields: Fields): KvOperation {
  const [, number, name, third, flags, condition] = fields as [
    number,
    number,
    string,
    Uint8Array & number,
    bigint,
    never,
  ];
  const key = decodedName(name);
  const verb = KV_VERBS[number];
  switch (verb) {
    case 'set':
      return { verb, key, value: ownedValue(third), flags: sharedFlags(flags) };
    case 'cas':
      return { verb, key, value: ownedValue(third), flags: sharedFlags(flags), index: condition, ...timeIn(fields[6]) };
    case 'lock':
    case 'unlock':
      return { verb, key, value: ownedValue(third), flags: sharedFlags(flags), session: condition };
    case 'delete-cas':
      return { verb, key, index: third, ...timeIn(fields[4]) };
    case 'delete':
    case 'delete-tree':
      return { verb, key };
    default:
      throw new EncodingError(
        { code: 'STATE_ENCODING' },
        `unknown KV verb number ${number} (written by a newer version)`,
      );
  }
}
