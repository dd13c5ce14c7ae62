import { mergedChanges } from './merged-changes';

const change = (revision: number, after?: number) => ({ revision, after, upserts: [], removals: [] });
const page = (...changes: ReturnType<typeof change>[]) => ({ changes, through: 100 });
const groupsOf = (...args: Parameters<typeof mergedChanges>): (readonly [number, number[], boolean])[] =>
  mergedChanges(...args).map(({ revision, changes, completeFrom }) => [
    revision,
    changes.map((one) => one.change.revision),
    completeFrom === revision,
  ]);

test('changes of several topics come in the order of their revisions, each revision once', () => {
  expect(groupsOf([page(change(1), change(3)), page(change(2), change(3))], 100)).toEqual([
    [1, [1], true],
    [2, [2], true],
    [3, [3, 3], true],
  ]);
});

test('nobody can resume amid the revisions that a change sums up', () => {
  const keys = page(change(1), change(2), change(3), change(4), change(5));
  expect(groupsOf([keys, page(change(4, 1))], 100)).toEqual([
    [1, [1], true],
    [4, [2, 3, 4, 4], true],
    [5, [5], true],
  ]);
});

test('what comes later can cover the last revisions of now', () => {
  const keys = page(change(1), change(2), change(3));
  expect(groupsOf([keys, page(change(5, 2))], 3)).toEqual([
    [1, [1], true],
    [2, [2], true],
    [3, [3], false],
  ]);
});
