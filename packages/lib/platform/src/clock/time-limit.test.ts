import { once } from 'node:events';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { withTimeLimit } from './time-limit';

function collectGarbage(): void {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
}

test('aborts after the time, also when garbage was collected meanwhile', async () => {
  const keepsRunning = setInterval(() => undefined, 10);
  const limited = withTimeLimit(new AbortController().signal, 50);
  const aborted = once(limited, 'abort');
  collectGarbage();
  await aborted;
  clearInterval(keepsRunning);
  expect(limited.reason).toMatchObject({ name: 'TimeoutError' });
});

test('aborts with the other signal, before or later', () => {
  const stop = new AbortController();
  const limited = withTimeLimit(stop.signal, 60_000);
  expect(limited.aborted).toBe(false);
  stop.abort('stopped');
  expect([limited.aborted, limited.reason]).toEqual([true, 'stopped']);
  expect(withTimeLimit(stop.signal, 60_000).reason).toBe('stopped');
});
