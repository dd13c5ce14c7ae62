import { COMPRESSED_BYTES_MIN } from '@tribune/platform';
import { decodeChange, encodeChange, type Change } from '@tribune/state-store';
import { ByteReader, type ByteWriter } from './bytes';
import { addValues, readKeyChange, valuesOf, withoutValues, writeKeyChange, type KvChange } from './key-change';
import type { Entity } from './keys';
import { packedBytes, packValues, readValues, writeValues } from './large-values';

/** The first byte of a record. */
const ROW = 1;
const KEY = 2;
/** The number of bytes that were saved follows, then the packed values, and then the record of the key without them. */
const LARGE_KEY = 3;

/** One change as it is stored. */
export interface StoredChange {
  /** Never less than that of the change before, whatever the clocks of the leaders. */
  readonly timeMs: number;
  /** As in the log; empty for changes of earlier versions. */
  readonly stamp: Uint8Array;
  readonly change: Change;
}

/** Returns the number of bytes that compression has saved. */
export function writeRecord(writer: ByteWriter, stored: StoredChange): number {
  const { change } = stored;
  const isLarge = change.table === 'kv' && change.row.value.length >= COMPRESSED_BYTES_MIN;
  if (isLarge) return writeLargeKey(writer, stored, change);
  writePlain(writer, stored);
  return 0;
}

/** Returns the size of a record before compression, which is what the journal's limit counts. */
export const sizeOfRecord = (bytes: Buffer): number =>
  bytes.length + (bytes[0] === LARGE_KEY ? new ByteReader(bytes, 1).number() : 0);

function writeLargeKey(writer: ByteWriter, stored: StoredChange, change: KvChange): number {
  const [after, before] = valuesOf(change);
  const values = packValues(after, before);
  const savedBytes = after.length + before.length - packedBytes(values);
  writer.number(LARGE_KEY);
  writer.number(savedBytes);
  writeValues(writer, values);
  writePlain(writer, { ...stored, change: withoutValues(change) });
  return savedBytes;
}

function writePlain(writer: ByteWriter, { timeMs, stamp, change }: StoredChange): void {
  const isKey = change.table === 'kv';
  writer.number(isKey ? KEY : ROW);
  writer.number(timeMs);
  writer.value(stamp);
  if (isKey) writeKeyChange(writer, change);
  else writer.raw(encodeChange(change));
}

/** Undefined for a record of a newer version. `entity` is from the key of the record. */
export function readRecord(bytes: Buffer, entity: Entity): StoredChange | undefined {
  const reader = new ByteReader(bytes);
  const form = reader.number();
  if (form === LARGE_KEY) return readLargeKey(reader, entity);
  if (form !== ROW && form !== KEY) return undefined;
  const [timeMs, stamp] = [reader.number(), reader.value()];
  const change = form === KEY ? readKeyChange(reader, entity.slice(1)) : decodeChange(reader.rest());
  return { timeMs, stamp, change };
}

function readLargeKey(reader: ByteReader, entity: Entity): StoredChange {
  reader.number();
  const values = readValues(reader);
  const stored = readRecord(reader.rest(), entity)!;
  return { ...stored, change: addValues(stored.change as KvChange, values) };
}
