import { SimClock } from '@tribune/testkit';
import { WriteGroups } from './write-groups';

/** A group of two has taken `tookMs`, and a third write has arrived meanwhile. */
function afterGroup({ tookMs = 3, isNear = true } = {}) {
  const clock = new SimClock();
  let entered = 0;
  const groups = new WriteGroups({ clock, enter: () => ++entered, isQuorumNear: () => isNear });
  const add = (count: number, bytes = 1): void => {
    for (let i = 0; i < count; i++) groups.add({ command: Buffer.alloc(bytes) });
    groups.close();
  };
  add(1);
  groups.applied(1);
  add(2);
  add(1);
  clock.advance(tookMs);
  groups.applied(3);
  return { groups, clock, add, waiting: () => groups.count, entered: () => entered };
}

it('holds a write until those that were answered are back', () => {
  const { add, waiting, entered } = afterGroup();
  add(1);
  expect([waiting(), entered()]).toEqual([2, 3]);
  add(1);
  expect([waiting(), entered()]).toEqual([0, 6]);
});

it.each([
  [3, 3],
  [20, 5],
])('waits after a group of %i ms for %i ms at most', (tookMs, waitMs) => {
  const { clock, waiting } = afterGroup({ tookMs });
  clock.advance(waitMs - 1);
  expect(waiting()).toBe(1);
  clock.advance(1);
  expect(waiting()).toBe(0);
});

it.each([
  ['a group that took less than a timer can measure', { tookMs: 0.5 }],
  ['a slow group', { tookMs: 25 }],
  ['a group of far servers', { isNear: false }],
])('does not wait after %s', (_, given) => expect(afterGroup(given).waiting()).toBe(0));

it('does not hold a large write, nor those before it', () => {
  const { add, waiting } = afterGroup();
  add(1, 4096);
  expect(waiting()).toBe(0);
});

it('holds fewer than 16 writes while a group is not committed', () => {
  const { add, waiting } = afterGroup();
  add(2);
  const counts = Array.from({ length: 40 }, () => (add(1), waiting()));
  expect(Math.max(...counts)).toBe(12);
  expect(counts.at(-1)).toBe(0);
});

it('holds nothing after a group of many writes', () => {
  const { groups, clock, add, waiting, entered } = afterGroup();
  add(16);
  clock.advance(3);
  groups.applied(entered());
  add(1);
  expect(waiting()).toBe(0);
});

it('holds nothing after the leadership has ended', () => {
  const { groups, add, waiting } = afterGroup();
  add(2);
  add(1);
  expect(waiting()).toBe(1);
  groups.end();
  add(1);
  add(1);
  expect(waiting()).toBe(0);
});
