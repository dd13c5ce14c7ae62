import type { Change, Tables } from '@tribune/state-store';

/** Changes must be undone from the newest to the oldest. */
export function undo(tables: Tables, change: Change): void {
  const rows = tables.table(change.table);
  const before = change.op === 'delete' ? change.row : change.before;
  if (before) rows.put(before);
  else rows.remove(change.row);
}
