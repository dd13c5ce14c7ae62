import * as fc from 'fast-check';
import BTree from 'sorted-btree';
import { cutRange } from './cut-range';
import { compareKeys } from './order';

const keyOf = (number: number): string => String(number).padStart(4, '0');
const key = fc.nat(1_200).map(keyOf);

test('leaves a valid tree without the range, which can be written, and leaves its clones alone', async () => {
  const step = fc.record({ from: key, to: key, added: fc.array(key), isCloned: fc.boolean() });
  await fc.assert(
    fc.property(fc.nat(1_000), fc.constantFrom(4, 32), fc.array(step, { maxLength: 5 }), (count, nodeSize, steps) => {
      let keys = Array.from({ length: count }, (_, i) => keyOf(i + 100));
      const tree = new BTree(
        keys.map((one) => [one, one]),
        compareKeys,
        nodeSize,
      );
      const clones = [];
      for (const { from, to, added, isCloned } of steps) {
        if (isCloned) clones.push({ clone: tree.clone(), keys });
        cutRange(tree, from, to);
        tree.checkValid(true);
        for (const one of added) tree.set(one, one);
        keys = [...new Set([...keys.filter((one) => one < from || one >= to), ...added])].sort();
        expect([tree.size, tree.valuesArray()]).toEqual([keys.length, keys]);
      }
      for (const one of clones) expect(one.clone.valuesArray()).toEqual(one.keys);
    }),
    { numRuns: 300 },
  );
});

test('compares only the keys near the ends of the range', () => {
  let comparisons = 0;
  const rows = Array.from({ length: 9_000 }, (_, i) => [keyOf(i), i]);
  const tree = new BTree(rows, (a, b) => (comparisons++, compareKeys(a, b)));
  comparisons = 0;
  cutRange(tree, keyOf(10), keyOf(8_990));
  expect([tree.size, comparisons < 100]).toEqual([20, true]);
});
