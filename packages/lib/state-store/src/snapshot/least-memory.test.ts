import { decodeDeltas, viewDeltas } from '../encoding/delta-codec';
import { harness } from '../testing/harness';
import { LeastMemory } from './least-memory';

function withKeys(...values: string[]) {
  const state = harness();
  for (const [at, value] of values.entries()) state.set(`k${at}`, value.repeat(10_000));
  return state;
}

test.each([
  ['an empty state', [], 30_000],
  ['the same state', ['a', 'b', 'c'], 0],
  ['a state with one other value', ['a', 'x', 'c'], 10_000],
])('a backup needs memory only for what it cannot share with %s', (_, values, bufferBytes) => {
  const present = withKeys(...values);
  const chunks = [...withKeys('a', 'b', 'c').machine.snapshot().chunks()];
  const needs = new LeastMemory();
  for (const chunk of chunks) needs.add(viewDeltas(chunk), present.machine.view.tables);
  expect(needs.bufferBytes).toBe(bufferBytes);
  present.apply({ type: 'restore-begin', id: 'r' });
  chunks.forEach((rows, sequence) => present.apply({ type: 'restore-chunk', id: 'r', sequence, rows }));
  expect(needs.heapBytes + needs.bufferBytes).toBeLessThan(present.machine.staged!.bytes);
});

test('viewed rows equal decoded ones, but only those own their values', () => {
  const [chunk] = withKeys('a').machine.snapshot().chunks();
  const [viewed, decoded] = [viewDeltas, decodeDeltas].map(
    (read) => read(chunk!).find(({ table }) => table === 'kv')!.row,
  );
  expect({ ...viewed, value: Buffer.from(viewed.value) }).toEqual(decoded);
  expect([viewed, decoded].map(({ value }) => value.buffer === chunk!.buffer)).toEqual([true, false]);
});
