/**
 * The level of a server says which stored features it knows. Servers announce theirs in gossip. The leader stores the lowest one
 * as the cluster level, which only rises, and admits nothing to the log that needs a higher one.
 *
 *   1  nodes, services, checks, keys and sessions
 *   2  entries, overrides, leases, stamps, and more fields of registrations
 *   3  case-insensitive names of configuration entries, feature gates, peering streams, rules for keys, rate limits
 *   4  the level as a number, withdrawn proposals, purges of the history
 *   5  namespaces, admin partitions and quotas
 *   6  the level in the log and in snapshots, where older servers stop at it; restores and reaped tombstones that keep their indexes;
 *      expectations and start periods in the checks of leased instances; batches; compressed values in the log and the journal
 *   7  removals that end when their instance recovers; commands above 1.5 MiB, for large values
 *   8  removals that keep what operators have set
 *
 * A release that stores something new adds a line here, and names its level as `since` in `entry-kinds.ts`.
 */
import { releasedLevelOf, RELEASED_TAGS } from './released-levels';

/** The level of this build. */
export const LEVEL = 8;
/** From this level on, a server refuses the data of a cluster whose level is above its own. */
export const ENFORCED_LEVEL = 6;
/** Servers below this level stop at a batch in the log. */
export const BATCH_LEVEL = 6;
/** Servers below this level cannot read a log or a journal with compressed values, which matters for a rollback. */
export const COMPRESSION_LEVEL = 6;
/** Servers below this level make every removal last, so all of them do until the cluster has reached it. */
export const RECOVERY_LEVEL = 7;
/** Below this level, a removal through Consul's routes also ends what operators have set. */
export const KEPT_OVERRIDES_LEVEL = 8;
/** Servers below this level cannot receive the largest commands, and would fall behind for good. */
export const LARGE_VALUES_LEVEL = 7;
/** Servers below this level stop at an entry or a stamp in the log. */
export const ENTRIES_LEVEL = 2;

/** The setting that holds the cluster level. */
export const LEVEL_SETTING = 'cluster-level';
const LEVEL_TAG = 'level';

/** The gossip tags with which a server announces its level. A server that announces less than it knows holds the cluster there. */
export const levelTags = (levelMax: number): Readonly<Record<string, string>> => ({
  [LEVEL_TAG]: String(Math.min(LEVEL, levelMax)),
  ...RELEASED_TAGS,
});
export const LEVEL_TAGS = levelTags(LEVEL);

/** The level that a server announces. */
export function levelOf(tags: Readonly<Record<string, string>>): number {
  const level = tags[LEVEL_TAG] ?? '';
  return /^[1-9]\d{0,5}$/.test(level) ? Number(level) : releasedLevelOf(tags);
}
