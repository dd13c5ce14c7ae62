import { foregroundClock, systemClock } from '@tribune/platform';
import { STALL_MS } from '../core/connectivity';

/**
 * A timeout that does not include a pause of this process: late timers run before the data is read that arrived
 * meanwhile. So a late timeout waits once more, for the length of the pause and at most `timeoutMs`.
 */
export function stallAwareTimeout(timeoutMs: number, run: () => void): { cancel(): void } {
  const dueMs = systemClock.monotonicMs() + timeoutMs;
  let timer = foregroundClock.setTimer(timeoutMs, () => {
    const lateMs = systemClock.monotonicMs() - dueMs;
    if (lateMs <= STALL_MS) run();
    else timer = foregroundClock.setTimer(Math.min(lateMs, timeoutMs), run);
  });
  return { cancel: () => timer.cancel() };
}
