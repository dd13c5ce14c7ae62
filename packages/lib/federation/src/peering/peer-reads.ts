import { forbidden, type Authorizer } from '@tribune/acl';
import type { Asker } from '@tribune/pipeline/forwarding';
import { inPartitionOf, type CheckServiceNode } from '@tribune/model';
import type { View } from '@tribune/state-store';
import { ANY_NAMESPACE, DEFAULT_TENANT, localName, tenantOf, type StoredName, type Tenant } from '@tribune/tenancy';
import { requireImports } from './migrated-imports';
import { importedInstances, importedNames } from './stream/imported-rows';
import { storedSidecarOf } from './stream/imports';

/** Reads the services that peers export to this cluster. */
export class PeerReads {
  constructor(private readonly view: View) {}

  /** What a peer exports of a service; nothing for an unknown peer. The service is qualified with the partition of the peering. */
  async instances(
    given: string,
    { service, connect }: { readonly service: StoredName; readonly connect: boolean },
    caller: Asker,
  ): Promise<readonly CheckServiceNode[]> {
    const peer = inPartitionOf(service, localName(given));
    if (!importedNames(this.view.tables, peer)) {
      requireImports(this.view.tables, peer);
      return [];
    }
    const { authorizer } = await caller.grant();
    if (!mayReadImported(authorizer, tenantOf(service))) throw forbidden();
    return importedInstances(this.view.tables, peer, connect ? storedSidecarOf(service) : service);
  }
}

/** As in Consul: for applications, and for those who see all services here. */
export const mayReadImported = (authorizer: Authorizer, tenant: Tenant = DEFAULT_TENANT): boolean =>
  authorizer.allowsAny('service', 'write', { partition: tenant.partition, namespace: ANY_NAMESPACE }) ||
  authorizer.allowsAll('service', 'read', tenant);

type Row = Readonly<Record<string, unknown>>;

/** Rows name the peer that they are from. */
export function ofPeer(row: object, peer: string): object {
  const { Node, Service, Checks } = row as Row;
  if (Node === undefined || typeof Node === 'string') return { ...row, PeerName: peer };
  return {
    ...row,
    Node: { ...(Node as Row), PeerName: peer },
    Service: { ...(Service as Row), PeerName: peer },
    Checks: ((Checks as Row[] | null) ?? []).map((check) => ({ ...check, PeerName: peer })),
  };
}
