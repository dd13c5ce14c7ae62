import { CLUSTER_ID, IMPORTS_UNKNOWN, PEER_EXPORTS, PEERING } from '@tribune/model';
import { RpcError, RpcStatus } from '@tribune/protocol';
import type { ReadTables } from '@tribune/state-store';
import { displayName, type StoredName } from '@tribune/tenancy';
import { peeringOf } from './peering';

/** Over gRPC it is an outage like others. Over HTTP it keeps its message, because the servers can be reached. */
export class ImportsUnknown extends RpcError {
  constructor(peer: StoredName) {
    super(RpcStatus.UNAVAILABLE, `the peer ${displayName(peer)} ${IMPORTS_UNKNOWN}`);
  }
}

/**
 * Returns an error if Consul's servers had the services of this peer: a migration leaves them out, and until the peer has sent them
 * again, they are unknown instead of gone. Such a peering is older than the ID of the cluster.
 */
export function unknownImports({ entries }: ReadTables, peer: StoredName): ImportsUnknown | undefined {
  const row = entries.get(PEER_EXPORTS, peer) ? undefined : entries.named(PEERING, peer);
  const foundedAt = entries.get(CLUSTER_ID.kind, CLUSTER_ID.name)?.createIndex ?? Infinity;
  return row && row.createIndex < foundedAt && peeringOf(row).State === 'ACTIVE' ? new ImportsUnknown(peer) : undefined;
}

export function requireImports(tables: ReadTables, peer: StoredName): void {
  const unknown = unknownImports(tables, peer);
  if (unknown) throw unknown;
}
