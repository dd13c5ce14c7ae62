import type { Clock } from '../clock/clock';

/** The first message of its client has arrived. */
export interface Handshake {
  /** Call `ended` when the handshake has succeeded or failed. */
  begin(ended: () => void): void;
  /** It has waited too long, or too many are waiting. */
  drop(): void;
}

/** The first half of a handshake may take this share of the time, and the second half takes about as long. */
const SHARE = 1 / 3;
/** A process that is starting needs its time for that, and would refuse most requests anyway. */
const STARTING_SHARE = 1 / 50;
/** After a calm period, this much time may be used at once. */
const BURST_MS = 100;
/** After this time, other work gets a turn of the event loop. */
const TURN_MS = 8;
/** Above this number, the oldest waiting connection is closed, and its client retries. */
const WAITING_MAX = 16_384;
/** Fewer clients get their turns within a second. */
const CONGESTED_MIN = 64;
/** Clients give up before this time. One that is refused earlier only adds another connection to the load. */
const WAIT_MS_MAX = 60_000;
/**
 * This many handshakes wait for their clients at a time. The second half cannot be paced, so this bounds the work that slow
 * clients cause when they all respond at once.
 */
const OPEN_MAX = 32;
/** A client that has not responded in this time no longer keeps others waiting. */
const OPEN_MS_MAX = 1_000;
/** The share is checked again after this time. */
const PAUSE_MS_MAX = 250;

/**
 * Paces the TLS handshakes of a listener. Each takes milliseconds of CPU time, so thousands of clients that reconnect would leave
 * none for starting up and for heartbeats. The newest client goes first, because older ones may have given up.
 */
export class HandshakeQueue {
  /** The last time at which many clients were waiting. */
  congestedAtMs = -Infinity;
  /** The oldest comes first. */
  private readonly waiting: { readonly handshake: Handshake; readonly sinceMs: number }[] = [];
  private budgetMs = BURST_MS;
  private budgetAtMs: number;
  private turnMs = 0;
  private open = 0;
  private isBusy = false;

  constructor(
    private readonly clock: Clock,
    private readonly isStarting: () => boolean = () => false,
  ) {
    this.budgetAtMs = clock.monotonicMs();
  }

  add(handshake: Handshake): void {
    if (this.waiting.length >= WAITING_MAX) this.waiting.shift()!.handshake.drop();
    this.waiting.push({ handshake, sinceMs: this.clock.monotonicMs() });
    if (!this.isBusy) this.next();
  }

  close(): void {
    for (const { handshake } of this.waiting.splice(0)) handshake.drop();
  }

  private next(): void {
    const nowMs = this.clock.monotonicMs();
    const share = this.isStarting() ? STARTING_SHARE : SHARE;
    this.budgetMs = Math.min(BURST_MS, this.budgetMs + (nowMs - this.budgetAtMs) * share);
    this.budgetAtMs = nowMs;
    this.dropOlderThan(nowMs - WAIT_MS_MAX);
    if (this.waiting.length >= CONGESTED_MIN) this.congestedAtMs = nowMs;
    this.isBusy = this.waiting.length > 0 && this.open < OPEN_MAX;
    if (!this.isBusy) return;
    if (this.budgetMs <= 0)
      return void this.clock.setTimer(Math.min(1 - this.budgetMs / share, PAUSE_MS_MAX), () => this.next());
    this.waiting.pop()!.handshake.begin(this.takePlace());
    // Node answers the client's first message in a tick that `begin` has queued.
    process.nextTick(() => this.spent(this.clock.monotonicMs() - nowMs));
  }

  /** The returned function frees the place among the open handshakes. */
  private takePlace(): () => void {
    let isTaken = true;
    const free = (): void => {
      if (!isTaken) return;
      isTaken = false;
      limit.cancel();
      this.open--;
      if (this.isBusy || this.waiting.length === 0) return;
      // The caller's own work must not be counted as that of the next handshake.
      this.isBusy = true;
      setImmediate(() => this.next());
    };
    const limit = this.clock.setTimer(OPEN_MS_MAX, free);
    this.open++;
    return free;
  }

  /** The limit keeps one long pause of the process from closing the port for longer. */
  private spent(ms: number): void {
    this.budgetMs -= Math.min(ms, BURST_MS);
    this.turnMs += ms;
    if (this.turnMs < TURN_MS) return this.next();
    this.turnMs = 0;
    setImmediate(() => this.next());
  }

  private dropOlderThan(limitMs: number): void {
    const fresh = this.waiting.findIndex(({ sinceMs }) => sinceMs >= limitMs);
    for (const { handshake } of this.waiting.splice(0, fresh < 0 ? this.waiting.length : fresh)) handshake.drop();
  }
}
