import type { Clock } from '../clock/clock';
import { HandshakeQueue } from './handshake-queue';

/** Each handshake takes 5 ms of a clock on which timers take no real time. */
function listener(isStarting = () => false) {
  let nowMs = 0;
  const clock: Clock = {
    monotonicMs: () => nowMs,
    wallMs: () => nowMs,
    setTimer(delayMs, callback) {
      const immediate = setImmediate(() => {
        nowMs += delayMs;
        callback();
      });
      return { cancel: () => clearImmediate(immediate) };
    },
  };
  const queue = new HandshakeQueue(clock, isStarting);
  const begun: number[] = [];
  const connect = (count: number) =>
    Promise.all(
      Array.from(
        { length: count },
        (_, client) =>
          new Promise<'begun' | 'dropped'>((resolve) =>
            queue.add({
              begin(ended) {
                nowMs += 5;
                ended();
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
  const { queue, connect, elapsedMs } = listener();
  await connect(20);
  expect(queue.congestedAtMs).toBe(-Infinity);
  expect(elapsedMs()).toBe(100);
});

test('thousands of clients get a third of the time, the newest first', async () => {
  const { queue, connect, begun, elapsedMs } = listener();
  await connect(1_000);
  expect(queue.congestedAtMs).toBeGreaterThan(elapsedMs() - 1_000);
  expect((1_000 * 5) / elapsedMs()).toBeCloseTo(1 / 3, 1);
  expect(begun.slice(0, 3)).toEqual([0, 999, 998]);
});

test('while the process starts they get almost none of it, and keep their places', async () => {
  let begunWhileStarting = 0;
  const { connect, begun, elapsedMs } = listener(() => {
    if (elapsedMs() < 5_000) begunWhileStarting = begun.length;
    return elapsedMs() < 5_000;
  });
  expect(await connect(500)).not.toContain('dropped');
  expect(begunWhileStarting).toBeLessThan(45);
});

test('those that have waited too long are dropped without a handshake', async () => {
  const { connect, begun, elapsedMs } = listener();
  const outcomes = await connect(5_000);
  expect(begun.length).toBeLessThan(4_100);
  expect(outcomes.filter((one) => one === 'dropped')).toHaveLength(5_000 - begun.length);
  expect(elapsedMs()).toBeLessThan(60_100);
});

test('closing drops those that wait', async () => {
  const { queue, connect } = listener();
  const outcomes = connect(3);
  queue.close();
  expect(await outcomes).toEqual(['begun', 'dropped', 'dropped']);
});

describe('clients that are slow to respond', () => {
  const turns = async () => {
    for (let turn = 0; turn < 3; turn++) await new Promise(setImmediate);
  };
  async function slowClients(count) {
    const timers = new Set();
    const setTimer = (_delayMs, callback) => (timers.add(callback), { cancel: () => timers.delete(callback) });
    const queue = new HandshakeQueue({ monotonicMs: () => 0, wallMs: () => 0, setTimer });
    const open = [];
    for (let client = 0; client < count; client++) queue.add({ begin: (ended) => open.push(ended), drop() {} });
    await turns();
    return { open, timers };
  }

  test('hold 32 places, and each end admits one more client', async () => {
    const { open } = await slowClients(100);
    expect(open).toHaveLength(32);
    open[0]();
    open[0]();
    open[1]();
    await turns();
    expect(open).toHaveLength(34);
  });

  test('lose their places after a time', async () => {
    const { open, timers } = await slowClients(100);
    for (const expire of [...timers]) expire();
    await turns();
    expect(open).toHaveLength(64);
  });
});
