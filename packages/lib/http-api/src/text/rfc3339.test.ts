import { formatTime, parseTime } from './rfc3339';

test.each([
  ['2026-12-23T15:35:10.12Z', Date.UTC(2026, 11, 23, 15, 35, 10, 120)],
  ['2026-12-23T15:35:10Z', Date.UTC(2026, 11, 23, 15, 35, 10)],
  ['2000-10-10T10:00:00Z', Date.UTC(2000, 9, 10, 10)],
])('%s is written and read', (text, wallMs) => {
  expect(formatTime(wallMs)).toBe(text);
  expect(parseTime(text)).toBe(wallMs);
});

test('a time with an offset and nanoseconds is read to the millisecond', () => {
  expect(parseTime('2026-12-23T17:35:10.123456789+02:00')).toBe(Date.UTC(2026, 11, 23, 15, 35, 10, 123));
});

test.each(['', 'tomorrow', '2026-12-23', '2026-12-23T15:35:10', '2026-13-01T00:00:00Z'])('%j is no time', (text) => {
  expect(parseTime(text)).toBeUndefined();
});
