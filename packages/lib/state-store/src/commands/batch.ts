import type { Transaction } from '../transaction/transaction';
import type { BatchCommand } from './command';
import { applyEntryDelete, applyEntrySet, areUnchanged } from './entry';
import type { Outcome } from './outcome';
import { applyTxn } from './txn';

const CHANGED: Outcome = { kind: 'done', ok: false };

export function applyBatch(txn: Transaction, { unchanged, operations, entries }: BatchCommand): Outcome {
  if (!areUnchanged(txn, unchanged)) return CHANGED;
  const ofKeys = applyTxn(txn, operations);
  if (ofKeys.kind !== 'txn' || ofKeys.errors.length > 0) return CHANGED;
  for (const entry of entries) {
    const outcome = entry.type === 'entry-set' ? applyEntrySet(txn, entry) : applyEntryDelete(txn, entry);
    if (outcome.kind === 'done' && outcome.ok) continue;
    txn.rollback();
    return outcome;
  }
  return { kind: 'done', ok: true };
}
