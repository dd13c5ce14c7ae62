import { encodeCommand } from '@tribune/state-store';
import { harness } from '@tribune/state-store/testing';
import { MemoryGuard } from './memory-guard';
import { Write } from './write';

const policy = (name, value) => ({ type: 'entry-set', kind: 'acl-policy', name, value });

test('holds room free for the parsed copies of entries, until they are deleted', () => {
  const state = harness();
  let nowMs = 0;
  const sources = ({ reservedBytes }) => ({
    nowMs: () => (nowMs += 1_000),
    used: () => reservedBytes() / 10_000,
    collect() {},
  });
  const guard = new MemoryGuard(state.machine, () => [], sources);
  state.apply(policy('p', JSON.stringify(Array(500).fill({}))));
  expect(guard.isFull).toBe(true);
  state.apply({ type: 'entry-delete', kind: 'acl-policy', name: 'p' });
  expect(guard.isFull).toBe(false);
});

test('is full when the data would not fit into another server', () => {
  const isFullBeside = (...others) => new MemoryGuard(harness().machine, () => others).isFull;
  expect([isFullBeside(), isFullBeside({ heapBytes: 1 << 20, totalBytes: 1 << 30 })]).toEqual([false, true]);
});

test('has no room for a backup that would fill the heap or the memory of another server', () => {
  const guard = new MemoryGuard(harness().machine, () => [{ heapBytes: 2 ** 32, totalBytes: 2 ** 35 }]);
  const needs = [
    { heapBytes: 0, bufferBytes: 0 },
    { heapBytes: 2 ** 32, bufferBytes: 0 },
    { heapBytes: 0, bufferBytes: 2 ** 35 },
  ];
  expect(needs.map((amount) => guard.hasRoomForBackup(amount))).toEqual([true, false, false]);
});

test('limits the decoded size of the writes in progress', () => {
  const guard = new MemoryGuard(harness().machine, () => []);
  const command = policy('p', 'x'.repeat(1 << 20));
  const bytes = encodeCommand(command);
  const next = () => Object.assign(new Write(bytes, {}, 'process'), { command });
  const entered = [];
  for (let write = next(); entered.length < 10_000 && guard.enter(write); write = next()) entered.push(write);
  expect(entered.length).toBeLessThan(10_000);
  guard.leave(entered[0]);
  expect(guard.enter(next())).toBe(true);
});

describe('a restore', () => {
  const FULL_BYTES = 1_000_000;
  const chunksOf = (state) => [...state.machine.snapshot().chunks()];

  function withKeys(count: number) {
    const state = harness();
    for (let i = 0; i < count; i++) state.set(`k${i}`, 'x'.repeat(10_000));
    return state;
  }

  function restoring(usedBefore: number, state = harness()) {
    const memory = { used: usedBefore, garbage: 0, collections: 0, nowMs: 0 };
    const guard = new MemoryGuard(
      state.machine,
      () => [],
      () => ({
        nowMs: () => (memory.nowMs += 200),
        used: (added) => memory.used + memory.garbage + (added?.bufferBytes ?? 0) / FULL_BYTES,
        largestShareOf: (bytes) => bytes / FULL_BYTES,
        collect: () => void ([memory.garbage, memory.collections] = [0, memory.collections + 1]),
      }),
    );
    expect(guard.isFull).toBe(usedBefore > 1);
    state.apply({ type: 'restore-begin', id: 'r' });
    /** Sends the chunks until one is refused. Each leaves much garbage, and keeps this share of its bytes. */
    const send = (chunks: readonly Uint8Array[], kept: number): boolean =>
      chunks.every((rows, sequence) => {
        if (guard.isFullForRestore) return false;
        state.apply({ type: 'restore-chunk', id: 'r', sequence, rows });
        memory.used += (kept * rows.length) / FULL_BYTES;
        memory.garbage += 1;
        return true;
      });
    return { state, memory, guard, send };
  }

  test('into an empty server may take more than the limit for data', () => {
    const { guard, send } = restoring(0.05);
    expect([send(chunksOf(withKeys(110)), 1), guard.isFull]).toEqual([true, false]);
  });

  test('of other data is refused before other writes are', () => {
    const { guard, send } = restoring(0.75);
    expect([send(chunksOf(withKeys(110)), 1), guard.isFull]).toEqual([false, false]);
  });

  test('is judged by its needs before it begins, without garbage and without the restore that it replaces', () => {
    const { state, guard, memory } = restoring(0.75);
    const fit = (): boolean[] =>
      [490_000, 510_000].map((bufferBytes) => guard.hasRoomForBackup({ heapBytes: 0, bufferBytes }));
    expect(fit()).toEqual([true, true]);
    state.apply({ type: 'restore-abort', id: 'r' });
    memory.garbage = 1;
    expect(fit()).toEqual([true, false]);
  });

  test('of the present data needs no collection, and makes no room in a full server', () => {
    const state = withKeys(100);
    const chunks = chunksOf(state);
    const { guard, memory, send } = restoring(1.05, state);
    memory.collections = 0;
    expect([send(chunks, 0), guard.isFull, memory.collections]).toEqual([true, true, 0]);
  });

  test('does not let other writes exhaust the memory', () => {
    const { guard, memory } = restoring(0.9);
    const write = new Write(
      encodeCommand({ type: 'kv', operation: { verb: 'set', key: 'k', value: Buffer.alloc(10_000), flags: 0n } }),
      {},
      'process',
    );
    while (memory.used < 2 && !guard.isFull && guard.enter(write)) memory.used += 0.01;
    expect(memory.used).toBeLessThan(1.32);
  });

  test.each([{ type: 'restore-abort' }, { type: 'restore-commit', chunks: 0 }])(
    'refuses no write while the state that $type leaves behind is in memory, but not for ever',
    (end) => {
      const { state, memory, guard } = restoring(0.7);
      state.apply({ ...end, id: 'r' });
      memory.used = 1.2;
      expect(guard.isFull).toBe(false);
      memory.nowMs += 60_000;
      expect(guard.isFull).toBe(true);
    },
  );
});
