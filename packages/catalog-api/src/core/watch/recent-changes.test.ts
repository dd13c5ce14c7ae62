import type { Command } from '@tribune/state-store';
import { aNode } from '@tribune/state-store/testing';
import { LocalState, SimClock } from '@tribune/testkit';
import { RecentChanges } from './recent-changes';

const set = (key: string, bytes = 1): Command => ({
  type: 'kv',
  operation: { verb: 'set', key, value: Buffer.alloc(bytes), flags: 0n },
});

function scene(limits: Partial<ConstructorParameters<typeof RecentChanges>[1]> = {}) {
  const state = new LocalState(new SimClock());
  const bounds = { revisionsMax: 4, idleRevisionsMax: 2, bytesMax: 1e6, ...limits };
  const recent = new RecentChanges(state.view, bounds);
  const after = (revision: number): number[] => recent.after(revision).map((one) => one.revision);
  return { state, recent, after };
}

test('they are kept in order, more of them while somebody watches', () => {
  const { state, recent, after } = scene();
  for (const key of ['a', 'b', 'c']) state.apply(set(key));
  const first = state.machine.revision - 2;
  expect([recent.reaches(first - 1), recent.reaches(first), after(first)]).toEqual([
    false,
    true,
    [first + 1, first + 2],
  ]);
  recent.isUsed = true;
  for (const key of ['d', 'e']) state.apply(set(key));
  expect([recent.reaches(first), after(first + 2)]).toEqual([true, [first + 3, first + 4]]);
});

test('large values leave less room', () => {
  const { state, recent } = scene({ idleRevisionsMax: 100, bytesMax: 20_000 });
  state.apply(set('a', 15_000));
  const { revision } = state.machine;
  expect(recent.reaches(revision - 1)).toBe(true);
  state.apply(set('b', 15_000));
  expect([recent.reaches(revision - 1), recent.reaches(revision)]).toEqual([false, true]);
});

test.each([100, 600, 1_200, 4_000])('the bound covers the text of rows with %i characters', (length) => {
  const bytesMax = 400_000;
  const { state, recent } = scene({ idleRevisionsMax: 1_000, bytesMax });
  for (let turn = 0; turn < 100; turn++) {
    const meta = { note: `${turn}`.padEnd(length, '€') };
    const nodes = Array.from({ length: 10 }, (_, at) => aNode({ node: `node-${at}`, meta }));
    const operations = nodes.map((node) => ({ kind: 'node', verb: 'set', node, index: 0 }) as const);
    state.apply({ type: 'txn', operations });
  }
  const nodes = recent.after(recent.reachesTo).flatMap(({ deltas }) => deltas.filter(({ table }) => table === 'nodes'));
  expect(nodes.length).toBeGreaterThan(0);
  expect(nodes.length * length * 2).toBeLessThanOrEqual(bytesMax);
});

test.each([
  [3, true],
  [8, false],
])('older changes of %i times the bound outlast the next writes: %s', (factor, isKept) => {
  const limits = { revisionsMax: 1_000, idleRevisionsMax: 1_000 };
  const { state, recent: journal } = scene(limits);
  const from = state.machine.revision;
  for (let i = 0; i < factor * 10; i++) state.apply(set(`old/${i}`, 9_000));
  const recent = new RecentChanges(state.view, { ...limits, bytesMax: 100_000 });
  recent.prepend(from, journal.after(from));
  for (let i = 0; i < 5; i++) state.apply(set(`new/${i}`, 9_000));
  expect(recent.reaches(from)).toBe(isKept);
  for (let i = 5; i < 50; i++) state.apply(set(`new/${i}`, 9_000));
  expect(recent.after(recent.reachesTo).length).toBeLessThanOrEqual(11);
});

test('after thousands of revisions the places are still right', () => {
  const { state, recent, after } = scene({ idleRevisionsMax: 50 });
  for (let i = 0; i < 5_000; i++) state.apply(set(`k${i}`));
  const { revision } = state.machine;
  expect(after(revision - 50)).toEqual(Array.from({ length: 50 }, (_, i) => revision - 49 + i));
  expect(recent.reaches(revision - 51)).toBe(false);
});

test('when the whole state is replaced, nothing before is known', () => {
  const { state, recent, after } = scene();
  state.apply(set('a'));
  const backup = new LocalState(new SimClock());
  backup.apply(set('b'));
  const builder = state.machine.restore(state.machine.revision + 5);
  for (const chunk of backup.machine.snapshot().chunks()) builder.push(chunk);
  builder.finish();
  const { revision } = state.machine;
  expect([recent.reaches(revision - 1), recent.reaches(revision), after(revision)]).toEqual([false, true, []]);
});
