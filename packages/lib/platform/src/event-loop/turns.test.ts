import { systemClock } from '../clock/clock';
import { EventLoopTurns, SLICE_MS } from './turns';

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test('computations take turns, one per event loop iteration', async () => {
  const turns = new EventLoopTurns();
  const order: string[] = [];
  const compute = async (name: string): Promise<void> => {
    for (let i = 0; i < 3; i++) {
      await turns.next();
      order.push(name);
      turns.charge(SLICE_MS);
    }
  };
  const all = Promise.all([compute('a'), compute('b')]);
  let turnsPassed = 0;
  while (order.length < 6) {
    const before = order.length;
    await nextTurn();
    turnsPassed++;
    expect(order.length - before).toBeLessThanOrEqual(1);
  }
  await all;
  expect(order).toEqual(['a', 'b', 'a', 'b', 'a', 'b']);
  expect(turnsPassed).toBeGreaterThanOrEqual(6);
});

test('charged time counts until the next iteration', async () => {
  const turns = new EventLoopTurns();
  turns.charge(SLICE_MS / 2);
  expect(turns.isSpent).toBe(false);
  turns.charge(SLICE_MS);
  expect(turns.isSpent).toBe(true);
  await turns.next();
  expect(turns.isSpent).toBe(false);
});

test('an owner with many computations gets no more slices than one with a single one', async () => {
  const turns = new EventLoopTurns();
  const order: string[] = [];
  const compute = async (owner: { name: string }): Promise<void> => {
    for (let i = 0; i < 2; i++) {
      await turns.next(owner);
      order.push(owner.name);
      turns.charge(SLICE_MS);
    }
  };
  const [many, single] = [{ name: 'm' }, { name: 's' }];
  await Promise.all([many, many, many, single].map(compute));
  expect(order.join('')).toBe('msmsmmmm');
});

test('short work that takes several iterations passes between two slices', async () => {
  const now = jest.spyOn(systemClock, 'monotonicMs').mockReturnValue(0);
  const turns = new EventLoopTurns();
  turns.charge(SLICE_MS);
  const order: string[] = [];
  const long = turns.next().then(() => order.push('long'));
  for (let i = 0; i < 3; i++) await nextTurn();
  order.push('short');
  await long;
  now.mockRestore();
  expect(order).toEqual(['short', 'long']);
});
