import { DEFAULT_TENANT, QUALIFIED_RANGE, type StoredName } from '@tribune/tenancy';
import { prefixRange, type KeyRange } from '../tables/row-tree';
import { tenantRanges } from '../tables/tenant-ranges';
import { isKeyUnder, namesOneTenant } from '../tenancy/stored-names';
import type { Transaction } from '../transaction/transaction';
import type { TombstoneRow } from '../view/delta';
import type { KvEffect } from './outcome';

export function deleteEntry(txn: Transaction, key: StoredName, originalMs?: number): void {
  const existing = txn.read.kv.get(key);
  if (!existing) return;
  addTombstone(txn, existing.key, txn.read.tombstones.get(key)?.tree ?? false, originalMs);
  txn.remove('kv', existing);
  txn.touch('kv');
}

/** Deleting a missing key succeeds with any index, so index 0 never deletes anything. */
export function deleteIfUnchanged(txn: Transaction, key: StoredName, index: number, originalMs?: number): KvEffect {
  const existing = txn.read.kv.get(key);
  if (existing && existing.modifyIndex !== index) return { kind: 'refused' };
  deleteEntry(txn, key, originalMs);
  return { kind: 'done' };
}

/** One tombstone for the whole tree replaces the older ones below it. */
export function deleteTree(txn: Transaction, prefix: StoredName): void {
  const { read } = txn;
  if (!namesOneTenant(read, prefix)) return;
  const sparesQualified = prefix === '' && !isKeyUnder(read, prefix, QUALIFIED_RANGE[0]);
  const ranges = sparesQualified ? tenantRanges(DEFAULT_TENANT) : [prefixRange(prefix)];
  if (txn.isLargeTree(ranges)) return deleteLargeTree(txn, prefix, ranges);
  const removed = sparesQualified ? txn.removeKeysOf(DEFAULT_TENANT) : txn.removeKeys(prefix);
  if (removed === 0) return;
  txn.touch('kv');
  for (const row of read.tombstones.withPrefix(prefix))
    if (isKeyUnder(read, prefix, row.key)) txn.remove('tombstones', row);
  addTombstone(txn, prefix, true);
}

function deleteLargeTree(txn: Transaction, prefix: StoredName, ranges: readonly KeyRange[]): void {
  txn.cutTree(ranges, tombstoneOf(txn, prefix, true));
  txn.touch('kv');
  txn.touch('tombstones');
}

function addTombstone(txn: Transaction, key: StoredName, tree: boolean, originalMs?: number): void {
  txn.put('tombstones', tombstoneOf(txn, key, tree, originalMs));
  txn.touch('tombstones');
}

function tombstoneOf(txn: Transaction, key: StoredName, tree: boolean, originalMs?: number): TombstoneRow {
  const changedMs = txn.timeOfChange(originalMs);
  return changedMs === undefined ? { key, index: txn.index, tree } : { key, index: txn.index, tree, changedMs };
}
