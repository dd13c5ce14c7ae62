import { distanceBetween, levelsOf, sharesOf } from './locality';

const at = (region, zone = '') => ({ region, zone });

test.each([
  ['the same zone', at('eu', 'a'), at('eu', 'a'), 0],
  ['the same region', at('eu', 'a'), at('eu', 'b'), 1],
  ['a place in the region without a zone', at('eu', 'a'), at('eu'), 1],
  ['a zone of this name elsewhere', at('eu', 'a'), at('us', 'a'), 2],
  ['an unknown place', at('eu', 'a'), null, 2],
  ['any zone, for who names none', at('eu'), at('eu', 'b'), 0],
  ['anything, for who is nowhere', null, at('us', 'a'), 0],
])('%s', (_, own, other, distance) => expect(distanceBetween(own, other)).toBe(distance));

/** Levels of instances; true stands for a healthy one. */
const shares = (...levels) =>
  sharesOf(
    levels.map((members, distance) => ({ distance, members })),
    (isHealthy) => isHealthy,
  );
const instances = (healthy, all) => Array.from({ length: all }, (_, place) => place < healthy);

test.each([
  ['all are well', [10, 10], [5, 5], [1, 0]],
  ['few enough have failed', [5, 7], [5, 5], [1, 0]],
  ['half of the first have failed', [5, 10], [5, 5], [0.7, 0.3]],
  ['one of ten is left', [1, 10], [5, 5], [0.14, 0.86]],
  ['the whole first level has failed', [0, 10], [5, 5], [0, 1]],
  ['both have failed for the most part', [1, 10], [1, 10], [0.5, 0.5]],
  ['nobody is left', [0, 3], [0, 3], [0, 0]],
])('requests move over by degrees: %s', (_, first, second, wanted) => {
  const found = shares(instances(...first), instances(...second));
  expect(found).toHaveLength(2);
  found.forEach((share, place) => expect(share).toBeCloseTo(wanted[place]));
});

test('levels begin with the nearest one and keep the order of their members', () =>
  expect(levelsOf([2, 0, 12, 10], (number) => number % 10)).toEqual([
    { distance: 0, members: [0, 10] },
    { distance: 2, members: [2, 12] },
  ]));
