import { Stopwatch } from './stopwatch';

afterEach(() => jest.restoreAllMocks());

test.each([
  ['on a busy machine', { elapsedMs: 100, cpuMs: 7, measuredMs: 7 }],
  ['while other threads compute', { elapsedMs: 100, cpuMs: 180, measuredMs: 100 }],
])('computing time %s', (_, { elapsedMs, cpuMs, measuredMs }) => {
  const now = jest.spyOn(performance, 'now').mockReturnValue(1_000);
  const cpu = jest.spyOn(process, 'cpuUsage').mockReturnValue({ user: 5_000, system: 5_000 });
  const stopwatch = new Stopwatch();
  now.mockReturnValue(1_000 + elapsedMs);
  cpu.mockReturnValue({ user: 5_000 + cpuMs * 1_000, system: 5_000 });
  expect(stopwatch.lap()).toBe(measuredMs);
  expect(stopwatch.lap()).toBe(0);
});
