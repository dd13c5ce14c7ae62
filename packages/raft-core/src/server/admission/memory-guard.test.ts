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
  const guard = new MemoryGuard(state.machine.view, () => [], sources);
  state.apply(policy('p', JSON.stringify(Array(500).fill({}))));
  expect(guard.isFull).toBe(true);
  state.apply({ type: 'entry-delete', kind: 'acl-policy', name: 'p' });
  expect(guard.isFull).toBe(false);
});

test('is full when the data would not fit into another server', () => {
  const isFullBeside = (...others) => new MemoryGuard(harness().machine.view, () => others).isFull;
  expect([isFullBeside(), isFullBeside({ heapBytes: 1 << 20, totalBytes: 1 << 30 })]).toEqual([false, true]);
});

test('limits the decoded size of the writes in progress', () => {
  const guard = new MemoryGuard(harness().machine.view, () => []);
  const command = policy('p', 'x'.repeat(1 << 20));
  const bytes = encodeCommand(command);
  const next = () => Object.assign(new Write(bytes, {}, 'process'), { command });
  const entered = [];
  for (let write = next(); entered.length < 10_000 && guard.enter(write); write = next()) entered.push(write);
  expect(entered.length).toBeLessThan(10_000);
  guard.leave(entered[0]);
  expect(guard.enter(next())).toBe(true);
});
