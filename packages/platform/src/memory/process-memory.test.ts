import { chosenHeapBytes } from './memory-limit';
import { ProcessMemory } from './process-memory';

/** A process with live objects and garbage, where 1 is full. A collection takes 50 ms. */
class World {
  nowMs = 0;
  live = 0.4;
  garbage = 0;
  collections = 0;
  readonly memory = new ProcessMemory({
    nowMs: () => this.nowMs,
    used: () => this.live + this.garbage,
    shareOf: (bytes) => bytes / 100,
    collect: () => {
      this.collections++;
      this.nowMs += 50;
      this.garbage = 0;
    },
  });
}

test('only what is in use counts: unused objects are collected first', () => {
  const world = new World();
  world.garbage = 1;
  expect(world.memory.isFull).toBe(false);
  expect(world.collections).toBe(1);
});

test('it is full first, and exhausted above', () => {
  const world = new World();
  const state = (): boolean[] => [world.memory.isFull, world.memory.isExhausted];
  world.live = 1.1;
  expect(state()).toEqual([true, false]);
  world.nowMs += 1_000;
  world.live = 1.5;
  expect(state()).toEqual([true, true]);
  world.nowMs += 1_000;
  world.live = 0.9;
  expect(state()).toEqual([false, false]);
});

test('a collection is not repeated within a second, unless memory is exhausted', () => {
  const world = new World();
  world.live = 0.95;
  for (let i = 0; i < 8; i++) {
    world.garbage = 0.1;
    expect(world.memory.isFull).toBe(false);
    world.nowMs += 100;
  }
  expect(world.collections).toBe(1);
  world.garbage = 0.5;
  expect(world.memory.isExhausted).toBe(false);
  expect(world.collections).toBe(2);
});

test('this process has memory left', () => {
  const memory = new ProcessMemory();
  expect([memory.isFull, memory.isExhausted]).toEqual([false, false]);
});

test('large writes are noticed before the next measurement and collection are due', () => {
  const world = new World();
  world.live = 0.95;
  world.garbage = 0.1;
  expect(world.memory.isFull).toBe(false);
  world.live = 1.15;
  world.memory.noteGrowth(20);
  expect(world.memory.isFull).toBe(true);
});

test.each([
  ['--enable-source-maps', undefined],
  ['--max-old-space-size=384', 384 << 20],
  ['--max-old-space-size=384 --max_old_space_size=160', 160 << 20],
])('the heap of the options %s is %s', (options, bytes) => expect(chosenHeapBytes(options)).toBe(bytes));
