import { foregroundClock, sleep } from '@tribune/platform/clock';

const PAUSE_MS = 200;

export interface Patience {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
}

/** Repeats an attempt until its result is final or the time is over, and returns the last result. An abort rejects. */
export async function retry<T>(
  attempt: () => Promise<T>,
  isFinal: (result: T) => boolean,
  { timeoutMs, signal }: Patience,
): Promise<T> {
  const deadlineMs = foregroundClock.monotonicMs() + timeoutMs;
  for (;;) {
    signal?.throwIfAborted();
    const result = await attempt();
    if (isFinal(result) || foregroundClock.monotonicMs() >= deadlineMs) return result;
    await sleep(foregroundClock, PAUSE_MS, signal);
  }
}
