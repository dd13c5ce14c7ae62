import { Dice, range } from './dice';
import { drawMix } from './mix';
import { namesOf } from './population';

const summaryOf = (seed: number) => JSON.stringify(drawMix(seed));

test('a seed always gives the same mix, and another seed another', () => {
  expect(summaryOf(1)).toBe(summaryOf(1));
  expect(new Set(range(20).map(summaryOf)).size).toBe(20);
});

test('the mixes use many routes, and only objects that exist', () => {
  const reads = range(200).flatMap((seed) => drawMix(seed).kinds.map(({ name }) => name.split('?')[0]));
  const known = [...Object.keys(namesOf(drawMix(1), 0, new Dice(1))), 'session'];
  expect(new Set(reads).size).toBeGreaterThan(35);
  expect(known).toEqual(expect.arrayContaining([...new Set(reads.join().match(/(?<=\{)\w+/g))]));
});
