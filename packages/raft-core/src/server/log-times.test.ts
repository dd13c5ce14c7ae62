import { LogTimes } from './log-times';

test('the time of the oldest entry follows the compaction of the log', () => {
  const times = new LogTimes();
  expect(times.timeMsOf(1)).toBeUndefined();
  for (let index = 10; index <= 100_000; index++) times.record(index, index * 1000);
  expect(times.timeMsOf(1)).toBe(10_000);
  expect(times.timeMsOf(90_000)).toBeLessThanOrEqual(90_000_000);
  expect(times.timeMsOf(90_000)).toBeGreaterThan(89_000_000);
});
