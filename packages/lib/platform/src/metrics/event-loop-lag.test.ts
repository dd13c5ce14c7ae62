import type { Clock } from '../clock/clock';
import { eventLoopLag } from './event-loop-lag';
import { Metrics } from './metrics';

async function measured() {
  const metrics = new Metrics();
  const now = { ms: 0, workedMs: 0 };
  let next = { delayMs: 0, run: (): void => undefined };
  const clock: Clock = {
    ...{ monotonicMs: () => now.ms, wallMs: () => now.ms },
    setTimer: (delayMs, run) => ((next = { delayMs, run }), { cancel: () => undefined }),
  };
  await eventLoopLag(metrics, 'agent', clock, () => now.workedMs).start();
  /** Returns the time until the measurement after it. */
  const wake = ({ lateMs = 0, workedMs = 0 }): number => {
    now.ms += next.delayMs + lateMs;
    now.workedMs += workedMs;
    next.run();
    return next.delayMs;
  };
  const quantiles = async () =>
    (await metrics.readOne('tribune_event_loop_lag_seconds'))!.values.map((one) => one.value);
  return { wake, quantiles };
}

it('measures ten times a second only while the process is busy', async () => {
  const { wake } = await measured();
  const delays = [0, 10, 300, 20, 1].map((workedMs) => wake({ workedMs }));
  expect(delays).toEqual([900, 1_000, 100, 100, 800]);
});

it('tells the median, the 99th percentile and the longest delay since the last scrape', async () => {
  const { wake, quantiles } = await measured();
  for (const lateMs of [500, 30, 30, ...Array<number>(197).fill(2)]) wake({ lateMs });
  expect(await quantiles()).toEqual([0.002, 0.03, 0.5]);
  expect(await quantiles()).toEqual([0, 0, 0]);
});
