import type { Timer } from '@tribune/platform';
import type { SimProcess } from './process';

/** A turn of the event loop takes this long, so that a loop of turns that waits for the clock ends. */
export const TURN_MS = 0.05;
const DELAY_MS_MAX = 2 ** 31 - 1;

type Callback = (...args: unknown[]) => void;

/** Node's `Timeout`, on the monotonic clock of a simulated machine. */
export class Timeout {
  private event: Timer | undefined;
  private isCleared = false;
  private isReferenced = true;

  constructor(
    private readonly owner: SimProcess,
    private readonly delayMs: number,
    private readonly callback: () => void,
    private readonly repeats = false,
  ) {
    this.refresh();
  }

  refresh(): this {
    if (this.isCleared) return this;
    this.disarm();
    this.owner.timerCount++;
    this.arm(this.delayMs);
    return this;
  }

  close(): void {
    this.isCleared = true;
    this.disarm();
  }

  ref(): this {
    this.isReferenced = true;
    return this;
  }

  unref(): this {
    this.isReferenced = false;
    return this;
  }

  hasRef(): boolean {
    return this.isReferenced;
  }

  private arm(delayMs: number): void {
    const { machine } = this.owner;
    const dueMs = machine.monotonicMs + delayMs;
    const event = this.owner.after(delayMs, () => {
      // It may have been cleared while a pause held this event.
      if (this.event !== event) return;
      const leftMs = dueMs - machine.monotonicMs;
      if (leftMs > TURN_MS) return this.arm(leftMs);
      if (this.repeats) this.refresh();
      else this.disarm();
      this.callback();
    });
    this.event = event;
  }

  private disarm(): void {
    if (!this.event) return;
    this.event.cancel();
    this.event = undefined;
    this.owner.timerCount--;
  }
}

/** Like Node, this waits for whole milliseconds, and for one if the delay is out of range. It is always a little late. */
const delayOf = (ms = 1): number => (ms >= 1 && ms <= DELAY_MS_MAX ? Math.trunc(ms) : 1) + TURN_MS;

export function timersOf(owner: SimProcess) {
  const clear = (timeout?: Timeout | null): void => timeout?.close?.();
  return {
    setTimeout: (run: Callback, ms?: number, ...args: unknown[]) => new Timeout(owner, delayOf(ms), () => run(...args)),
    setInterval: (run: Callback, ms?: number) => new Timeout(owner, delayOf(ms), run, true),
    setImmediate: (run: Callback, ...args: unknown[]) => new Timeout(owner, TURN_MS, () => run(...args)),
    ...{ clearTimeout: clear, clearInterval: clear, clearImmediate: clear },
  };
}

/** `node:timers/promises`. */
export function timerPromisesOf(owner: SimProcess): object {
  const wait = (delayMs: number, value: unknown, signal?: AbortSignal): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const abort = (): void => {
        timeout.close();
        reject(new DOMException('The operation was aborted', 'AbortError'));
      };
      const timeout = new Timeout(owner, delayMs, () => {
        signal?.removeEventListener('abort', abort);
        resolve(value);
      });
      if (signal?.aborted) abort();
      else signal?.addEventListener('abort', abort, { once: true });
    });
  return {
    setTimeout: (ms: number, value: unknown, options?: { signal?: AbortSignal }) =>
      wait(delayOf(ms), value, options?.signal),
    setImmediate: (value: unknown) => wait(TURN_MS, value),
  };
}

/** The globals that tell the time. */
export function clocksOf(owner: SimProcess) {
  const { machine } = owner;
  const startMs = machine.monotonicMs;
  const now = (): number => Math.floor(machine.wallMs);
  const timeout = (ms: number): AbortSignal => {
    const controller = new AbortController();
    owner.after(ms, () => controller.abort(new DOMException('The operation timed out', 'TimeoutError')));
    return controller.signal;
  };
  return {
    Date: new Proxy(Date, {
      construct: (real, args) => Reflect.construct(real, args.length > 0 ? args : [now()]),
      get: (real, name) => (name === 'now' ? now : Reflect.get(real, name)),
    }),
    AbortSignal: new Proxy(AbortSignal, {
      get: (real, name) => (name === 'timeout' ? timeout : Reflect.get(real, name)),
    }),
    performance: {
      now: (): number => machine.monotonicMs - startMs,
      timeOrigin: machine.wallMs,
      eventLoopUtilization: () => ({ idle: machine.monotonicMs - startMs, active: 0, utilization: 0 }),
    },
  };
}
