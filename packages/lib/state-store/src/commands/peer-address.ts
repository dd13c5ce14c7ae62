import { PEER_ADDRESS, PEER_ADDRESSES, PEER_MESH, peerAddressName } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { entryIndexName } from '../tables/indexes';
import type { Transaction } from '../transaction/transaction';
import type { EntryRow } from '../view/delta';
import { assignAddress } from './virtual-address';

/** Gives a virtual address to each service that a peered cluster exports, and takes back those of others. */
export function addressPeerServices(txn: Transaction, { kind, name: peer, value }: EntryRow): void {
  if (kind !== PEER_MESH || !txn.read.entries.get(PEER_ADDRESSES.kind, PEER_ADDRESSES.name)) return;
  const wanted = new Set(exportedNames(value).map((service) => peerAddressName(peer, service)));
  releaseAddresses(txn, peer, wanted);
  for (const name of wanted) assignAddress(txn, PEER_ADDRESS, name);
}

/** When the cluster is no peer any more. */
export function releasePeerServices(txn: Transaction, { kind, name }: EntryRow): void {
  if (kind === PEER_MESH) releaseAddresses(txn, name, new Set());
}

function releaseAddresses(txn: Transaction, peer: StoredName, kept: ReadonlySet<string>): void {
  const rows = txn.read.entries.ofKind(PEER_ADDRESS);
  const removed = rows.filter(({ name }) => name.startsWith(peerAddressName(peer, '')) && !kept.has(name));
  for (const row of removed) txn.remove('entries', row);
  if (removed.length > 0) txn.touch(entryIndexName(PEER_ADDRESS));
}

/** Entries that are not valid here cannot be refused any more. */
function exportedNames(value: string): readonly string[] {
  try {
    const { services } = JSON.parse(value) as { readonly services?: readonly { readonly name?: unknown }[] };
    return (services ?? []).map(({ name }) => String(name));
  } catch {
    return [];
  }
}
