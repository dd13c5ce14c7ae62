import { EncodingError, joinVersioned, pack, packVersioned, viewEach } from './packer';
import { ROW_CODECS, viewedKv, type Fields, type RowCodec } from './row-codec';
import type { Delta, TableName } from '../view/delta';

/** The position is the number of a table on the wire and on disk: append only. */
const TABLE_NUMBERS: readonly TableName[] = [
  'nodes',
  'services',
  'checks',
  'kv',
  'tombstones',
  'sessions',
  'lockDelays',
  'coordinates',
  'settings',
  'indexes',
  'entries',
];
export const NUMBER_OF = Object.fromEntries(TABLE_NUMBERS.map((name, number) => [name, number])) as Record<
  TableName,
  number
>;

const NO_VALUE = new Uint8Array(0);

/** Version byte, then `[table, 1 put | 0 delete, fields…]` per delta. `before` is not encoded. */
export function encodeDeltas(deltas: readonly Delta[]): Uint8Array {
  if (deltas.length === 1) return packVersioned(deltaFields(deltas[0]!));
  return joinVersioned(deltas.map(encodeDelta));
}

export function decodeDeltas(bytes: Uint8Array): Delta[] {
  return deltasIn(bytes, ROW_CODECS.kv.fromFields);
}

/** The same for rows that are only examined: the values of keys are not copied, and keep all of `bytes` in memory. */
export function viewDeltas(bytes: Uint8Array): Delta[] {
  return deltasIn(bytes, viewedKv);
}

type KeyDecoder = (fields: Fields) => unknown;

const isOfKey = (fields: unknown): boolean => (fields as Fields)[0] === NUMBER_OF.kv;

function deltasIn(bytes: Uint8Array, decodeKey: KeyDecoder): Delta[] {
  return viewEach(bytes, (fields) => deltaFrom(fields as Fields, decodeKey), isOfKey);
}

/** One delta without the version byte, as part of a chunk. */
export function encodeDelta(delta: Delta): Uint8Array {
  return pack(deltaFields(delta));
}

function deltaFields(delta: Delta): Fields {
  const codec = ROW_CODECS[delta.table] as RowCodec<unknown>;
  if (delta.op === 'put') return [NUMBER_OF[delta.table], 1, codec.toFields(delta.row)];
  // The receiver has the row: the value of a deleted row is not sent.
  const row = delta.table === 'kv' ? { ...delta.row, value: NO_VALUE } : delta.row;
  return [NUMBER_OF[delta.table], 0, codec.toFields(row)];
}

/** Throws for a table that only newer versions have. */
export function tableNumbered(number: unknown): TableName {
  const table = TABLE_NUMBERS[number as number];
  if (table !== undefined) return table;
  throw new EncodingError(
    { code: 'STATE_ENCODING' },
    `unknown table number ${String(number)} (written by a newer version)`,
  );
}

function deltaFrom(fields: Fields, decodeKey: KeyDecoder): Delta {
  const table = tableNumbered(fields[0]);
  const row = (table === 'kv' ? decodeKey : ROW_CODECS[table].fromFields)(fields[2] as Fields);
  return { table, op: fields[1] === 1 ? 'put' : 'delete', row } as Delta;
}
