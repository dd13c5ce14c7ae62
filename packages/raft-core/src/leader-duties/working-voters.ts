import { majorityOf } from '../core/quorum';
import type { PeerStatus } from '../node/outcomes';

/** Five heartbeats. */
const ANSWERED_MS = 500;

/** After this time, a voter that has just died no longer counts as working, even if the leader was quiescent. */
export const NOTICED_MS = 1_500;

/** Whether this peer votes and acknowledges entries. Only the leader knows it. */
export const isWorkingVoter = ({ suffrage, matchIndex = 0, lastContactMs = Infinity, isStuck }: PeerStatus): boolean =>
  suffrage === 'voter' && matchIndex > 0 && lastContactMs < ANSWERED_MS && !isStuck;

export interface MissingQuorum {
  /** The voters that would remain. */
  readonly voters: number;
  readonly needed: number;
  /** Those of them that do not work. */
  readonly failed: readonly PeerStatus[];
}

/** Returns what the other voters would lack without this server, or undefined if they could commit entries. */
export function missingQuorumWithout(peers: readonly PeerStatus[], id: string): MissingQuorum | undefined {
  const voters = peers.filter((peer) => peer.suffrage === 'voter' && peer.id !== id);
  const failed = voters.filter((peer) => !isWorkingVoter(peer));
  const needed = majorityOf(voters.length);
  const isMissing = failed.length > 0 && voters.length - failed.length < needed;
  return isMissing ? { voters: voters.length, needed, failed } : undefined;
}
