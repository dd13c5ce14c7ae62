import type { ReadTables } from '@tribune/state-store';
import { comparedRecords, type ComparedRecord } from './compared-records';
import { differingFields } from './differing-fields';

export interface Difference {
  readonly kind: string;
  readonly name: string;
  /** The only state that has the record. It is absent if both have it. */
  readonly onlyIn?: 'first' | 'second';
  readonly fields: readonly string[];
}

export interface Comparison {
  readonly records: number;
  readonly differences: readonly Difference[];
}

const idOf = ({ kind, name }: ComparedRecord): string => `${kind}\0${name}`;

/** Compares two states record by record. With `withIndexes`, `CreateIndex` and `ModifyIndex` count, too. */
export function compareStates(first: ReadTables, second: ReadTables, withIndexes: boolean): Comparison {
  const steps = comparing(comparedRecords(first), comparedRecords(second), withIndexes);
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}

/** The same in steps of one record, for a process that has other work to do. */
export function* comparing(
  first: Iterable<ComparedRecord>,
  second: Iterable<ComparedRecord>,
  withIndexes: boolean,
): Generator<void, Comparison> {
  const unmatched = new Map<string, ComparedRecord>();
  for (const record of second) yield void unmatched.set(idOf(record), record);
  const fieldsOf = ({ fields, createIndex, modifyIndex }: ComparedRecord): object =>
    withIndexes ? { ...fields, createIndex, modifyIndex } : fields;
  const differences: Difference[] = [];
  let records = 0;
  for (const record of first) {
    yield;
    const { kind, name } = record;
    const other = unmatched.get(idOf(record));
    unmatched.delete(idOf(record));
    records++;
    const fields = other ? differingFields(fieldsOf(record), fieldsOf(other)) : [];
    if (!other) differences.push({ kind, name, onlyIn: 'first', fields });
    else if (fields.length > 0) differences.push({ kind, name, fields });
  }
  for (const { kind, name } of unmatched.values()) differences.push({ kind, name, onlyIn: 'second', fields: [] });
  return { records: records + unmatched.size, differences };
}
