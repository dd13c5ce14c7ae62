import type { Fence } from '@tribune/replica';
import type { Datacenters } from '../datacenters/datacenters';
import { FederationTask } from './mesh-gateways/federation-task';
import { FormerDatacenters } from './mesh-gateways/former-datacenters';
import { CopiedKeysRecord } from './kv/copied-keys-record';
import { KeyReplication, type KeyReplicationCollaborators, type KeyStatus } from './kv/key-replication';
import { ruleId, ruleName, type ReplicationRule } from './kv/rule';
import { StartOfTimes } from './kv/start-of-times';
import { IntermediateAuthority } from './primary/intermediate-authority';
import { Promotion } from './primary/ownership';
import { PrimaryReplication, type PrimaryReplicationCollaborators } from './primary/primary-replication';
import { PrimarySource } from './primary/primary-source';
import { FROM_PRIMARY, nothingFrom } from './primary/status';
import type { SingleTask } from './single-tasks';
import { Source } from './source/source';
import { StatusRecord } from './status-record';

export interface ReplicationOptions {
  readonly datacenter: string;
  /** @default `datacenter` */
  readonly primaryDatacenter?: string;
  /** `acl.enable_token_replication`. @default false */
  readonly replicatesTokens?: boolean;
  /** `kv_replication`. @default none */
  readonly keyRules?: readonly ReplicationRule[];
  /** `connect.enabled` */
  readonly connect: boolean;
}

export type TaskPorts = Omit<PrimaryReplicationCollaborators, 'status' | 'origin'> &
  Omit<KeyReplicationCollaborators, 'status' | 'origin' | 'copied'> & {
    readonly datacenters: Datacenters;
    readonly fence: Fence;
  };

/** What a secondary copies from its primary. */
export function primaryReplication(
  { datacenter, primaryDatacenter = datacenter, replicatesTokens = false }: ReplicationOptions,
  hasAccessControl: boolean,
  ports: TaskPorts,
): PrimaryReplication {
  const tokens = replicatesTokens ? 'all' : 'known';
  const status = new StatusRecord(FROM_PRIMARY, nothingFrom(primaryDatacenter), ports);
  const origin = new PrimarySource(primaryDatacenter, ports);
  return new PrimaryReplication({ primaryDatacenter, hasAccessControl, tokens }, { ...ports, status, origin });
}

/** What one server of a datacenter copies from others. */
export function replicationTasks(
  options: ReplicationOptions,
  fromPrimary: PrimaryReplication,
  ports: TaskPorts,
): readonly SingleTask[] {
  const { datacenter, primaryDatacenter = datacenter, keyRules = [] } = options;
  const copied = new CopiedKeysRecord(ports);
  const ofKeys = (rule: ReplicationRule): SingleTask => {
    const initial = { source: ruleName(rule), index: 0, isDryRun: rule.dryRun };
    const status = new StatusRecord<KeyStatus>(`kv/${ruleId(rule)}`, initial, ports);
    return new KeyReplication(datacenter, rule, { ...ports, status, copied, origin: new Source(rule.source, ports) });
  };
  return [
    new StartOfTimes(ports),
    ...(options.connect ? [new FederationTask({ datacenter, primaryDatacenter }, ports)] : []),
    ...(options.connect && primaryDatacenter === datacenter ? [new FormerDatacenters(ports)] : []),
    ...(keyRules.length === 0 ? [{ run: () => copied.clear() }] : []),
    primaryDatacenter === datacenter ? new Promotion(ports) : fromPrimary,
    ...(primaryDatacenter === datacenter || !options.connect
      ? []
      : [new IntermediateAuthority({ datacenter, primaryDatacenter }, ports)]),
    ...keyRules.map(ofKeys),
  ];
}
