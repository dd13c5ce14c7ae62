import { PARTITION_TAG, partitionPool } from '@tribune/model';
import type { Pool } from '@tribune/protocol';
import type { GossipOptions, PoolOptions } from '../config/gossip-options';
import type { Tags } from '../serf/tags-codec';
import type { PoolNode } from './pool-node';

/** One of the pools that an agent is in. */
export interface PoolPlan {
  readonly pool: Pool;
  /** The network segment of a LAN pool; '' is the default one. */
  readonly segment: string;
  /** The admin partition of a LAN pool. @default `default` */
  readonly partition?: string | undefined;
  /** A server's pool for a partition uses the port of its own LAN pool. @default false */
  readonly isGuest?: boolean;
  /** In logs, metrics and statistics. */
  readonly label: string;
  /** Of this agent in the pool. */
  readonly name: string;
  readonly tags: Tags;
  readonly options: PoolOptions;
  /** Consul's path, relative to its data directory. */
  readonly snapshotFile: string;
}

export interface JoinedPool extends PoolPlan {
  readonly node: PoolNode;
}

export const nameInWan = (name: string, datacenter: string): string => `${name}.${datacenter}`;

/** The pools of an agent: its LAN pool first, then on servers those of the other network segments, and the WAN pool. */
export function planPools({ name, datacenter, tags, lan, segments = [], wan }: GossipOptions): readonly PoolPlan[] {
  const own = { pool: 'lan', segment: tags.segment ?? '', label: 'lan', name, tags } as const;
  const wide = { pool: 'wan', segment: '', label: 'wan', name: nameInWan(name, datacenter), tags } as const;
  return [
    { ...own, partition: tags[PARTITION_TAG], options: lan, snapshotFile: 'serf/local.snapshot' },
    ...segments.map((options) => ({
      ...{ ...own, segment: options.name, label: `lan_${options.name}` },
      ...{ tags: { ...tags, segment: options.name }, options, snapshotFile: `serf/local_${options.name}.snapshot` },
    })),
    ...(wan ? [{ ...wide, options: wan, snapshotFile: 'serf/remote.snapshot' }] : []),
  ];
}

/** A server's pool for a partition. These pools share one label in metrics, so that the metrics name no tenant. */
export const planPartitionPool = ({ name, lan }: GossipOptions, tags: Tags, partition: string): PoolPlan => ({
  pool: 'lan',
  segment: partitionPool(partition),
  partition,
  isGuest: true,
  label: 'lan_partitions',
  name,
  tags,
  options: lan,
  snapshotFile: `serf/partition_${partition}.snapshot`,
});
