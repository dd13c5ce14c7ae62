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

export const systemClock: Clock = {
  monotonicMs: () => performance.now(),
  wallMs: () => Date.now(),
  setTimer(delayMs, callback) {
    let handle: NodeJS.Timeout;
    // Node fires longer timers immediately, so they are split.
    const arm = (leftMs: number): void => {
      const stretch = Math.min(leftMs, NODE_TIMER_MS_MAX);
      handle = setTimeout(() => (leftMs > stretch ? arm(leftMs - stretch) : callback()), stretch).unref();
    };
    arm(delayMs);
    return { cancel: () => clearTimeout(handle) };
  },
};

const NODE_TIMER_MS_MAX = 2 ** 31 - 1;

/** The system clock with timers that keep the process alive. */
export const foregroundClock: Clock = {
  ...systemClock,
  setTimer(delayMs, callback) {
    const handle = setTimeout(callback, delayMs);
    return { cancel: () => clearTimeout(handle) };
  },
};

/** A signal that aborts after this time of the system clock. */
export const timeoutSignal = (limitMs: number): AbortSignal => AbortSignal.timeout(limitMs);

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
