import { performance } from 'node:perf_hooks';
import { systemClock, untilBeat, type Clock, type Timer } from '../clock/clock';
import type { Startable } from '../lifecycle/startable';
import type { Metrics } from './metrics';

/** Each measurement wakes the process, so one that has little to do is measured less often. */
const BUSY_INTERVAL_MS = 100;
const RESTING_INTERVAL_MS = 1_000;
/** Share of the time in which a busy process works. */
const BUSY = 0.05;
/** Ten minutes of a busy process that nobody scrapes. */
const SAMPLES_MAX = 6_000;

const QUANTILES = [0.5, 0.99, 1];

/**
 * Exports `tribune_event_loop_lag_seconds{service, quantile}`; reset at each scrape.
 *
 * @param workedMs how long the event loop has worked so far
 */
export function eventLoopLag(
  metrics: Metrics,
  service: string,
  clock: Clock = systemClock,
  workedMs = (): number => performance.eventLoopUtilization().active,
): Startable {
  const lateMs: number[] = [];
  let count = 0;
  let timer: Timer | undefined;
  const measure = (intervalMs: number): void => {
    const delayMs = untilBeat(clock, intervalMs);
    const [dueMs, beforeMs] = [clock.monotonicMs() + delayMs, workedMs()];
    timer = clock.setTimer(delayMs, () => {
      lateMs[count++ % SAMPLES_MAX] = Math.max(0, clock.monotonicMs() - dueMs);
      const isBusy = workedMs() - beforeMs >= BUSY * delayMs;
      measure(isBusy ? BUSY_INTERVAL_MS : RESTING_INTERVAL_MS);
    });
  };
  const gauge = metrics.gauge('tribune_event_loop_lag_seconds', 'How late the event loop ran its timers', [
    'service',
    'quantile',
  ]);
  const collect = (): void => {
    const sorted = Float64Array.from(lateMs.splice(0)).sort();
    count = 0;
    for (const quantile of QUANTILES) {
      const ms = sorted[Math.ceil(quantile * sorted.length) - 1] ?? 0;
      gauge.set({ service, quantile: String(quantile) }, ms / 1e3);
    }
  };
  Object.assign(gauge, { collect });
  return {
    start: async () => measure(BUSY_INTERVAL_MS),
    stop: async () => timer?.cancel(),
  };
}
