/**
 * The level of a server says which stored features it knows. Servers announce theirs in gossip. The leader stores the lowest one
 * as the cluster level, which only rises. Stored data can have any of these levels:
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
 *   9  the ACL mode of the cluster; restores that keep access and locks; the freeze of writes; the times of changed and deleted keys;
 *      the last forced rotation in the CA's roots; the cluster's own CA for agents, and its invitations
 *
 * A release that stores something new adds a line here, and writes it only once the cluster has that level.
 */
import { ANY_CASE } from './config-entry';
import { PEER_STREAMS } from './peering';

/** The level of this build. */
export const LEVEL = 9;

// The state machine replays a log with the rules of the level that the cluster had when it was written.
/** From this level on, the level is a command of its own, and a restore keeps the indexes of its backup. */
export const ENFORCED_LEVEL = 6;
/** Below this level, every removal lasts. */
export const RECOVERY_LEVEL = 7;
/** Below this level, a removal through Consul's routes also ends what operators have set. */
export const KEPT_OVERRIDES_LEVEL = 8;
/** Below this level, a restore of the cluster's own backup also replaces its sessions, locks and access. */
export const KEPT_ACCESS_LEVEL = 9;
/** Below this level, a server may be unable to prove its gossip key to Raft. */
export const KEY_PROOF_LEVEL = 9;
/** Below this level, keys and tombstones have no times. */
export const CHANGE_TIMES_LEVEL = 9;
/** Below this level, the cluster's CA is only in the servers' files. */
export const CLUSTER_CA_LEVEL = 9;

/** The setting that holds the cluster level. */
export const LEVEL_SETTING = 'cluster-level';
/** Every state of level 3 or higher has these entries. */
export const LEVEL_MARKS = [ANY_CASE, PEER_STREAMS] as const;
const LEVEL_TAG = 'level';

/** The gossip tags with which a server announces its level. A server that announces less than it knows holds the cluster there. */
export const levelTags = (levelMax: number): Readonly<Record<string, string>> => ({
  [LEVEL_TAG]: String(Math.min(LEVEL, levelMax)),
});
export const LEVEL_TAGS = levelTags(LEVEL);

/** The level that a server announces, or 0 if it announces none. */
export function levelOf(tags: Readonly<Record<string, string>>): number {
  const level = tags[LEVEL_TAG] ?? '';
  return /^[1-9]\d{0,5}$/.test(level) ? Number(level) : 0;
}
