/**
 * Limit for a condition in a test. It must stop a test that hangs, and must not fail on an overloaded machine: with forty
 * processes on two cores, an agent takes half a minute to start and its event loop can block for twelve seconds.
 */
export const WAIT_MAX_MS = 180_000;

const PAUSE_MIN_MS = 20;
const PAUSE_MAX_MS = 100;
/** A long wait asks less often, and so notices its end later by this share of its duration. */
const PAUSE_SHARE = 1 / 20;

/** Waiting cannot cure this error, so it ends {@link eventually} at once. */
export class PermanentError extends Error {}

/**
 * Calls `probe` until it returns a value (not undefined, not false). It fails at once on a {@link PermanentError} or a mistake in the
 * probe's code, and with the last other error after `timeoutMs`.
 */
export async function eventually<T>(
  what: string,
  probe: () => Promise<T | undefined | false>,
  timeoutMs = WAIT_MAX_MS,
): Promise<T> {
  const beganMs = performance.now();
  let last: unknown;
  for (;;) {
    try {
      const value = await probe();
      if (value !== undefined && value !== false) return value;
    } catch (error) {
      if (isPermanent(error)) throw new PermanentError(`${what}: ${error.message}`, { cause: error });
      last = error;
    }
    const waitedMs = performance.now() - beganMs;
    if (waitedMs > timeoutMs) throw new Error(`${what}: timeout after ${timeoutMs} ms`, { cause: last });
    const pauseMs = Math.min(PAUSE_MAX_MS, Math.max(PAUSE_MIN_MS, waitedMs * PAUSE_SHARE));
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
}

/** Errors are told apart by name, because Node's own come from outside Jest's sandbox. */
function isPermanent(error: unknown): error is Error {
  const { name, cause } = (error ?? {}) as Partial<Error>;
  // `fetch` reports a failed connection as a TypeError with a cause.
  return error instanceof PermanentError || name === 'ReferenceError' || (name === 'TypeError' && cause === undefined);
}
