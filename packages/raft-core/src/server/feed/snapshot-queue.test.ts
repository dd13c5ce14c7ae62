import { setImmediate as nextTurn } from 'node:timers/promises';
import { SnapshotQueue } from './snapshot-queue';

function world() {
  let nowMs = 0;
  const queue = new SnapshotQueue({ monotonicMs: () => nowMs } as never);
  const taken: string[] = [];
  const take = (name: string, ms: number, hasBegun = false) =>
    queue.run(() => {
      nowMs += ms;
      return taken.push(name);
    }, hasBegun);
  return { queue, taken, take };
}

test('cheap snapshots are taken at once', async () => {
  const { taken, take } = world();
  const all = ['a', 'b', 'c'].map((name) => take(name, 1));
  expect(taken).toEqual(['a', 'b', 'c']);
  expect(await Promise.all(all)).toEqual([1, 2, 3]);
});

test('expensive snapshots are spread over turns of the event loop, in their order', async () => {
  const { taken, take } = world();
  const all = ['a', 'b', 'c', 'd', 'e'].map((name) => take(name, 5));
  expect(taken).toEqual(['a', 'b']);
  await nextTurn();
  expect(taken).toEqual(['a', 'b', 'c', 'd']);
  expect(await Promise.all(all)).toEqual([1, 2, 3, 4, 5]);
});

test('a subscriber that has begun goes before those that wait for their first snapshot', async () => {
  const { taken, take } = world();
  await Promise.all([take('a1', 100), take('b1', 100), take('a2', 100, true)]);
  expect(taken).toEqual(['a1', 'a2', 'b1']);
});

test('a failure reaches its own subscriber only', async () => {
  const { queue, take } = world();
  const fail = () => {
    throw new Error('refused');
  };
  const results = await Promise.allSettled([take('a', 100), queue.run(fail, false), take('c', 1)]);
  expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
});
