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
export function setEntry(txn: Transaction, write: KvWrite): KvEntry {
  const existing = txn.read.kv.get(write.key);
  return storeEntry(txn, existing, write, { session: existing?.session ?? '', lockIndex: 0 });
}

/** Index 0 means "only when the key is missing". */
export function setIfUnchanged(txn: Transaction, write: KvWrite, index: number): KvEffect {
  const existing = txn.read.kv.get(write.key);
  if ((existing?.modifyIndex ?? 0) !== index) return { kind: 'refused' };
  return { kind: 'done', entry: setEntry(txn, write) };
}

/**
 * The same as {@link setEntry} in a transaction without other operations. Nearly all writes are single ones and cannot
 * fail, so they need no rollback. A list of changes that will not grow needs a quarter of the memory.
 */
export function setEntryAlone(tables: Tables, write: KvWrite, index: number): readonly Delta[] {
  const existing = tables.kv.get(write.key);
  const entry = entryAfter(existing, write, { session: existing?.session ?? '', lockIndex: 0 }, index);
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
export function storeEntry(txn: Transaction, existing: KvEntry | undefined, write: KvWrite, holder: Holder): KvEntry {
  const entry = entryAfter(existing, write, holder, txn.index);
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
): KvEntry {
  if (existing === undefined) {
    return { key, value, flags, lockIndex, session, createIndex: index, modifyIndex: index };
  }
  if (
    existing.flags === flags &&
    existing.lockIndex === lockIndex &&
    existing.session === session &&
    equalBytes(existing.value, value)
  ) {
    return existing;
  }
  // Keeps the string that is already in the tree, so that the one of the command can be freed.
  return { key: existing.key, value, flags, lockIndex, session, createIndex: existing.createIndex, modifyIndex: index };
}
