import type { JournalQuery, Topic } from '@tribune/protocol';
import type { ReadTables, Rows } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

/** Tables whose rows can be read as they were, and restored. */
export type PastTable = 'kv' | 'entries';

/** One row, or all whose names begin with a prefix. */
export interface RowSubject {
  readonly name: StoredName;
  readonly isPrefix: boolean;
}

/** How rows are named, and found. */
export interface RowNames<T extends PastTable> {
  readonly table: T;
  nameOf(row: Rows[T]): StoredName;
  find(tables: ReadTables, name: StoredName): Rows[T] | undefined;
  topicOf(name: StoredName): Topic;
  /** Finds their changes in the journal. */
  queryOf(rows: RowSubject): Pick<JournalQuery, 'subject' | 'kinds'>;
}

/** A point in the past. */
export type Moment = { readonly revision: number } | { readonly timeMs: number };
