import type { Clock, Random, Timer } from '@tribune/platform';

/**
 * The clock of one machine. It can run faster or slower than real time. Its process can be paused: then no timer runs
 * although time advances. After a power failure no timer runs any more.
 */
export class MachineClock implements Clock {
  private readonly rate: number;
  private pausedUntilMs = 0;
  private hasPower = true;
  private wallJumpMs = 0;

  constructor(
    private readonly world: Clock,
    random: Random,
    drift: number,
    private readonly afterEach: () => void,
  ) {
    this.rate = 1 + drift * (2 * random.next() - 1);
  }

  monotonicMs(): number {
    return this.world.monotonicMs() * this.rate;
  }

  wallMs(): number {
    return this.world.wallMs() + this.wallJumpMs;
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    return this.trueTimer(Math.max(0, delayMs) / this.rate, callback);
  }

  /** Messages for this machine; delayed while its process is paused, and dropped after a power failure. */
  whenRunning(callback: () => void): void {
    if (this.isPaused) return void this.trueTimer(0, callback);
    if (!this.hasPower) return;
    callback();
    this.afterEach();
  }

  /** In real time: for disks and networks. Also delayed while the process is paused. */
  trueTimer(delayMs: number, callback: () => void): Timer {
    let inner = this.world.setTimer(delayMs, () => run());
    const run = (): void => {
      if (!this.hasPower) return;
      const pausedMs = this.pausedUntilMs - this.world.monotonicMs();
      if (pausedMs > 0) {
        inner = this.world.setTimer(pausedMs, run);
        return;
      }
      callback();
      this.afterEach();
    };
    return { cancel: () => inner.cancel() };
  }

  /** Sets the wall clock. The monotonic clock is not affected. */
  jump(byMs: number): void {
    this.wallJumpMs += byMs;
  }

  pause(forMs: number): void {
    this.pausedUntilMs = this.world.monotonicMs() + forMs;
  }

  get isPaused(): boolean {
    return this.world.monotonicMs() < this.pausedUntilMs;
  }

  powerOff(): void {
    this.hasPower = false;
  }
}
