import { SimClock } from '@tribune/testkit';
import { metricsStream } from './metrics-stream';

test('metrics are sent at the end of each interval of ten seconds', async () => {
  const clock = new SimClock();
  const end = new AbortController();
  let reads = 0;
  const stream = metricsStream(async () => ({ reads: ++reads }), clock, end.signal);
  const first = stream.next();
  await clock.elapse(10_000);
  expect(await first).toEqual({ done: false, value: '{\n    "reads": 1\n}\n' });
  const second = stream.next();
  await clock.elapse(9_999);
  expect(reads).toBe(1);
  end.abort();
  expect(await second).toMatchObject({ done: true });
});
