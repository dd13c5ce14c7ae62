// This file imports nothing, so that the packages that testkit depends on can import it by its path in their tests.

/**
 * Limit for a condition in a test. It must stop a test that hangs, and must not fail on an overloaded machine: with forty
 * processes on two cores, an agent takes half a minute to start and its event loop can block for twelve seconds.
 */
export const WAIT_MAX_MS = 180_000;

const PAUSE_MIN_MS = 5;
const PAUSE_MAX_MS = 100;
/** A long wait polls less often, and so notices its end later by this share of its duration. */
const PAUSE_SHARE = 1 / 10;

/** Waiting cannot cure this error, so it ends {@link eventually} at once. */
export class PermanentError extends Error {}

/** A probe only reads. It returns `undefined` or `false`, or throws, while the condition does not hold. */
type Probe<T> = () => Promise<T | undefined | false> | T | undefined | false;

export interface WaitOptions {
  /** The default is {@link WAIT_MAX_MS}. */
  readonly timeoutMs?: number;
  /** A fixed pause between two probes, for expensive probes and for measurements. */
  readonly pauseMs?: number;
  /** Returns text to add to the error, such as the log of a process. */
  readonly details?: () => string;
  /** The default is real time. The simulator gives its virtual time. */
  readonly time?: Time;
}

interface Time {
  readonly nowMs: number;
  sleep(ms: number): Promise<unknown>;
}

const REAL_TIME: Time = {
  get nowMs() {
    return performance.now();
  },
  sleep: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
};

/**
 * Calls `probe` until it returns a value (not undefined, not false). It fails at once on a {@link PermanentError} or a mistake in the
 * probe's code, and with the last other error after the timeout. Without `what`, the probe's source describes the condition.
 */
export function eventually<T>(probe: Probe<T>, options?: WaitOptions): Promise<T>;
export function eventually<T>(what: string, probe: Probe<T>, options?: WaitOptions | number): Promise<T>;
export function eventually<T>(
  first: string | Probe<T>,
  second?: Probe<T> | WaitOptions,
  third?: WaitOptions | number,
): Promise<T> {
  if (typeof first !== 'string') return poll(String(first), first, (second as WaitOptions | undefined) ?? {});
  return poll(first, second as Probe<T>, typeof third === 'number' ? { timeoutMs: third } : (third ?? {}));
}

async function poll<T>(what: string, probe: Probe<T>, options: WaitOptions): Promise<T> {
  const { timeoutMs = WAIT_MAX_MS, pauseMs, details, time = REAL_TIME } = options;
  const report = (reason: string): string => `${what}: ${reason}${details ? `\n${details()}` : ''}`;
  const beganMs = time.nowMs;
  let last: Error | undefined;
  for (;;) {
    try {
      const value = await probe();
      if (value !== undefined && value !== false) return value;
    } catch (error) {
      if (isPermanent(error)) throw new PermanentError(report(error.message), { cause: error });
      last = error as Error;
    }
    const waitedMs = time.nowMs - beganMs;
    if (waitedMs > timeoutMs) {
      const lastError = last ? `; last error: ${last.message ?? last}` : '';
      throw new Error(report(`timeout after ${Math.round(timeoutMs)} ms${lastError}`), { cause: last });
    }
    const growingMs = Math.min(PAUSE_MAX_MS, Math.max(PAUSE_MIN_MS, waitedMs * PAUSE_SHARE));
    await time.sleep(pauseMs ?? growingMs);
  }
}

/** Errors are told apart by name, because Node's own come from outside Jest's sandbox. */
function isPermanent(error: unknown): error is Error {
  const { name, cause } = (error ?? {}) as Partial<Error>;
  // `fetch` reports a failed connection as a TypeError with a cause.
  return error instanceof PermanentError || name === 'ReferenceError' || (name === 'TypeError' && cause === undefined);
}
