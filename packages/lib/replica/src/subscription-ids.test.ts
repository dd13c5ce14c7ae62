import { idAfter } from './subscription-ids';

test.each([0, 2 ** 31])('the IDs above %d begin again in their own half, and skip those in use', (base) => {
  const last = base + 2 ** 31 - 1;
  expect([idAfter(last - 1, new Set()), idAfter(last, new Set([base + 1]))]).toEqual([last, base + 2]);
});
