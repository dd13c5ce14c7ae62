import { seededRandom } from '@tribune/platform';
import { timeOf, withTime, type ChangeTimes } from './change-times';
import { keyRule } from '../../testing/replication-rule';
import { isLoop, originsOf, type CopiedKeys } from './loops';
import { winnerOf, type Side } from './merge';
import type { ReplicationRule } from './rule';

const rule = (given: Partial<ReplicationRule> = {}): ReplicationRule =>
  keyRule({ prefix: 'app/', bothWays: true, ...given });

test.each<[string, string, string | undefined, Side | undefined]>([
  ['x', 'x', undefined, undefined],
  ['x', '', undefined, 'source'],
  ['', 'x', undefined, 'destination'],
  ['x', 'y', 'y', 'source'],
  ['x', 'y', 'x', 'destination'],
  // Deleted on one side.
  ['', 'y', 'y', 'source'],
  ['x', '', 'x', 'destination'],
  // Deleted there and changed here, or changed on both sides.
  ['', 'y', 'x', 'destination'],
  ['y', 'z', 'x', 'destination'],
])('source %j, destination %j, both before %j: %s wins', (source, destination, last, winner) => {
  expect(winnerOf({ source, destination, last }, rule(), () => 'destination')).toBe(winner);
});

test('one way, the source always wins; a rule for conflicts counts only for conflicts', () => {
  const never = (): Side => {
    throw new Error('not needed');
  };
  const state = { source: '', destination: 'x', last: undefined };
  expect(winnerOf(state, rule({ bothWays: false }), never)).toBe('source');
  const conflict = { source: 'a', destination: 'b', last: 'c' };
  expect(winnerOf(conflict, rule({ conflict: 'destination' }), never)).toBe('destination');
  expect(winnerOf({ ...conflict, last: 'b' }, rule({ conflict: 'destination' }), never)).toBe('source');
});

/** Values are numbers that grow with time, so the newest is known; '' is a deletion. */
test.each(Array.from({ length: 30 }, (_, seed) => seed))(
  'random changes %d on both sides: nothing newer is lost',
  (seed) => {
    const random = seededRandom(seed);
    const sides = { source: '', destination: '' };
    const changedAt = { source: 0, destination: 0 };
    let last: string | undefined;
    let newest = '';
    const newer = (): Side => (changedAt.source > changedAt.destination ? 'source' : 'destination');
    const sync = (): void => {
      const winner = winnerOf({ ...sides, last }, rule(), newer);
      if (winner) sides.source = sides.destination = sides[winner];
      last = sides.source;
    };
    sync();
    for (let time = 1; time < 100; time++) {
      const side = random.next() < 0.5 ? 'source' : 'destination';
      const value = random.next() < 0.3 ? '' : String(time);
      // A change back to what both had counts as none.
      if (sides[side] === value || value === last) continue;
      newest = sides[side] = value;
      changedAt[side] = time;
      if (random.next() < 0.4) {
        sync();
        expect(sides).toEqual({ source: newest, destination: newest });
      }
    }
  },
);

test('times of changes stay few, and are as exact as they are young', () => {
  let times: ChangeTimes = [];
  const days = 30 * 86_400;
  for (let second = 1; second <= days; second += second < days - 1_000 ? 500 : 1)
    times = withTime(times, second, second * 1_000);
  expect(times.length).toBeLessThan(200);
  for (const ageS of [1, 10, 100, 10_000, 1_000_000]) {
    const errorS = timeOf(times, days - ageS) / 1_000 - (days - ageS);
    expect(errorS).toBeGreaterThanOrEqual(0);
    expect(errorS).toBeLessThanOrEqual(ageS / 2 + 500);
  }
  expect(timeOf(times, days + 1)).toBe(Infinity);
});

test('what a backup has brought is as old as it was', () => {
  const times: ChangeTimes = [
    [10, 1_000],
    [20, 2_000],
    // After a restore at index 40.
    [40, 9_000],
  ];
  expect([15, 25, 41].map((index) => timeOf(times, index, 40))).toEqual([2_000, 2_000, Infinity]);
  expect(timeOf(times, 5, 40)).toBe(1_000);
});

test('loops are found, also over further datacenters, but only for the same keys', () => {
  const copied = (prefix: string, ...origins: [string, string][]): CopiedKeys => ({
    prefix,
    origins: origins.map(([datacenter, at]) => ({ datacenter, prefix: at })),
  });
  const loops = (given: Partial<ReplicationRule>, ...there: CopiedKeys[]) =>
    isLoop(originsOf(rule(given), there), 'dc2', rule(given));
  expect(loops({})).toBe(false);
  expect(loops({}, copied('app/', ['dc2', 'app/']))).toBe(true);
  expect(loops({}, copied('', ['dc3', 'x/'], ['dc2', 'app/web/']))).toBe(true);
  expect(loops({}, copied('other/', ['dc2', 'app/']))).toBe(false);
  expect(loops({ destination: 'copy/' }, copied('app/', ['dc2', 'app/']))).toBe(false);
});
