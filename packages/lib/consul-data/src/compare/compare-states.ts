import type { EntryRow, ReadTables } from '@tribune/state-store';
import { readable } from '@tribune/tenancy';
import { comparedRecords, type ComparedRecord } from './compared-records';
import { differingFields } from './differing-fields';

export interface Difference {
  readonly kind: string;
  readonly name: string;
  /** The only state that has the record. It is absent if both have it. */
  readonly onlyIn?: 'first' | 'second';
  readonly fields: readonly string[];
  /** The index at which the second state has last written the record, or deleted the key; 0 if that is not known. */
  readonly writtenAt: number;
  /** The entry that stores the record in the first state, if one does. */
  readonly entry?: EntryRow | undefined;
}

export interface Comparison {
  readonly records: number;
  readonly differences: readonly Difference[];
}

const idOf = ({ kind, name }: ComparedRecord): string => `${kind}\0${name}`;

/** Compares two states record by record. With `withIndexes`, `CreateIndex` and `ModifyIndex` count, too. */
export function compareStates(first: ReadTables, second: ReadTables, withIndexes: boolean): Comparison {
  const steps = comparing(comparedRecords(first), comparedRecords(second), withIndexes);
  let step = steps.next();
  while (!step.done) step = steps.next();
  const deletions = deletionsOfKeys(first, second);
  const dated = (one: Difference): Difference =>
    one.kind === 'key' && one.onlyIn === 'first' ? { ...one, writtenAt: deletions.get(one.name) ?? 0 } : one;
  return { ...step.value, differences: step.value.differences.map(dated) };
}

/** The indexes at which the second state has deleted keys of the first, by their readable names. Only keys leave tombstones. */
function deletionsOfKeys(first: ReadTables, { kv, tombstones }: ReadTables): ReadonlyMap<string, number> {
  const deletions = new Map<string, number>();
  for (const { key } of first.kv.rows()) {
    const rows = kv.get(key) ? [] : [tombstones.get(key) ?? [], tombstones.treesAbove(key)].flat();
    if (rows.length > 0) deletions.set(readable(key), Math.max(...rows.map(({ index }) => index)));
  }
  return deletions;
}

/** The same in steps of one record, for a process that has other work to do. */
export function* comparing(
  first: Iterable<ComparedRecord | undefined>,
  second: Iterable<ComparedRecord | undefined>,
  withIndexes: boolean,
): Generator<void, Comparison> {
  const unmatched = new Map<string, ComparedRecord>();
  for (const record of second) yield void (record && unmatched.set(idOf(record), record));
  const fieldsOf = ({ fields, createIndex, modifyIndex }: ComparedRecord): object =>
    withIndexes ? { ...fields, createIndex, modifyIndex } : fields;
  const differences: Difference[] = [];
  let records = 0;
  for (const record of first) {
    yield;
    if (!record) continue;
    const { kind, name, entry } = record;
    const other = unmatched.get(idOf(record));
    unmatched.delete(idOf(record));
    records++;
    const fields = other ? differingFields(fieldsOf(record), fieldsOf(other)) : [];
    if (!other) differences.push({ kind, name, onlyIn: 'first', fields, writtenAt: 0, entry });
    else if (fields.length > 0) differences.push({ kind, name, fields, writtenAt: other.modifyIndex, entry });
  }
  for (const { kind, name, modifyIndex } of unmatched.values())
    differences.push({ kind, name, onlyIn: 'second', fields: [], writtenAt: modifyIndex });
  return { records: records + unmatched.size, differences };
}
