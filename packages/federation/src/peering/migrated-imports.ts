import { CLUSTER_ID, PEERING } from '@tribune/model';
import { RpcError, RpcStatus } from '@tribune/protocol';
import type { ReadTables } from '@tribune/state-store';
import { displayName, type StoredName } from '@tribune/tenancy';
import { peeringOf } from './peering';

/** Over gRPC it is an outage like others. Over HTTP it keeps its message, because the servers can be reached. */
export class ImportsUnknown extends RpcError {
  constructor(peer: StoredName) {
    super(RpcStatus.UNAVAILABLE, `the peer ${displayName(peer)} has not sent its services since the migration`);
  }
}

/**
 * Call this for a peer that has named no services. It throws if Consul's servers had them: a migration leaves them out, and until the
 * peer has sent them again, they are unknown instead of gone. Such a peering is older than the ID of the cluster.
 */
export function requireImports({ entries }: ReadTables, peer: StoredName): void {
  const row = entries.named(PEERING, peer);
  const foundedAt = entries.get(CLUSTER_ID.kind, CLUSTER_ID.name)?.createIndex ?? Infinity;
  if (row && row.createIndex < foundedAt && peeringOf(row).State === 'ACTIVE') throw new ImportsUnknown(peer);
}
