import type * as ConsulDataModule from '@tribune/consul-data';
import { readLabel, type SnapshotLabel } from './encrypted-snapshot';
import type { SnapshotStore } from './snapshot-store';

/** The snapshots in a store that one cluster has made. */
export interface SnapshotCluster {
  /** The beginning of the ID of one of its servers. */
  readonly name: string;
  /** The oldest is first. */
  readonly snapshots: string[];
  newest: SnapshotLabel | undefined;
}

/** Only the beginnings of this many of the newest files are read. */
const SNAPSHOTS_MAX = 1_000;

/**
 * Tells the clusters of a store apart by the servers and the index that each snapshot names. A rebuilt cluster has other servers,
 * or, where node IDs are configured, a much lower index. The cluster with the newest snapshot is last.
 */
export async function clustersIn(store: SnapshotStore, names: readonly string[]): Promise<readonly SnapshotCluster[]> {
  let clusters: SnapshotCluster[] = [];
  for (const name of names.slice(-SNAPSHOTS_MAX)) {
    const meta = await metaOf(store, name);
    const cluster = clusters.findLast(({ newest }) => !meta || !newest || continues(newest, meta)) ?? newCluster(meta);
    cluster.snapshots.push(name);
    cluster.newest = meta ?? cluster.newest;
    clusters = [...clusters.filter((other) => other !== cluster), cluster];
  }
  clusters[0]?.snapshots.unshift(...names.slice(0, -SNAPSHOTS_MAX));
  return clusters;
}

/** A stale snapshot can be a little behind the one before it. */
const continues = (earlier: SnapshotLabel, later: SnapshotLabel): boolean =>
  later.index >= earlier.index / 2 && later.servers.some((id) => earlier.servers.includes(id));

const newCluster = (meta: SnapshotLabel | undefined): SnapshotCluster => ({
  name: meta?.servers.toSorted()[0]?.slice(0, 8) ?? 'unknown',
  snapshots: [],
  newest: meta,
});

/** Undefined for a damaged file, and in a bucket that may be written but not read. Such a file counts for the cluster before it. */
async function metaOf(store: SnapshotStore, name: string): Promise<SnapshotLabel | undefined> {
  const { ArchiveError } = require('@tribune/consul-data') as typeof ConsulDataModule;
  try {
    const content = await store.read(name);
    return await readLabel(content).finally(() => content.destroy());
  } catch (error) {
    if (error instanceof ArchiveError || (error as { readonly status?: number }).status === 403) return undefined;
    throw error;
  }
}
