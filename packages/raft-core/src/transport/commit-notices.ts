import type { Clock, Timer } from '@tribune/platform';
import type { Append } from '../core/message';

/** Minimum time between two appends without entries: one tick by default. */
const INTERVAL_MS = 10;

/**
 * Appends without entries to one peer. They carry a new commit index or probe the peer's log. Under load the next append has
 * entries and the same information, so one is delayed if it comes soon after the last, or during a steady flow of entries. It is
 * dropped when another append is sent. Consensus tolerates late and lost messages.
 */
export class CommitNotices {
  private held: Append | undefined;
  private timer: Timer | undefined;
  /** Nothing without entries is sent before. */
  private quietUntilMs = -Infinity;
  private entriesSentMs = -Infinity;

  constructor(
    private readonly clock: Clock,
    private readonly send: (message: Append) => void,
  ) {}

  offer(message: Append): void {
    const nowMs = this.clock.monotonicMs();
    if (message.entries.length === 0) return this.sendOrHold(message, nowMs);
    if (nowMs - this.entriesSentMs < INTERVAL_MS) this.quietUntilMs = nowMs + INTERVAL_MS;
    this.entriesSentMs = nowMs;
    this.held = undefined;
    this.send(message);
  }

  /** A heartbeat has told the peer this commit index. */
  told(commitIndex: number): void {
    if (this.held?.isNotice && this.held.commitIndex <= commitIndex) this.held = undefined;
  }

  close(): void {
    this.timer?.cancel();
    this.timer = undefined;
    this.held = undefined;
  }

  private sendOrHold(message: Append, nowMs: number): void {
    if (nowMs < this.quietUntilMs) {
      this.held = message;
      this.timer ??= this.clock.setTimer(Math.ceil(this.quietUntilMs - nowMs), () => this.due());
    } else {
      this.held = undefined;
      this.quietUntilMs = nowMs + INTERVAL_MS;
      this.send(message);
    }
  }

  private due(): void {
    this.timer = undefined;
    if (this.held) this.sendOrHold(this.held, this.clock.monotonicMs());
  }
}
