import type { Clock, Timer } from '@tribune/platform';

/**
 * A longer gap means that this process was blocked (garbage collection, SIGSTOP), not that the leader was silent. Leases of
 * leaders are shorter by this time, so a gap must not be longer because the process slept.
 */
export const STALL_TICKS = 20;
/** More than there are between two heartbeats: a follower that hears its leader does not wake for the time alone. */
const SLEEP_TICKS_MAX = 13;
/** Under load, to set the timer anew for each input would cost more than to wake too early. */
const POSTPONED_TICKS_MIN = 5;
/** Timers of Node can run up to a millisecond early. */
const EARLY_MS = 1;

/**
 * Converts time to ticks. It sleeps until a tick is due that matters, and delivers those before it together: an idle server
 * hardly wakes. A stall counts as one tick, and only after the event loop had two turns to read incoming messages.
 * Otherwise a server that was blocked would start an election before reading the heartbeats in its sockets (R22).
 */
export class Ticker {
  private timer: Timer | undefined;
  /** The time of the last tick that was delivered; during quiescence, its end. */
  private lastMs = 0;
  private dueMs = 0;
  private mayQuiesce = false;

  constructor(
    private readonly tickMs: number,
    private readonly clock: Clock,
    private readonly nextTurn: (run: () => void) => void,
    private readonly tick: (stalledMs: number) => void,
    /** Ticks until one matters. */
    private readonly ticksToSpare: () => number = () => 1,
    /** A leader also gets the ticks that it slept through before a stall: its heartbeat is due with the last of them. */
    private readonly isLeader: () => boolean = () => false,
  ) {}

  start(): void {
    this.lastMs = this.clock.monotonicMs();
    this.arm();
  }

  stop(): void {
    this.timer?.cancel();
    this.timer = undefined;
  }

  /** Runs an input after the ticks that came before it. It can change when the next one is due. */
  inTime(input: () => void): void {
    if (this.timer && !this.isStalled) this.catchUp();
    input();
    if (!this.timer) return;
    const laterMs = this.nextDueMs() - this.dueMs;
    if (laterMs >= 0 && laterMs < POSTPONED_TICKS_MIN * this.tickMs) return;
    this.arm();
  }

  /** Leaves out so many ticks from now on (R25). For a tick or an input. */
  quiesce(ticks: number): void {
    if (ticks <= 0) return;
    this.lastMs = this.clock.monotonicMs() + ticks * this.tickMs;
    this.mayQuiesce = true;
  }

  /** Ends quiescence early, outside of a tick or an input. It costs nothing while there is none. */
  endQuiescence(): void {
    if (!this.mayQuiesce || !this.timer) return;
    this.mayQuiesce = false;
    this.resume();
    this.arm();
  }

  /** Ends quiescence early. For a tick or an input. */
  resume(): void {
    this.lastMs = Math.min(this.lastMs, this.clock.monotonicMs());
  }

  private get isStalled(): boolean {
    return this.clock.monotonicMs() - this.lastMs > STALL_TICKS * this.tickMs;
  }

  private nextDueMs(): number {
    return this.lastMs + Math.min(Math.max(this.ticksToSpare(), 1), SLEEP_TICKS_MAX) * this.tickMs;
  }

  private arm(): void {
    // An input can set a timer between the end of the last one and its turn.
    this.timer?.cancel();
    this.dueMs = this.nextDueMs();
    const delayMs = Math.max(0, this.dueMs - this.clock.monotonicMs());
    this.timer = this.clock.setTimer(delayMs, () => this.nextTurn(() => this.wake()));
  }

  private wake(): void {
    if (!this.timer) return;
    if (this.isStalled) this.skip();
    else this.catchUp();
    this.arm();
  }

  private catchUp(): void {
    const due = Math.floor((this.clock.monotonicMs() + EARLY_MS - this.lastMs) / this.tickMs);
    if (due <= 0) return;
    this.lastMs += due * this.tickMs;
    for (let i = 0; i < due; i++) this.tick(0);
  }

  /** The time until the timer was due is sleep. Only the time after it is reported, if that alone is a stall. */
  private skip(): void {
    const nowMs = this.clock.monotonicMs();
    const lateMs = nowMs - this.dueMs;
    const ticks = this.isLeader() ? Math.round((this.dueMs - this.lastMs) / this.tickMs) : 1;
    this.lastMs = nowMs;
    this.nextTurn(() => {
      for (let i = 1; i < ticks && this.timer; i++) this.tick(0);
      if (this.timer) this.tick(lateMs > STALL_TICKS * this.tickMs ? lateMs : 0);
    });
  }
}
