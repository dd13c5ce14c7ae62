import { chosenHeapBytes, correctedHeapBytes } from './memory-limit';
import { ProcessMemory } from './process-memory';
import { cgroupLimitBytes } from './cgroup-limit';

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

test.each([
  ['no cgroups', '', {}, Infinity],
  ['a reservation', '4:memory:/', { 'memory/memory.limit_in_bytes': 9, 'memory/memory.soft_limit_in_bytes': 1 }, 9],
  ['throttling', '0::/a', { 'a/memory.max': 'max', 'a/memory.high': 2, 'a/memory.low': 1 }, 2],
  ['a throttled slice', '0::/a/b', { 'a/memory.high': 3, 'a/b/memory.high': 'max', 'a/b/memory.max': 9 }, 3],
  ['a slice', '0::/a/b/c', { 'a/memory.max': 7, 'a/b/memory.max': 'max', 'a/b/c/memory.max': 9 }, 7],
  ['a parent in version 1', '5:cpu:/\n4:blkio,memory:/a/b\n0::/', { 'memory/a/memory.limit_in_bytes': 7 }, 7],
  ['a hidden parent', '4:memory:/pod/a', { 'memory/memory.stat': 'rss 1\nhierarchical_memory_limit 5' }, 5],
  ['a unit in a container', '4:memory:/docker/a/unit', { 'other/unit/memory.limit_in_bytes': 3 }, 3],
  ['the mount of another group', '4:memory:/docker/b', { 'other/memory.limit_in_bytes': 3 }, Infinity],
])('the memory limit with %s', (_, membership, limits, expected) => {
  const files = new Map(
    Object.entries(limits).map(([name, value]) => [`/sys/fs/cgroup/${name}`, `${String(value)}\n`]),
  );
  files.set('/proc/self/cgroup', membership);
  files.set('/proc/self/mountinfo', '40 36 0:36 /docker/a /sys/fs/cgroup/other rw - cgroup cgroup rw,memory\n');
  expect(cgroupLimitBytes((path) => files.get(path) ?? '')).toBe(expected);
});

test.each([
  [250, 250, 259, 150],
  [1_000, 0, 4_288, 600],
  [4_096, 128, 259, 2_048],
  [4_096, 4_096, 2_240, undefined],
  [8_192, 0, 2_240, undefined],
])('with %d MiB, of which Node assumes %d, a heap of %d MiB is corrected to %s', (limit, assumed, heap, expected) => {
  const MIB = 2 ** 20;
  expect(correctedHeapBytes(limit * MIB, assumed * MIB, heap * MIB)).toBe(expected && expected * MIB);
});

test.each([
  [0.1, 2],
  [0.29, 10],
  [0.9, 10],
])('while %d of 3 GiB is in use, it measures %d times in a second', (share, expected) => {
  let nowMs = 0;
  const used = jest.fn(() => share);
  const memory = new ProcessMemory({ nowMs: () => nowMs, used, collect() {}, largestShareOf: (n) => n / 3 / 2 ** 30 });
  for (; nowMs < 1_000; nowMs++) expect(memory.isFull).toBe(false);
  expect(used).toHaveBeenCalledTimes(expected);
});
