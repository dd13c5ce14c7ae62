import { quoteGo } from '@tribune/http-api';
import { VIRTUAL_ADDRESS_POOL, VIRTUAL_NETWORK } from '@tribune/model';
import { entryIndexName } from '../tables/indexes';
import type { Transaction } from '../transaction/transaction';
import type { EntryRow } from '../view/delta';
import { otherSpellings } from './any-case';
import type { EntryCondition, EntryDeleteCommand, EntrySetCommand } from './command';
import { deleteEntry } from './entry-delete';
import type { Outcome } from './outcome';
import { ensureService } from './service';
import { addressPeerServices } from './peer-address';
import { addressedBy, assignVirtualAddress, releaseVirtualAddress, renumberAddresses } from './virtual-address';

const DONE: Outcome = { kind: 'done', ok: true };
const CHANGED: Outcome = { kind: 'done', ok: false };

export function applyEntrySet(txn: Transaction, command: EntrySetCommand): Outcome {
  const { kind, name, value } = command;
  const existing = txn.read.entries.get(kind, name);
  if (!holds(txn, command, existing)) return CHANGED;
  const session = command.session ? txn.read.sessions.get(command.session)?.id : '';
  if (session === undefined) return { kind: 'error', message: `invalid session ${quoteGo(command.session!)}` };
  if (existing?.value === value && existing.session === session) return DONE;
  const others = otherSpellings(txn.read, command);
  for (const other of others) txn.remove('entries', other);
  const createIndex = (existing ?? others[0])?.createIndex ?? txn.index;
  const entry = { kind, name, value, session, createIndex, modifyIndex: txn.index };
  txn.put('entries', entry);
  txn.touch(entryIndexName(kind));
  for (const service of addressedBy(txn, command)) assignVirtualAddress(txn, service);
  for (const former of existing ? [existing, ...others] : others)
    for (const service of addressedBy(txn, former)) releaseVirtualAddress(txn, service);
  addressPeerServices(txn, entry);
  const isNetwork = kind === VIRTUAL_NETWORK.kind && name === VIRTUAL_NETWORK.name;
  if (isNetwork) renumberAddresses(txn);
  if (isNetwork || (kind === VIRTUAL_ADDRESS_POOL.kind && !existing)) assignAddresses(txn);
  return DONE;
}

/** To everything that was there before the addresses. */
function assignAddresses(txn: Transaction): void {
  for (const instance of [...txn.read.services.rows()]) ensureService(txn, instance);
  for (const entry of [...txn.read.entries.rows()]) {
    for (const service of addressedBy(txn, entry)) assignVirtualAddress(txn, service);
    addressPeerServices(txn, entry);
  }
}

/** Deleting what does not exist succeeds. */
export function applyEntryDelete(txn: Transaction, command: EntryDeleteCommand): Outcome {
  const existing = txn.read.entries.get(command.kind, command.name);
  if (!holds(txn, command, existing)) return CHANGED;
  if (existing) deleteEntry(txn, existing);
  return DONE;
}

function holds(txn: Transaction, { cas, unchanged }: EntryCondition, existing: EntryRow | undefined): boolean {
  if (cas !== undefined && cas !== (existing?.modifyIndex ?? 0)) return false;
  return unchanged === undefined || areUnchanged(txn, unchanged);
}

export const areUnchanged = (txn: Transaction, { kinds, since }: NonNullable<EntryCondition['unchanged']>): boolean =>
  kinds.every((kind) => txn.read.indexes.get(entryIndexName(kind)) <= since);
