import { minuteOfChange, minutesOfCalm, minutesSinceChange, pulseBars, pulseMinutes, worseRuns } from './pulse-bars';

test('runs of minutes become an hour', () => {
  const minutes = pulseMinutes('p41c2p');
  expect(minutes).toHaveLength(60);
  expect(minutes.slice(39, 43)).toEqual(['passing', 'critical', 'critical', 'passing']);
  expect(pulseMinutes('-60w').slice(-2)).toEqual(['passing', 'warning']);
});

test('a bar shows the worse of its two minutes', () => {
  const bars = pulseBars('p41cp');
  expect(bars).toHaveLength(30);
  expect(bars.filter((state) => state === 'critical')).toHaveLength(1);
  expect(bars[20]).toBe('critical');
  expect(pulseBars().every((state) => state === 'passing')).toBe(true);
});

test('how long it is as it is now', () => {
  expect(minutesSinceChange('p38c')).toBe(22);
  expect(minutesSinceChange('-60p')).toBe(0);
  expect(minutesSinceChange('c')).toBeUndefined();
  expect(minutesSinceChange(undefined)).toBeUndefined();
});

test('how long nothing has been in trouble', () => {
  expect(minutesOfCalm(['p20w10p', 'p40c5p', 'm'])).toBe(16);
  expect(minutesOfCalm(['p3m'])).toBeUndefined();
  expect(minutesOfCalm([])).toBeUndefined();
});

test.each([
  ['p41c2p', 43],
  ['pc', 1],
  ['c', undefined],
])('%s has changed last in minute %j', (runs, minute) => expect(minuteOfChange(runs)).toBe(minute));

test('two histories combine into the worse state of each minute', () => {
  expect(worseRuns('p10w5p', 'p12c1p40c')).toBe('p10w2c1w2p38c');
  expect(worseRuns(undefined, '-58c')).toBe('p58c');
  expect(worseRuns(undefined, '-58p')).toBe('p');
});
