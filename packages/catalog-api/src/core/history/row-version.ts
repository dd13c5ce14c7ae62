import type { JournalEntry } from '@tribune/protocol';
import { decodeChange, rowAfter, rowBefore, type DeltaOf, type Rows } from '@tribune/state-store';
import type { PastTable } from './past-table';

/** What one revision did to a row. */
export interface RowVersion<T extends PastTable> extends Omit<JournalEntry, 'change'> {
  readonly change: DeltaOf<T>;
}

/** Undefined for a change of another table. */
export function versionOf<T extends PastTable>(
  table: T,
  { change: bytes, ...entry }: JournalEntry,
): RowVersion<T> | undefined {
  const change = decodeChange(bytes);
  return change.table === table ? { ...entry, change: change as DeltaOf<T> } : undefined;
}

/** Undefined if the row was deleted. */
export const entryAfter = <T extends PastTable>({ change }: RowVersion<T>): Rows[T] | undefined => rowAfter(change);

/** Undefined if the row did not exist. */
export const entryBefore = <T extends PastTable>({ change }: RowVersion<T>): Rows[T] | undefined => rowBefore(change);

/** A transaction can change a row several times at one revision: only the last state was ever visible. */
export function joined<T extends PastTable>(earlier: RowVersion<T>, later: RowVersion<T>): RowVersion<T> {
  const before = entryBefore(earlier);
  const { change } = later;
  if (change.op === 'put') return { ...later, change: { ...change, before } };
  return before ? { ...later, change: { ...change, row: before } } : later;
}
