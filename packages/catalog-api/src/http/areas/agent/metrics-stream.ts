import { sleep, type Clock } from '@tribune/platform';

/** Consul collects metrics over intervals of this length, and sends each when it is over. */
const INTERVAL_MS = 10_000;

/** The metrics at the end of each interval, until `signal` aborts. */
export async function* metricsStream(
  read: () => Promise<object>,
  clock: Clock,
  signal: AbortSignal,
): AsyncGenerator<string> {
  for (;;) {
    await sleep(clock, INTERVAL_MS - (clock.wallMs() % INTERVAL_MS), signal);
    if (signal.aborted) return;
    yield `${JSON.stringify(await read(), null, 4)}\n`;
  }
}
