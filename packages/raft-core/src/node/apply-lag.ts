import type { Heartbeat, LogIndex } from '../core/message';

/** How long a follower has lacked an entry that is committed. Heartbeats have their own connection, and can arrive while entries do not. */
export class ApplyLag {
  private awaitedIndex: LogIndex = 0;
  private sinceMs = 0;

  heard({ commitIndex, leaderCommitIndex = commitIndex }: Heartbeat, appliedIndex: LogIndex, nowMs: number): void {
    // After a recovery of the quorum, the awaited entry may never come.
    if (appliedIndex < this.awaitedIndex && this.awaitedIndex <= leaderCommitIndex) return;
    this.awaitedIndex = leaderCommitIndex;
    this.sinceMs = nowMs;
  }

  ms(appliedIndex: LogIndex, nowMs: number): number {
    return appliedIndex < this.awaitedIndex ? nowMs - this.sinceMs : 0;
  }
}
