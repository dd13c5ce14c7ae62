import { partitionPool } from '@tribune/model';
import { Networks } from '@tribune/platform';
import type { GossipOptions } from '../config/gossip-options';
import type { Keyring } from '../transport/keyring/keyring';
import type { PoolPlan } from './joined-pool';
import { refusal } from './merge-check';
import { knobsOf, type PoolNodeCollaborators, type PoolNodeOptions } from './pool-node-options';

/** Combines the options of the agent with those of one of its pools. */
export function poolNodeOptions(
  options: GossipOptions,
  { label, name, tags, partition, options: own }: PoolPlan,
  keyring: Keyring | undefined,
  snapshotPath: string | undefined,
): PoolNodeOptions {
  return {
    pool: label,
    name,
    bindAddress: own.bindAddress ?? options.bindAddress,
    advertiseAddress: own.advertiseAddress ?? options.advertiseAddress,
    port: own.port,
    advertisePort: own.advertisePort,
    knobs: knobsOf(own),
    serf: {
      ...options.serf,
      ...(own.reconnectTimeoutMs !== undefined && { reconnectTimeoutMs: own.reconnectTimeoutMs }),
    },
    tags,
    security: {
      label: partition === undefined ? (options.label ?? '') : partitionPool(partition),
      keyring,
      verifyIncoming: options.encryptVerifyIncoming ?? true,
      verifyOutgoing: options.encryptVerifyOutgoing ?? true,
    },
    snapshotPath,
    rejoinAfterLeave: options.rejoinAfterLeave ?? false,
  };
}

/** Returns the check that decides who may be a member of a pool. */
export function admissionTo({ datacenter, tags }: GossipOptions, plan: PoolPlan): PoolNodeCollaborators['admit'] {
  const { pool, name, partition, isGuest, options } = plan;
  const { allowedNetworks = [] } = options;
  const networks = allowedNetworks.length > 0 ? new Networks(allowedNetworks) : undefined;
  const rule = { pool, name, datacenter, segment: isGuest ? '' : plan.segment, partition, id: tags.id ?? '', networks };
  return (alive) => refusal(rule, alive);
}
