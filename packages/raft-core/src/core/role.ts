import type { LogIndex, ServerId } from './message';
import type { Progress } from './progress';
import { QuickestFollowers } from './quickest-followers';
import { ReadIndexQueue } from './read-index';

/** A learner is a follower that is not among the voters; it has no role of its own. */
export type Role = 'follower' | 'preCandidate' | 'candidate' | 'leader';

/** State that exists only during an election. */
export interface Candidacy {
  readonly preVote: boolean;
  readonly votes: Map<ServerId, boolean>;
}

export interface Transfer {
  readonly target: ServerId;
  elapsed: number;
  asked: boolean;
}

/** State that exists only while a server leads. */
export class Leadership {
  /** Every server that receives the log, except this one: its own match index is `log.stableIndex`. */
  readonly progress = new Map<ServerId, Progress>();
  readonly reads: ReadIndexQueue;
  readonly quickest = new QuickestFollowers();
  /** Requests for a read index that followers have sent in this term. */
  readRequests = 0;
  transfer: Transfer | undefined;
  heartbeatElapsed = 0;
  quorumElapsed = 0;
  /** Ticks for which entries have waited and none was committed (R32). */
  stalledTicks = 0;
  /** Entries, rounds and requests of reads, counted at the last regular heartbeat (R25). */
  work = 0;
  /** Of entries proposed in this term and not yet applied (R17). */
  uncommittedBytes = 0;
  /** When the heartbeat that confirmed the current lease was sent (R8); undefined without a lease. */
  leaseFromMs: number | undefined;
  /**
   * Another server was asked to start an election, which can happen at any time: no lease for the rest of this term.
   */
  hasAskedSuccessor = false;
  /** `leadershipEstablished` was reported. */
  isEstablished = false;

  constructor(
    /** Index of the no-op that began the term. */
    readonly firstIndex: LogIndex,
    nextReadToken: () => number,
  ) {
    this.reads = new ReadIndexQueue(nextReadToken);
  }

  get forbidsLease(): boolean {
    return this.transfer !== undefined || this.hasAskedSuccessor;
  }
}

/** An entry of this term has been committed: no other server has a higher commit index. */
export function hasCommittedInTerm({
  leadership,
  log,
}: {
  readonly leadership: Leadership | undefined;
  readonly log: { readonly commitIndex: LogIndex };
}): boolean {
  return leadership !== undefined && log.commitIndex >= leadership.firstIndex;
}
