import { limitFrom, typedLimit } from './quota';

test.each([
  ['Keys', 0, ''],
  ['Keys', 2048, '2048'],
  ['Bytes', 1500, '1500'],
  ['Bytes', 64 * 1024 ** 2, '64 MB'],
])('the limit %s = %d survives its field, where it is %j', (limit, amount, typed) => {
  expect([typedLimit(limit, amount), limitFrom(limit, typed)]).toEqual([typed, amount]);
});

test.each([
  ['Keys', '1 KB', 'Keys: write a whole number.'],
  ['Sessions', '-1', 'Sessions: write a whole number.'],
  ['Bytes', '1.5 GB', 'Total size: write a size such as 64 MB.'],
])('%s = %s is refused', (limit, typed, message) => {
  expect(() => limitFrom(limit, typed)).toThrow(message);
});
