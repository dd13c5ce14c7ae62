import { entryIndexName } from '../tables/indexes';
import type { Transaction } from '../transaction/transaction';
import type { EntryRow } from '../view/delta';
import { releasePeerServices } from './peer-address';
import { addressedBy, releaseVirtualAddress } from './virtual-address';

/** Entries that were bound to a session end with it. */
export function deleteEntriesOf(txn: Transaction, session: string): void {
  for (const entry of txn.read.entries.ofSession(session)) deleteEntry(txn, entry);
}

export function deleteEntry(txn: Transaction, entry: EntryRow): void {
  txn.remove('entries', entry);
  txn.touch(entryIndexName(entry.kind));
  for (const service of addressedBy(txn, entry)) releaseVirtualAddress(txn, service);
  releasePeerServices(txn, entry);
}
