import { sameRow } from '../commands/same-row';
import type { ReadTables } from '../tables/tables';
import type { ReadTable } from '../tables/table';
import type { Delta } from '../view/delta';
import type { RecordedTable } from './change';

const TABLES: readonly RecordedTable[] = ['settings', 'entries', 'nodes', 'services', 'checks', 'sessions', 'kv'];

/**
 * What a restored backup has changed, for the journal: the same changes in the same order on every server. It is computed while it is
 * read, so both states must stay as they are. A row without a change yields undefined, which lets the reader pause.
 */
export function* differences(before: ReadTables, after: ReadTables): Generator<Delta | undefined> {
  for (const table of TABLES) {
    const [old, present] = [before[table], after[table]] as readonly ReadTable<object>[];
    for (const row of old!.rows()) yield present!.find(row) ? undefined : ({ table, op: 'delete', row } as Delta);
    for (const row of present!.rows()) {
      const previous = old!.find(row);
      yield previous && sameRow(row, previous) ? undefined : ({ table, op: 'put', row, before: previous } as Delta);
    }
  }
}
