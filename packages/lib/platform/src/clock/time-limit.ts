import { systemClock, timeoutError } from './clock';

export interface TimeLimit {
  readonly signal: AbortSignal;
  /** For work that is done: frees the timer and the listener. */
  readonly end: () => void;
}

/**
 * Aborts with `signal`, or after a time. Unlike `AbortSignal.timeout`, it follows the injected clock, and its timer can be freed.
 */
export function timeLimit(signal: AbortSignal, limitMs: number): TimeLimit {
  if (signal.aborted) return { signal, end: () => undefined };
  const limited = new AbortController();
  const end = (): void => {
    timer.cancel();
    signal.removeEventListener('abort', forward);
  };
  const forward = (): void => {
    end();
    limited.abort(signal.reason);
  };
  const timer = systemClock.setTimer(limitMs, () => {
    end();
    limited.abort(timeoutError());
  });
  signal.addEventListener('abort', forward, { once: true });
  return { signal: limited.signal, end };
}

/** The same for work that is rare: the timer stays until the time is over. */
export const withTimeLimit = (signal: AbortSignal, limitMs: number): AbortSignal => timeLimit(signal, limitMs).signal;
