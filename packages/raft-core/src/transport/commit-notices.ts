import type { Clock, Timer } from '@tribune/platform';
import type { Append } from '../core/message';

/** Minimum time between two appends without entries: one tick by default. */
const INTERVAL_MS = 10;

/**
 * Appends without entries to one peer. They carry a new commit index or probe the peer's log. Under load the next append has
 * entries and the same information, so one that follows the last too soon is delayed, and dropped when another append is
 * sent. With 64 writers this halves the number of messages. Consensus tolerates late and lost messages.
 */
export class CommitNotices {
  private held: Append | undefined;
  private timer: Timer | undefined;
  private sentMs = -Infinity;

  constructor(
    private readonly clock: Clock,
    private readonly send: (message: Append) => void,
  ) {}

  offer(message: Append): void {
    if (message.entries.length > 0) {
      this.held = undefined;
      return this.send(message);
    }
    const nowMs = this.clock.monotonicMs();
    const waitMs = this.sentMs + INTERVAL_MS - nowMs;
    if (waitMs <= 0) return this.sendNow(message, nowMs);
    this.held = message;
    this.timer ??= this.clock.setTimer(waitMs, () => this.due());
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

  private due(): void {
    this.timer = undefined;
    const { held } = this;
    if (held) this.sendNow(held, this.clock.monotonicMs());
  }

  private sendNow(message: Append, nowMs: number): void {
    this.held = undefined;
    this.sentMs = nowMs;
    this.send(message);
  }
}
