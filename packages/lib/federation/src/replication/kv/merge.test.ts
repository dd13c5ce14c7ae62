import { seededRandom } from '@tribune/platform';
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
  // After a conflict that nobody could decide, the next change wins.
  ['z', 'y', 'x/y', 'source'],
  ['', 'y', 'x/y', 'source'],
  ['x', 'z', 'x/y', 'destination'],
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
