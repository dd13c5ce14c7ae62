/**
 * Decides whether another server has the log of this cluster. Cluster IDs decide if both servers know theirs. A server has none while
 * its cluster is being founded, or has just opened data without one. Then the voters decide: a server gets a vote only after it has
 * caught up with the log, so clusters that were founded apart have no voter in common.
 */
import { foundingIdOf } from '@tribune/model';
import type { ServerId } from '../../core/message';
import { recoveryPointOf } from './cluster-identity';

/** What a server says about its cluster. */
export interface ClusterView {
  readonly id: ServerId;
  readonly cluster: string | undefined;
  readonly leaderId: ServerId | undefined;
  /** This is empty if the server has no log. */
  readonly voters: readonly ServerId[];
}

export interface OwnView extends ClusterView {
  /** The server is still receiving its first log, so its voters may be those of long ago. */
  readonly isNew: boolean;
}

/** A `rival` has a related log, but another leader. That is normal for a moment after an election. */
export type Kinship = 'own' | 'rival' | 'foreign';

export function kinshipOf(own: OwnView, other: ClusterView): Kinship {
  const areKnown = own.cluster !== undefined && other.cluster !== undefined;
  if (areKnown && own.cluster !== other.cluster) return 'foreign';
  const leader = leaderOf(own);
  const otherLeader = leaderOf(other);
  if (otherLeader === undefined ? other.voters.length === 0 : otherLeader === leader) return 'own';
  const sharesVoter = other.voters.some((id) => id !== other.id && own.voters.includes(id));
  const isLedByOwnVoter = otherLeader !== undefined && otherLeader !== other.id && own.voters.includes(otherLeader);
  if (!areKnown && !sharesVoter && !isLedByOwnVoter && !own.isNew) return 'foreign';
  if (leader === undefined || otherLeader === undefined) return 'own';
  return own.voters.includes(otherLeader) && other.voters.includes(leader) ? 'own' : 'rival';
}

/** The only voter can have no leader but itself, also before it is elected. */
const leaderOf = ({ id, leaderId, voters }: ClusterView): ServerId | undefined =>
  leaderId ?? (voters.length === 1 && voters[0] === id ? id : undefined);

const SEPARATE =
  'Stop the server that joined by mistake, and correct its join addresses. To move it into the other cluster, ' +
  'start it without bootstrap and with an empty data directory, which discards its data';
const RECOVER_AGAIN =
  'Stop all servers. On the one that differs, put back the copy from before the recovery if there is one, ' +
  'and run "tribune operator raft recover" with the index of the others';

/** Says why a server with the cluster ID `other` is foreign, and what the operator can do. */
export function explanationOf(
  own: string | undefined,
  other: string | undefined,
): { readonly reason: string; readonly remedy: string } {
  if (own === undefined || other === undefined || own === other || foundingIdOf(own) !== foundingIdOf(other))
    return { reason: 'it has the log of another cluster', remedy: SEPARATE };
  return { reason: `it was ${recoveryText(other)}, but this server was ${recoveryText(own)}`, remedy: RECOVER_AGAIN };
}

function recoveryText(id: string): string {
  const point = recoveryPointOf(id);
  return point === undefined ? 'not recovered' : `recovered up to index ${point}`;
}
