import type { Clock } from '../clock/clock';
import { HandshakeQueue } from './handshake-queue';

/** Each handshake takes 5 ms of a clock on which timers take no real time. */
function listener(waitMaxMs: number) {
  let nowMs = 0;
  const clock: Clock = {
    monotonicMs: () => nowMs,
    wallMs: () => nowMs,
    setTimer(delayMs, callback) {
      setImmediate(() => {
        nowMs += delayMs;
        callback();
      });
      return { cancel: () => undefined };
    },
  };
  const queue = new HandshakeQueue(() => waitMaxMs, clock);
  const begun: number[] = [];
  const connect = (count: number) =>
    Promise.all(
      Array.from(
        { length: count },
        (_, client) =>
          new Promise<'begun' | 'dropped'>((resolve) =>
            queue.add({
              begin() {
                nowMs += 5;
                begun.push(client);
                resolve('begun');
              },
              drop: () => resolve('dropped'),
            }),
          ),
      ),
    );
  return { queue, connect, begun, elapsedMs: () => nowMs };
}

test('a few clients do not wait', async () => {
  const { connect, elapsedMs } = listener(5_000);
  await connect(20);
  expect(elapsedMs()).toBe(100);
});

test('thousands of clients get a third of the time, the newest first', async () => {
  const { connect, begun, elapsedMs } = listener(60_000);
  await connect(2_000);
  expect((2_000 * 5) / elapsedMs()).toBeCloseTo(1 / 3, 1);
  expect(begun.slice(0, 3)).toEqual([0, 1_999, 1_998]);
});

test('those that have waited too long are dropped without a handshake', async () => {
  const { connect, begun, elapsedMs } = listener(1_000);
  const outcomes = await connect(2_000);
  expect(begun.length).toBeLessThan(100);
  expect(outcomes.filter((one) => one === 'dropped')).toHaveLength(2_000 - begun.length);
  expect(elapsedMs()).toBeLessThan(1_100);
});

test('closing drops those that wait', async () => {
  const { queue, connect } = listener(5_000);
  const outcomes = connect(3);
  queue.close();
  expect(await outcomes).toEqual(['begun', 'dropped', 'dropped']);
});
