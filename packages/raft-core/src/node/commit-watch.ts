import type { Clock } from '@tribune/platform';
import type { Raft } from '../core/raft';
import { STALL_MS } from './core-config';

/** Measures how long a server has known no leader that commits, across any number of elections. */
export class CommitWatch {
  private stalledSinceMs: number | undefined;

  constructor(private readonly clock: Clock) {}

  /** Returns that time, which is 0 while the leader commits. It must be called with each tick. */
  observe({ isCommitting, isLeaderStalled }: Pick<Raft, 'isCommitting' | 'isLeaderStalled'>): number {
    if (isCommitting) {
      this.stalledSinceMs = undefined;
      return 0;
    }
    const nowMs = this.clock.monotonicMs();
    // A leader is only found to be stalled when that has lasted.
    this.stalledSinceMs = Math.min(this.stalledSinceMs ?? nowMs, isLeaderStalled ? nowMs - STALL_MS : nowMs);
    return nowMs - this.stalledSinceMs;
  }
}
