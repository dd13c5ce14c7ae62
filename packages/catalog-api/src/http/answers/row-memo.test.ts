import { RowMemo } from './row-memo';

test.each([
  [10, 1],
  [100_000, 2],
])('a row of %i characters that is read twice is encoded %i times', (length, times) => {
  const toJson = jest.fn((row) => row);
  const memo = new RowMemo(toJson, (row) => [row]);
  const row = { text: 'x'.repeat(length) };
  expect(memo.encode(row, false, false)).toBe(memo.encode(row, false, false));
  expect(toJson).toHaveBeenCalledTimes(times);
});
