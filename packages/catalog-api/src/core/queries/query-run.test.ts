import { createQueryResources, QueryRun } from './query-run';

const busyMs = (ms: number): void => {
  const until = performance.now() + ms;
  while (performance.now() < until);
};
const items = Array.from({ length: 100 }, (_, i) => i);

test('a long computation lets others have their turn, and visits each item once', async () => {
  const run = new QueryRun(createQueryResources({ queryTimeMs: 60_000, replyBytesMax: 0 }), () => true);
  const visited: number[] = [];
  let otherTurns = 0;
  const done = run.each(items, (item) => {
    busyMs(0.5);
    visited.push(item);
  });
  expect(done).toBeInstanceOf(Promise);
  let isDone = false;
  void done!.then(() => (isDone = true));
  while (!isDone) {
    await new Promise((resolve) => setImmediate(resolve));
    otherTurns++;
  }
  expect(visited).toEqual(items);
  expect(otherTurns).toBeGreaterThan(5);
});

test('a query that takes too long is cancelled', async () => {
  const run = new QueryRun(createQueryResources({ queryTimeMs: 20, replyBytesMax: 0 }), () => true);
  await expect(run.each(items, () => busyMs(1))).rejects.toMatchObject({
    detail: { status: 503 },
    message: 'The query took too long and was cancelled. Ask for fewer rows, or use a simpler filter.',
  });
});

test('what an iterator gives is visited in slices, until the visitor has enough', async () => {
  const run = new QueryRun(createQueryResources({ queryTimeMs: 60_000, replyBytesMax: 0 }), () => true);
  const visited: number[] = [];
  let isDone = false;
  let otherTurns = 0;
  const visit = (item: number): boolean => {
    busyMs(0.5);
    visited.push(item);
    return item < 50;
  };
  void run.through(items.values(), visit).then(() => (isDone = true));
  while (!isDone) {
    await new Promise((resolve) => setImmediate(resolve));
    otherTurns++;
  }
  expect(visited).toEqual(items.slice(0, 51));
  expect(otherTurns).toBeGreaterThan(5);
});

test('a query ends when the last client has left', async () => {
  const run = new QueryRun(createQueryResources({ queryTimeMs: 60_000, replyBytesMax: 0 }), () => false);
  let isThere = true;
  run.join(() => isThere);
  let visited = 0;
  const done = run.each(items, () => {
    busyMs(1);
    isThere = ++visited < 50;
  });
  await expect(done).rejects.toThrow('The client has left');
  expect(visited).toBeGreaterThanOrEqual(50);
  expect(visited).toBeLessThan(items.length);
});
