import type * as ConsulDataModule from '@tribune/consul-data';
import { readLabel, type SnapshotLabel } from '../encryption/encrypted-snapshot';
import type { SnapshotStore } from './snapshot-store';

/** The snapshots in a store that one cluster has made. */
export interface SnapshotCluster {
  /** The beginning of the ID of one of its servers. */
  readonly name: string;
  /** The oldest is first. */
  readonly snapshots: string[];
  newest: SnapshotLabel;
}

/** Only the beginnings of this many of the newest files are read, beyond those that retention keeps. */
const SNAPSHOTS_MAX = 1_000;

export interface StoreOrigins {
  /** The cluster with the newest snapshot is last. */
  readonly clusters: readonly SnapshotCluster[];
  /** These files are damaged, may not be read, or are too old to be examined. The oldest is first. */
  readonly unknown: readonly string[];
}

/**
 * Tells the clusters of a store apart by the servers and the index that each snapshot names. A rebuilt cluster has other servers,
 * or, where node IDs are configured, a much lower index.
 *
 * @param known the labels of the files that need not be read
 */
export async function originsIn(
  store: SnapshotStore,
  names: readonly string[],
  { known, retain = 0 }: { readonly known?: ReadonlyMap<string, SnapshotLabel>; readonly retain?: number } = {},
): Promise<StoreOrigins> {
  let clusters: SnapshotCluster[] = [];
  const unknown = names.slice(0, -(SNAPSHOTS_MAX + retain));
  for (const name of names.slice(unknown.length)) {
    const label = known?.get(name) ?? (await labelOf(store, name));
    if (!label) {
      unknown.push(name);
      continue;
    }
    const cluster = clusters.findLast(({ newest }) => continues(newest, label)) ?? newCluster(label);
    cluster.snapshots.push(name);
    cluster.newest = label;
    clusters = [...clusters.filter((other) => other !== cluster), cluster];
  }
  return { clusters, unknown };
}

/** A stale snapshot can be a little behind the one before it. */
export const continues = (earlier: SnapshotLabel, later: SnapshotLabel): boolean =>
  later.index >= earlier.index / 2 && later.servers.some((id) => earlier.servers.includes(id));

const newCluster = (label: SnapshotLabel): SnapshotCluster => ({
  name: label.servers.toSorted()[0]?.slice(0, 8) ?? 'unknown',
  snapshots: [],
  newest: label,
});

/** Undefined for a damaged file, and in a bucket that may be written but not read. */
export async function labelOf(store: SnapshotStore, name: string): Promise<SnapshotLabel | undefined> {
  const { ArchiveError } = require('@tribune/consul-data') as typeof ConsulDataModule;
  try {
    const content = await store.read(name);
    return await readLabel(content).finally(() => content.destroy());
  } catch (error) {
    if (error instanceof ArchiveError || (error as { readonly status?: number }).status === 403) return undefined;
    throw error;
  }
}
