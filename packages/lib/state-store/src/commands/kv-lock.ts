import { quoteGo } from '@tribune/http-api';
import { DEFAULT_TENANT, type StoredName } from '@tribune/tenancy';
import { isNameIn } from '../tenancy/stored-names';
import type { Transaction } from '../transaction/transaction';
import type { KvEffect } from './outcome';
import { storeEntry, type KvWrite } from './kv-set';

/**
 * Locks the key for a session. Each new acquisition increases `lockIndex`, which together with key and session is a
 * fencing token. The holder can write through `lock` without increasing it.
 */
export function lockEntry(txn: Transaction, write: KvWrite, session: string): KvEffect {
  if (txn.read.lockDelays.get(write.key)) return { kind: 'refused' };
  if (session === '') return { kind: 'error', message: 'missing session' };
  const holder = holderFor(txn, write.key, session);
  if (holder === undefined) return { kind: 'error', message: `invalid session ${quoteGo(session)}` };

  const existing = txn.read.kv.get(write.key);
  if (existing?.session === holder) return stored(existing.lockIndex);
  if (existing && existing.session !== '') return { kind: 'refused' };
  return stored((existing?.lockIndex ?? 0) + 1);

  function stored(lockIndex: number): KvEffect {
    return { kind: 'done', entry: storeEntry(txn, existing, write, { session: holder!, lockIndex }) };
  }
}

/** A session locks only keys of its own tenant. For other keys it does not exist. */
function holderFor({ read }: Transaction, key: StoredName, id: string): string | undefined {
  const session = read.sessions.get(id);
  return session && isNameIn(read, session.tenant ?? DEFAULT_TENANT, key) ? session.id : undefined;
}

export function unlockEntry(txn: Transaction, write: KvWrite, session: string): KvEffect {
  if (session === '') return { kind: 'error', message: 'missing session' };
  const existing = txn.read.kv.get(write.key);
  if (!existing || existing.session.toLowerCase() !== session.toLowerCase()) return { kind: 'refused' };
  return { kind: 'done', entry: storeEntry(txn, existing, write, { session: '', lockIndex: existing.lockIndex }) };
}
