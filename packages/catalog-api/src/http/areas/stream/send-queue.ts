import type { Clock } from '@tribune/platform';
import type { Connection } from './connection';

/** Time for sending events in one turn of the event loop. Milliseconds. */
const SEND_MS = 10;
/** Streams between two readings of the clock. */
const SENT_PER_CLOCK_READING = 16;

/** Streams with something to send. One write can wake thousands of them, which must not delay heartbeats and other requests. */
export class SendQueue {
  private waiting: Connection[] = [];
  private isScheduled = false;

  constructor(private readonly clock: Clock) {}

  ready(connection: Connection): void {
    if (connection.isQueued) return;
    connection.isQueued = true;
    this.waiting.push(connection);
    this.schedule();
  }

  private schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    setImmediate(() => this.send());
  }

  private send(): void {
    this.isScheduled = false;
    const { waiting } = this;
    this.waiting = [];
    let nowMs = this.clock.monotonicMs();
    const untilMs = nowMs + SEND_MS;
    for (let sent = 0; sent < waiting.length; sent++) {
      if (sent % SENT_PER_CLOCK_READING === 0) nowMs = this.clock.monotonicMs();
      if (nowMs >= untilMs) {
        this.waiting = [...waiting.slice(sent), ...this.waiting];
        return this.schedule();
      }
      const connection = waiting[sent]!;
      connection.isQueued = false;
      connection.send(nowMs);
    }
  }
}
