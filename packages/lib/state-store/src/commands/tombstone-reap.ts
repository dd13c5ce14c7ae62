import { CHANGE_TIMES } from '@tribune/model';
import { REAPED_INDEX } from '../tables/indexes';
import type { Transaction } from '../transaction/transaction';
import type { TombstoneRow } from '../view/delta';
import type { TombstoneReapCommand } from './command';
import { applyEntrySet } from './entry';
import type { Outcome } from './outcome';

export function applyTombstoneReap(txn: Transaction, { throughIndex, keepsIndexes }: TombstoneReapCommand): Outcome {
  const old: TombstoneRow[] = [];
  for (const row of txn.read.tombstones.rows()) if (row.index <= throughIndex) old.push(row);
  for (const row of old) txn.remove('tombstones', row);
  forgetTimes(txn, old);
  const index = old.reduce((newest, row) => Math.max(newest, row.index), 0);
  if (keepsIndexes && index > txn.read.indexes.get(REAPED_INDEX)) txn.put('indexes', { name: REAPED_INDEX, index });
  return { kind: 'done', ok: true };
}

/** Notes up to when the times of deletions are no longer known. */
function forgetTimes(txn: Transaction, reaped: readonly TombstoneRow[]): void {
  const newestMs = reaped.reduce((newest, { changedMs = 0 }) => Math.max(newest, changedMs), 0);
  const since = txn.read.entries.get(CHANGE_TIMES.kind, CHANGE_TIMES.name);
  if (since && newestMs > Number(since.value))
    applyEntrySet(txn, { type: 'entry-set', ...CHANGE_TIMES, value: String(newestMs) });
}
