import { seededRandom } from '@tribune/platform';
import { RecordingLogger, SimClock } from '@tribune/testkit';
import { IntervalRunner } from './interval-runner';
import { placesFor } from './places';
import { createSchedule } from './schedule';

const UP = { status: 'passing', output: 'up' };
const DOWN = { status: 'critical', output: 'down' };
const HOUR_MS = 3_600_000;

/** An agent with a test clock. A check's `answer` is its probe; by default it never settles. */
function anAgent(openFilesMax = Infinity) {
  const [clock, logger] = [new SimClock(), new RecordingLogger()];
  const schedule = { ...createSchedule(clock, seededRandom(1), logger), places: placesFor(openFilesMax) };
  const open = { now: 0, most: 0 };
  function add({ intervalMs = 10_000, timeoutMs = 10_000, answer = () => new Promise(() => undefined) } = {}) {
    const check = { startedAt: [], reported: [], signals: [], answer };
    const run = async (signal) => {
      check.startedAt.push(clock.monotonicMs());
      check.signals.push(signal);
      open.most = Math.max(open.most, ++open.now);
      let isOpen = true;
      const close = () => void (isOpen && (open.now--, (isOpen = false)));
      signal.addEventListener('abort', close);
      return Promise.resolve(check.answer()).finally(close);
    };
    const report = (seen) => (check.reported.push(seen), !check.reported.includes(UP));
    const runner = new IntervalRunner({ checkId: 'c', intervalMs, timeoutMs, probe: { run }, report }, schedule);
    runner.start();
    return Object.assign(check, { runner });
  }
  const many = (length, options) => Array.from({ length }, () => add(options));
  return { clock, logger, schedule, open, add, many };
}

const gapsOf = ({ startedAt }) => startedAt.slice(1).map((ms, at) => ms - startedAt[at]);

/** Returns how many of the times share the fullest slot of this length. */
const mostWithin = (slotMs, times) =>
  Math.max(...Object.values(Object.groupBy(times, (ms) => Math.floor(ms / slotMs))).map(({ length }) => length));

test('thousands of hourly checks begin within five seconds, and then spread over the hour', async () => {
  const { clock, many } = anAgent();
  const checks = many(2_000, { intervalMs: HOUR_MS, answer: () => UP });
  await clock.elapse(5_000);
  expect(checks.every(({ startedAt }) => startedAt.length > 0)).toBe(true);
  expect(
    mostWithin(
      100,
      checks.map(({ startedAt }) => startedAt[0]),
    ),
  ).toBeLessThan(150);
  await clock.elapse(HOUR_MS);
  expect(
    mostWithin(
      1_000,
      checks.map(({ startedAt }) => startedAt[1]),
    ),
  ).toBeLessThan(150);
});

test('the next run begins one interval after the end of the last one, which is at least a second', async () => {
  const { clock, add } = anAgent();
  const check = add({
    intervalMs: 1,
    answer: () => new Promise((resolve) => clock.setTimer(3_000, () => resolve(UP))),
  });
  await clock.elapse(13_000);
  expect(gapsOf(check).slice(1)).toEqual([4_000, 4_000]);
});

test('the runs of a few hundred checks share one wake-up a second, and are never late for it', async () => {
  const { clock, many } = anAgent();
  const checks = many(300, { answer: () => UP });
  await clock.elapse(60_000);
  expect(checks.flatMap(({ startedAt }) => startedAt.slice(1)).filter((ms) => ms % 1_000 !== 0)).toEqual([]);
  expect(Math.max(...checks.flatMap(gapsOf))).toBe(10_000);
});

test('a check is retried sooner until its first success', async () => {
  const { clock, add } = anAgent();
  const check = add({ intervalMs: HOUR_MS, answer: () => (clock.monotonicMs() < 120_000 ? DOWN : UP) });
  await clock.elapse(150_000);
  expect(check.reported.at(-1)).toBe(UP);
  expect(check.reported.length).toBeLessThan(20);
  await clock.elapse(HOUR_MS);
  expect(gapsOf(check).at(-1)).toBe(HOUR_MS);
});

test('a probe that never settles is cut off, fails, is overdue, and runs again', async () => {
  const { clock, add, schedule, logger } = anAgent();
  const check = add({ intervalMs: 1_000, timeoutMs: 3_000 });
  await clock.elapse(12_000);
  expect(check.reported[0]).toEqual({ status: 'critical', output: 'the check gave no result within its timeout' });
  expect([check.signals[0].aborted, schedule.overdue.count]).toEqual([true, 1]);
  expect(logger.messages('warn')).toEqual(['Checks are overdue']);
  check.answer = () => UP;
  await clock.elapse(7_000);
  expect([check.reported.at(-1), schedule.overdue.count]).toEqual([UP, 0]);
});

test('a probe that throws fails', async () => {
  const { clock, add } = anAgent();
  const check = add({ answer: () => Promise.reject(new Error('down')) });
  await clock.elapse(2_000);
  expect(check.reported).toEqual([DOWN]);
});

test('a stopped check reports nothing', async () => {
  const { clock, add } = anAgent();
  const check = add({ answer: () => new Promise((resolve) => clock.setTimer(5_000, () => resolve(UP))) });
  await clock.elapse(2_000);
  check.runner.stop();
  await clock.elapse(60_000);
  expect([check.reported, check.signals[0].aborted, clock.pending]).toEqual([[], true, 0]);
});

test.each([
  [65_536, 1_000],
  // The silent checks each hold a quick place for half a second before they are known to be slow.
  [1_024, 1_600],
])('with %d open files, 2,000 targets that go silent do not hold up the others', async (openFilesMax, gapMs) => {
  const { clock, add, many, open, schedule } = anAgent(openFilesMax);
  const silent = many(2_000, { answer: () => UP });
  const healthy = add({ intervalMs: 1_000, answer: () => UP });
  await clock.elapse(15_000);
  for (const check of silent)
    check.answer = () => new Promise((resolve) => clock.setTimer(10_000, () => resolve(DOWN)));
  await clock.elapse(60_000);
  expect(Math.max(...gapsOf(healthy).slice(1))).toBeLessThanOrEqual(gapMs);
  expect(silent.every(({ reported }) => reported.at(-1) === DOWN)).toBe(true);
  expect(open.most).toBeLessThanOrEqual((5 / 8) * openFilesMax);
  expect(schedule.overdue.count > 0).toBe(openFilesMax === 1_024);
});

test('without descriptors, failures count only after a minute, and the check is overdue meanwhile', async () => {
  const { clock, add, schedule } = anAgent();
  schedule.lacksDescriptors = () => true;
  const check = add({ answer: () => DOWN });
  await clock.elapse(60_000);
  expect([check.reported, schedule.overdue.count]).toEqual([[], 1]);
  await clock.elapse(3_000);
  expect(check.reported).toEqual([DOWN]);
  schedule.lacksDescriptors = () => false;
  await clock.elapse(10_000);
  expect(schedule.overdue.count).toBe(0);
});
