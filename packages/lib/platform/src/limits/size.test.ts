import { BoundedMap } from './bounded-map';
import { declareSize, Size } from './size';

test('a size has its default, and is reached before it is exceeded', () => {
  const declaration = { name: 'platform.example', default: 2, min: 1 };
  const size = declareSize(declaration);
  expect([1, 2, 3].map((amount) => size.isReachedBy(amount))).toEqual([false, true, true]);
  expect([1, 2, 3].map((amount) => size.isExceededBy(amount))).toEqual([false, false, true]);
  expect([1, 2, 3].map((amount) => size.limit(amount))).toEqual([1, 2, 2]);
});

test('batches have all items in order, and none is empty', () => {
  expect(new Size(2).batches([])).toEqual([]);
  expect(new Size(2).batches([1, 2, 3])).toEqual([[1, 2], [3]]);
});

test('a size bounds a map', () => {
  const map = new BoundedMap<number, true>({ sizeMax: new Size(2) });
  for (const key of [1, 2, 3, 3]) map.set(key, true);
  expect([...map.keys()]).toEqual([2, 3]);
});
