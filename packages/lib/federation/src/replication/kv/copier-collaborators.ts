import type { Datacenters } from '../../datacenters/datacenters';
import type { KeyStore, RemoteState } from '../../datacenters/remote-state';
import type { ServerWrites } from '../server-writes';
import type { KeyCopierCollaborators } from './key-copier';
import { ReadableKeys } from './readable-keys';
import { ruleId, type ReplicationRule } from './rule';
import { lastRestores, SyncedKeys } from './synced-keys';

/** The reason for a change that was made in another datacenter first. */
export const copiedFrom = (datacenter: string): string => `copied from the datacenter ${datacenter}`;

/** For copies between a remote datacenter and this one, the destination. */
export const copierCollaborators = (
  rule: ReplicationRule,
  remote: RemoteState,
  destination: KeyStore,
  { datacenters, writes }: { readonly datacenters: Pick<Datacenters, 'agentFor'>; readonly writes: ServerWrites },
) => {
  const { view } = destination;
  return {
    stores: { source: remote.keys(rule.source, writes.origin(copiedFrom(destination.datacenter))), destination },
    synced: new SyncedKeys(ruleId(rule), lastRestores(remote.view, view), view, writes, remote.lineage.id),
    readable: new ReadableKeys(datacenters, rule.source, remote.token),
  } satisfies KeyCopierCollaborators;
};
