import type { KvEntry } from '@tribune/model';
import type { Change } from '@tribune/state-store';
import { decodedName } from '@tribune/tenancy';
import type { ByteReader, ByteWriter } from './bytes';
import { valueAfter, valueBefore, type PackedValues } from './large-values';

/** Changes of keys are by far the most frequent, so they have a short form. The key itself is in the key of the record. */
export type KvChange = Extract<Change, { readonly table: 'kv' }>;

const DELETED = 0;
const CREATED = 1;
const UPDATED = 2;
const UINT32 = 2n ** 32n;
const NO_VALUE = new Uint8Array(0);

const entryBefore = (change: KvChange): KvEntry | undefined => (change.op === 'put' ? change.before : undefined);

/** Returns the value of the change's row, and the one that it has replaced. */
export const valuesOf = (change: KvChange): readonly [after: Uint8Array, before: Uint8Array] => [
  change.row.value,
  entryBefore(change)?.value ?? NO_VALUE,
];

export function withoutValues(change: KvChange): KvChange {
  const [row, before] = [{ ...change.row, value: NO_VALUE }, entryBefore(change)];
  return before ? { table: 'kv', op: 'put', row, before: { ...before, value: NO_VALUE } } : { ...change, row };
}

/** Gives a change its values back. They are unpacked when they are first used, because most readers need only its other fields. */
export function addValues(change: KvChange, values: PackedValues): KvChange {
  const before = entryBefore(change);
  addValue(change.row, () => valueAfter(values));
  if (before) addValue(before, () => valueBefore(values, change.row.value));
  return change;
}

function addValue(entry: KvEntry, unpack: () => Uint8Array): void {
  let value: Uint8Array | undefined;
  Object.defineProperty(entry, 'value', { get: () => (value ??= unpack()) });
}

export function writeKeyChange(writer: ByteWriter, change: KvChange): void {
  const before = entryBefore(change);
  writer.number(change.op === 'delete' ? DELETED : before ? UPDATED : CREATED);
  writeEntry(writer, change.row);
  if (before) writeEntry(writer, before);
}

export function readKeyChange(reader: ByteReader, key: string): KvChange {
  const what = reader.number();
  const row = readEntry(reader, key);
  if (what === DELETED) return { table: 'kv', op: 'delete', row };
  return { table: 'kv', op: 'put', row, before: what === UPDATED ? readEntry(reader, key) : undefined };
}

function writeEntry(writer: ByteWriter, entry: KvEntry): void {
  writer.number(entry.createIndex);
  writer.number(entry.modifyIndex);
  writer.number(entry.lockIndex);
  // Nearly always 0.
  writer.number(entry.flags === 0n ? 0 : Number(entry.flags % UINT32));
  writer.number(entry.flags === 0n ? 0 : Number(entry.flags / UINT32));
  writer.text(entry.session);
  writer.value(entry.value);
}

function readEntry(reader: ByteReader, key: string): KvEntry {
  const [createIndex, modifyIndex, lockIndex] = [reader.number(), reader.number(), reader.number()];
  const flags = BigInt(reader.number()) + BigInt(reader.number()) * UINT32;
  return {
    key: decodedName(key),
    createIndex,
    modifyIndex,
    lockIndex,
    flags,
    session: reader.text(),
    value: reader.value(),
  };
}
