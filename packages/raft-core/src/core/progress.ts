/**
 * One follower as the leader sees it: a small state machine that decides how fast to send.
 *
 *            accepted                      rejected / connection closed
 *   probe ─────────────▶ replicate ────────────────────────────────▶ probe
 *     │                      │
 *     └──── log compacted ───┴──▶ snapshot ──── sent, failed or caught up ──▶ probe
 *
 * `probe` looks for the place where the logs agree: one append per heartbeat interval or answer. `replicate` streams:
 * `nextIndex` moves on when an append is sent, not when it is answered, and a small window of unanswered appends
 * bounds memory and latency (R16, R18). `snapshot` sends nothing until the snapshot's fate is known.
 *
 * Invariants: matchIndex < nextIndex; matchIndex never falls within a term; the entries in (matchIndex, nextIndex)
 * are on their way in `replicate`; the window never holds more than `inflightMax` appends.
 */
import { assert, asSize, type Size } from '@tribune/platform';
import type { FollowerRecovery } from './log-recovery';
import type { LogIndex } from './message';

export type ProgressState = 'probe' | 'replicate' | 'snapshot';

export class Progress {
  state: ProgressState = 'probe';
  matchIndex: LogIndex = 0;
  /** The highest commit index that was sent; lets the leader announce a commit once, without waiting for a heartbeat. */
  sentCommitIndex: LogIndex = 0;
  /** Answered since the last quorum check (R5). */
  recentlyActive = false;
  /** Ticks of the leader since the last answer. */
  silentTicks = 0;
  /** Ticks for which it has lacked entries and acknowledged none (R32). */
  waitingTicks = 0;
  /** The last of those ticks in which it has answered heartbeats without any sign that entries reach it. */
  unreachedTicks = 0;
  /** Its last answer to a heartbeat said that it has entries which are not on its disk yet. */
  isWriting = false;
  /** The largest unanswered entry may take as long as this many appends. */
  weight = 1;
  /** A regular heartbeat was sent, and no heartbeat has been answered since (R16). */
  isProbeDue = false;
  /** It has said that it can quiesce (R25). */
  canQuiesce = false;
  /** Entries that are no longer in memory are being read from disk for this follower. */
  loading = false;
  /** `followerRegressed` was reported. */
  hasRegressed = false;
  /** It is recovering its log; until {@link FollowerRecovery.upTo} is known, its answers do not count. */
  recovery: FollowerRecovery | undefined;
  /** `followerIsForeign` was reported. */
  isForeign = false;
  /** A removed server still receives the log for this many ticks; undefined for a member. */
  removedTicks: number | undefined;
  /** The shortest time from an append to its answer. */
  fastestAnswerMs = Infinity;
  /** When the window last ceased to be empty. */
  private sentMs = 0;
  private probeSent = false;
  private snapshotIndex: LogIndex = 0;
  /** Last index of each unanswered append, ascending. */
  private readonly inflight: LogIndex[] = [];

  constructor(
    public nextIndex: LogIndex,
    private readonly inflightMax: number | Size,
  ) {}

  get windowIsFull(): boolean {
    return asSize(this.inflightMax).isReachedBy(this.inflight.length);
  }

  get awaitsAnswer(): boolean {
    return this.inflight.length > 0;
  }

  /** No append of any kind may be sent now. */
  get isPaused(): boolean {
    return this.state === 'snapshot' || (this.state === 'probe' && this.probeSent);
  }

  /** False while it recovers its log. */
  get isFullMember(): boolean {
    return !this.recovery || this.recovery.upTo !== undefined;
  }

  heard(): void {
    this.recentlyActive = this.isFullMember;
    this.silentTicks = 0;
  }

  /** An append with `count` entries from `nextIndex` was sent. */
  sent(count: number, commitIndex: LogIndex, nowMs = 0): void {
    assert(!this.isPaused, 'nothing is sent to a paused follower');
    this.sentCommitIndex = Math.max(this.sentCommitIndex, commitIndex);
    if (this.state === 'probe') {
      this.probeSent = true;
    } else if (count > 0) {
      assert(!this.windowIsFull, 'the in-flight window is bounded');
      if (!this.awaitsAnswer) this.sentMs = nowMs;
      this.nextIndex += count;
      this.inflight.push(this.nextIndex - 1);
    }
  }

  /** The follower has everything up to `index` on disk. False for an outdated answer. */
  accepted(index: LogIndex, nowMs = Infinity): boolean {
    if (index >= (this.inflight[0] ?? Infinity))
      this.fastestAnswerMs = Math.min(this.fastestAnswerMs, nowMs - this.sentMs);
    this.releaseUpTo(index);
    const isNewer = index > this.matchIndex;
    if (isNewer) this.advanced();
    this.matchIndex = Math.max(this.matchIndex, index);
    this.nextIndex = Math.max(this.nextIndex, this.matchIndex + 1);
    if (this.state === 'probe' || (this.state === 'snapshot' && index >= this.snapshotIndex)) this.becomeReplicate();
    return isNewer;
  }

  /**
   * The logs differ at `rejected`; `agreement` is the last index at which they may match. False for an outdated answer.
   */
  rejected(rejected: LogIndex, agreement: LogIndex): boolean {
    const isStale = this.state === 'probe' ? rejected !== this.nextIndex - 1 : rejected <= this.matchIndex;
    if (isStale || this.state === 'snapshot' || rejected <= this.matchIndex) return false;
    this.becomeProbe(Math.max(this.matchIndex, Math.min(agreement, rejected - 1)) + 1);
    return true;
  }

  /** It no longer has entries that it acknowledged. */
  isRegression(rejected: LogIndex, agreement: LogIndex): boolean {
    return this.state === 'probe' && rejected === this.nextIndex - 1 && agreement < this.matchIndex;
  }

  /** It lost its log or part of it. A probe finds the entries that it still has. */
  resetAcknowledgements(): void {
    const { matchIndex } = this;
    this.matchIndex = 0;
    this.becomeProbe(matchIndex + 1);
  }

  /** The follower answered a heartbeat, so it is alive: a probe may be repeated, and a lost append is detected. */
  resume(): void {
    this.probeSent = false;
  }

  becomeProbe(nextIndex: LogIndex = this.matchIndex + 1): void {
    assert(nextIndex > this.matchIndex, 'matchIndex < nextIndex');
    this.enter('probe', nextIndex);
  }

  becomeSnapshot(index: LogIndex): void {
    this.enter('snapshot', Math.max(index, this.matchIndex) + 1);
    this.snapshotIndex = index;
  }

  /** The snapshot was installed (`index`) or failed; either way a probe follows. */
  snapshotEnded(index: LogIndex | undefined): void {
    if (this.state !== 'snapshot') return;
    this.becomeProbe(Math.max(this.matchIndex, index ?? 0) + 1);
  }

  private advanced(): void {
    this.waitingTicks = this.unreachedTicks = 0;
    if (!this.awaitsAnswer) this.weight = 1;
  }

  private becomeReplicate(): void {
    this.enter('replicate', this.matchIndex + 1);
  }

  private enter(state: ProgressState, nextIndex: LogIndex): void {
    this.state = state;
    this.nextIndex = nextIndex;
    this.sentCommitIndex = Math.min(this.sentCommitIndex, nextIndex - 1);
    this.snapshotIndex = 0;
    this.probeSent = false;
    this.inflight.length = 0;
  }

  private releaseUpTo(index: LogIndex): void {
    let answered = 0;
    while (answered < this.inflight.length && this.inflight[answered]! <= index) answered++;
    this.inflight.splice(0, answered);
  }
}
