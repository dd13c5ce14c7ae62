/** A source of time. Production uses {@link systemClock}; tests and the simulator have their own. */
export interface Clock {
  /** Milliseconds on a clock that never jumps. Only differences mean anything. */
  monotonicMs(): number;
  /** Milliseconds since the Unix epoch. May jump; never used to decide who leads or who is alive. */
  wallMs(): number;
  /** Runs `callback` once after `delayMs`; the handle cancels it. Does not keep the process alive. */
  setTimer(delayMs: number, callback: () => void): Timer;
}

export interface Timer {
  cancel(): void;
}

/** Node fires a timer above 24.8 days at once. This is a little less, because libraries add margins to their timeouts. */
const NODE_TIMER_MS_MAX = 24 * 86_400_000;

/** Limits a timeout that Node or a library runs with a timer of its own, such as that of a socket or a gRPC call. */
export const withinTimerRange = (timeoutMs: number): number => Math.min(timeoutMs, NODE_TIMER_MS_MAX);

/**
 * Node has a list for each delay. When an unreferenced timer is cancelled, its empty list stays until the delay is over, which saves
 * time for short delays. Above this one the lists would pile up, such as one for the renewal of each former certificate.
 */
const KEPT_LIST_MS_MAX = 10_000;

/** The only user of Node's timers. It splits a delay that is too long for them. */
export class SystemTimer implements Timer {
  private handle: NodeJS.Timeout | undefined;

  constructor(
    private readonly delayMs: number,
    private readonly callback: () => void,
    private readonly keepsProcessAlive = false,
  ) {
    this.arm(delayMs);
  }

  cancel(): void {
    if (this.delayMs > KEPT_LIST_MS_MAX) this.handle?.ref();
    clearTimeout(this.handle);
    this.handle = undefined;
  }

  /** Starts the delay again, unless the timer was cancelled. */
  restart(): void {
    if (!this.handle || this.delayMs <= NODE_TIMER_MS_MAX) return void this.handle?.refresh();
    this.cancel();
    this.arm(this.delayMs);
  }

  private arm(leftMs: number): void {
    const next = leftMs > NODE_TIMER_MS_MAX ? (): void => this.arm(leftMs - NODE_TIMER_MS_MAX) : this.callback;
    this.handle = setTimeout(next, withinTimerRange(leftMs));
    if (!this.keepsProcessAlive) this.handle.unref();
  }
}

export const systemClock: Clock = {
  monotonicMs: () => performance.now(),
  wallMs: () => Date.now(),
  setTimer: (delayMs, callback) => new SystemTimer(delayMs, callback),
};

/** The system clock with timers that keep the process alive. */
export const foregroundClock: Clock = {
  ...systemClock,
  setTimer: (delayMs, callback) => new SystemTimer(delayMs, callback, true),
};

/** A signal that aborts after this time of the system clock. */
export function timeoutSignal(limitMs: number): AbortSignal {
  const controller = new AbortController();
  systemClock.setTimer(limitMs, () => controller.abort(timeoutError()));
  return controller.signal;
}

export const timeoutError = (): Error => new DOMException('The operation was aborted due to timeout', 'TimeoutError');

/** Runs `callback` after each interval, until the timer is cancelled. */
export function every(clock: Clock, intervalMs: number, callback: () => void): Timer {
  const tick = (): void => {
    timer = clock.setTimer(intervalMs, tick);
    callback();
  };
  let timer = clock.setTimer(intervalMs, tick);
  return { cancel: () => timer.cancel() };
}

/**
 * Milliseconds until the next multiple of `intervalMs`, and at least half of it. Regular work that waits for this long wakes the
 * process together with other such work: waking costs more than most of it.
 */
export function untilBeat(clock: Pick<Clock, 'monotonicMs'>, intervalMs: number): number {
  const nowMs = clock.monotonicMs();
  return Math.round(nowMs / intervalMs + 1) * intervalMs - nowMs;
}

/**
 * Resolves after `delayMs`, or at once when `signal` aborts (it never rejects: callers look at the signal).
 *
 * @param follow subscribes to what ends the sleep early: it gets a function to call later, and returns one that unsubscribes
 */
export function sleep(
  clock: Clock,
  delayMs: number,
  signal?: AbortSignal,
  follow?: (wake: () => void) => () => void,
): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted) return resolve();
    const timer = clock.setTimer(delayMs, done);
    const unfollow = follow?.(done);
    function done(): void {
      timer.cancel();
      unfollow?.();
      signal?.removeEventListener('abort', done);
      resolve();
    }
    signal?.addEventListener('abort', done, { once: true });
  });
}
