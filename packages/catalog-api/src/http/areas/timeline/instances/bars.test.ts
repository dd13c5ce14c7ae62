import { Bars } from './bars';

const critical = (bars: Bars, count: number, endMs: number): readonly number[] =>
  bars.last(count, endMs).map((bar) => bar.critical);

test('each bar has the most of its time, and keeps its place when time goes on', () => {
  const bars = new Bars(10);
  bars.mark(95, 100, { critical: 1, warning: 0 });
  bars.mark(105, 131, { critical: 2, warning: 1 });
  bars.mark(118, 118, { critical: 5, warning: 0 });
  expect(critical(bars, 6, 135)).toEqual([0, 1, 2, 5, 2, 2]);
  expect(bars.last(1, 119)).toEqual([{ critical: 5, warning: 1 }]);
  expect(bars.startMs(6, 135)).toBe(80);
});

test('what is older is forgotten', () => {
  const bars = new Bars(10);
  bars.mark(0, 100, { critical: 1, warning: 0 });
  expect(critical(bars, 2, 99)).toEqual([1, 1]);
  expect(critical(bars, 4, 99)).toEqual([0, 0, 1, 1]);
});
