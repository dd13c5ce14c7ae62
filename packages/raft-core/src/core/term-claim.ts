/**
 * Linearizable reads whose quorum a client agent collects (R31). It asks several servers at once, after its read has begun.
 *
 * If a majority is still in the leader's term, no later leader had been elected when the read began. Every write that was
 * acknowledged by then is therefore at or below the commit index of this leader. The order of the responses does not matter.
 */
import { mayAskLeader } from './follower-reads';
import type { LogIndex, ServerId, Term } from './message';
import { hasCommittedInTerm } from './role';
import type { RaftState } from './state';

export interface TermClaim {
  readonly id: ServerId;
  readonly term: Term;
  readonly leaderId: ServerId;
  readonly commitIndex: LogIndex;
  /** Only the leader names them. */
  readonly voters: readonly ServerId[];
}

/** Returns undefined if this server must not count for such a quorum. */
export function claimTerm(state: RaftState): TermClaim | undefined {
  const { id, term, leaderId, leadership, configuration } = state;
  const { commitIndex } = state.log;
  if (!leadership) return mayAskLeader(state) ? { id, term, leaderId: leaderId!, commitIndex, voters: [] } : undefined;
  // A new leader does not know the commit index yet, and a joint configuration needs two majorities.
  if (!hasCommittedInTerm(state) || configuration.outgoing.length > 0) return undefined;
  leadership.readRequests++;
  return { id, term, leaderId: id, commitIndex, voters: configuration.voters.map((voter) => voter.id) };
}
