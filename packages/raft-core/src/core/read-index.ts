/**
 * Linearizable reads without writing to the log (thesis §6.4, R7).
 *
 * A read may be answered from any state that contains everything acknowledged before the read began. The leader notes
 * its commit index and proves that it still leads: a quorum answers a heartbeat that left *after* the read arrived. One
 * such round serves every read that waited when it began; reads that arrive meanwhile share the next round. So any
 * number of readers costs one exchange per round trip.
 *
 * The token of a round is made here, strictly rising, never used again, not for a retry and not in another term: an
 * answer can only ever confirm the round that asked (etcd served stale reads from reused tokens until 2026).
 */
import type { LogIndex, ReadRequest, ServerId } from './message';

/** Chosen by the caller to identify the read. */
export type ReadContext = number;

/** One of the leader's own, or the request of a follower (R26). */
export type Read = ReadContext | ReadRequest;

export const isOwn = (read: Read): read is ReadContext => typeof read === 'number';

interface Round {
  readonly token: number;
  readonly index: LogIndex;
  readonly reads: readonly Read[];
  readonly confirmedBy: Set<ServerId>;
  /** Not later than the time at which its first heartbeat was sent. */
  readonly beganMs: number;
}

export interface ConfirmedReads {
  readonly index: LogIndex;
  readonly reads: readonly Read[];
  readonly confirmedBy: ReadonlySet<ServerId>;
  readonly beganMs: number;
}

export class ReadIndexQueue {
  private waiting: Read[] = [];
  private round: Round | undefined;

  /** `nextToken` is shared by all leaderships of this server. */
  constructor(private readonly nextToken: () => number) {}

  /** Sent with every heartbeat, so a lost one does not matter; 0 without a round. */
  get token(): number {
    return this.round?.token ?? 0;
  }

  get pending(): readonly Read[] {
    return [...(this.round?.reads ?? []), ...this.waiting];
  }

  /** The follower whose request is all that the round is for, if there is one. */
  get onlyAsker(): ServerId | undefined {
    const reads = this.round?.reads ?? [];
    return reads.length === 1 && !isOwn(reads[0]!) ? reads[0]!.from : undefined;
  }

  add(read: Read): void {
    this.waiting.push(read);
  }

  /** Begins a round for all waiting reads, at `commitIndex`; false when none is waiting. */
  begin(commitIndex: LogIndex, nowMs: number): boolean {
    return this.waiting.length > 0 && this.beginRound(commitIndex, nowMs);
  }

  /** Begins a round even without waiting reads, to renew a lease (R8). */
  beginRound(commitIndex: LogIndex, beganMs: number): boolean {
    if (this.round) return false;
    const reads = this.waiting;
    this.round = { token: this.nextToken(), index: commitIndex, reads, confirmedBy: new Set(), beganMs };
    this.waiting = [];
    return true;
  }

  /**
   * `from` answered a heartbeat that carried `token`. Returns the reads once `isQuorum` holds for the servers that
   * answered.
   */
  confirm(
    from: ServerId,
    token: number,
    isQuorum: (confirmedBy: ReadonlySet<ServerId>) => boolean,
  ): ConfirmedReads | undefined {
    if (!this.round || token !== this.round.token) return undefined;
    this.round.confirmedBy.add(from);
    if (!isQuorum(this.round.confirmedBy)) return undefined;
    const confirmed = this.round;
    this.round = undefined;
    return confirmed;
  }
}
