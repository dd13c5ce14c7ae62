import { waitForEntry } from './consul-voters';

/** Returns how long the wait for entry 7 takes if the server's log ends at `lastIndexAt(ms)`. */
async function waitedMs(lastIndexAt) {
  let nowMs = 0;
  const clock = {
    monotonicMs: () => nowMs,
    setTimer(ms, run) {
      nowMs += ms;
      queueMicrotask(run);
      return { cancel: () => undefined };
    },
  };
  const ask = async () => {
    const index = await lastIndexAt(nowMs);
    return { number: () => index };
  };
  await waitForEntry({ client: { ask } }, 7, clock);
  return nowMs;
}

test.each([0, 30, 500])('waits for a server of Consul that lags by %i ms', async (lagMs) => {
  expect(await waitedMs((ms) => (ms < lagMs ? 6 : 7))).toBe(lagMs);
});

test("stops waiting before Consul's leader gives up the transfer", async () => {
  expect(await waitedMs(() => 6)).toBeLessThan(1_000);
});

test('does not wait for a server that is down', async () => {
  expect(await waitedMs(() => Promise.reject(new Error('connection refused')))).toBe(0);
});
