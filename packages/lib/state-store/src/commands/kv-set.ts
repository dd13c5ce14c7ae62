import type { KvEntry } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { Tables } from '../tables/tables';
import type { Transaction } from '../transaction/transaction';
import type { Delta } from '../view/delta';
import type { KvEffect } from './outcome';
import { equalBytes } from './same-row';

export interface KvWrite {
  readonly key: StoredName;
  readonly value: Uint8Array;
  readonly flags: bigint;
}

/** A plain write keeps the holder but, as in Consul, resets `lockIndex`. */
export function setEntry(txn: Transaction, write: KvWrite, originalMs?: number): KvEntry {
  const existing = txn.read.kv.get(write.key);
  return storeEntry(txn, existing, write, { session: existing?.session ?? '', lockIndex: 0 }, originalMs);
}

/** Index 0 means "only when the key is missing". */
export function setIfUnchanged(txn: Transaction, write: KvWrite, index: number, originalMs?: number): KvEffect {
  const existing = txn.read.kv.get(write.key);
  if ((existing?.modifyIndex ?? 0) !== index) return { kind: 'refused' };
  return { kind: 'done', entry: setEntry(txn, write, originalMs) };
}

/**
 * The same as {@link setEntry} in a transaction without other operations. Nearly all writes are single ones and cannot
 * fail, so they need no rollback. A list of changes that will not grow needs a quarter of the memory.
 */
export function setEntryAlone(tables: Tables, write: KvWrite, index: number, changedMs?: number): readonly Delta[] {
  const existing = tables.kv.get(write.key);
  const entry = entryAfter(existing, write, { session: existing?.session ?? '', lockIndex: 0 }, index, changedMs);
  if (entry === existing) return [];
  const touched = { name: 'kv', index };
  return [
    { table: 'kv', op: 'put', row: entry, before: tables.kv.put(entry) },
    { table: 'indexes', op: 'put', row: touched, before: tables.indexes.put(touched) },
  ];
}

interface Holder {
  readonly session: string;
  readonly lockIndex: number;
}

/** Writes the entry unless it is equal: an equal write changes no index and wakes no blocking query. */
export function storeEntry(
  txn: Transaction,
  existing: KvEntry | undefined,
  write: KvWrite,
  holder: Holder,
  originalMs?: number,
): KvEntry {
  const entry = entryAfter(existing, write, holder, txn.index, txn.timeOfChange(originalMs));
  if (entry === existing) return entry;
  txn.put('kv', entry);
  txn.touch('kv');
  return entry;
}

/** Returns the existing entry if nothing would change. */
function entryAfter(
  existing: KvEntry | undefined,
  { key, value, flags }: KvWrite,
  { session, lockIndex }: Holder,
  index: number,
  nowMs: number | undefined,
): KvEntry {
  const isSame = existing !== undefined && existing.flags === flags && equalBytes(existing.value, value);
  if (isSame && existing.lockIndex === lockIndex && existing.session === session) return existing;
  // Keeps the string that is already in the tree, so that the one of the command can be freed.
  const name = existing?.key ?? key;
  const createIndex = existing?.createIndex ?? index;
  // Locks are not replicated, so they count as no change.
  const changedMs = isSame ? existing.changedMs : nowMs;
  return changedMs === undefined
    ? { key: name, value, flags, lockIndex, session, createIndex, modifyIndex: index }
    : { key: name, value, flags, lockIndex, session, createIndex, modifyIndex: index, changedMs };
}
