/** What a check keeps when it is registered again, edited, reloaded or restarted. */
import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CheckRunners } from './checks/check-runners';
import { FormerTenants } from './local/former-tenants';
import { check, RunnerFixture } from './testing/runner-fixture';

let dataDir, agent, definition, isInFile, target;
/** The test's own time, which goes on across restarts. */
const nowMs = () => agent.clock.monotonicMs();

beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'agent-'));
  target = { status: 'passing', output: 'up', runsAt: [] };
  const run = async () => (target.runsAt.push(nowMs()), { status: target.status, output: target.output });
  const { startProbe } = CheckRunners.prototype;
  jest.spyOn(CheckRunners.prototype, 'startProbe').mockImplementation(function (given, _probe, ...rest) {
    startProbe.call(this, given, { run }, ...rest);
  });
});
afterEach(async () => {
  await agent.stop();
  jest.restoreAllMocks();
  await rm(dataDir, { recursive: true });
});

async function start(atMs = 0) {
  agent = new RunnerFixture({ dataDir, checks: isInFile ? [definition] : [] });
  await agent.clock.elapse(atMs);
  await agent.start();
}

async function begin(place, fields) {
  [isInFile, definition] = [place === 'file', check({ name: 'c', ...fields })];
  await start();
  if (!isInFile) await agent.runner.registerCheck(definition);
}

async function restart(awayMs = 0) {
  await agent.stop();
  await start(nowMs() + awayMs);
}

const edit = (fields) => (definition = { ...definition, ...fields });
const register = (fields) => agent.runner.registerCheck(edit(fields));
const reload = (fields) => agent.runner.reload([], [edit(fields)], {});
const until = (ms) => agent.clock.elapse(ms - nowMs());
const statusAt = (ms) => until(ms).then(() => agent.catalogChecks()[0].split(' ')[1]);

const REPETITIONS = [
  ['a registration', 'api', () => register({})],
  ['a registration with a status', 'api', () => register({ status: 'warning' })],
  ['a registration with new notes', 'api', () => register({ notes: `at ${nowMs()}` })],
  ['a reload', 'file', () => reload({})],
  ['a reload with new notes', 'file', () => reload({ notes: `at ${nowMs()}` })],
  ['a restart with a file', 'file', () => restart()],
  ['a restart with a registration', 'api', () => restart()],
];
const PROBE = { tcp: 'web:80', intervalNs: 60e9, successBeforePassing: 2, failuresBeforeCritical: 3 };

test.each(REPETITIONS)('%s keeps the status, the counters and the schedule', async (_, place, repeat) => {
  await begin(place, PROBE);
  const statuses = [];
  for (let minute = 0; minute < 6; minute++) {
    statuses.push(await statusAt(minute * 60_000 + 30_000));
    target.status = minute < 3 ? 'critical' : 'passing';
    await repeat();
  }
  expect(statuses).toEqual(['passing', 'passing', 'passing', 'critical', 'critical', 'passing']);
  const [, ...regular] = target.runsAt;
  expect(regular.map((ms) => ms - regular[0])).toEqual([0, 1, 2, 3, 4, 5].map((minute) => minute * 60_000));
});

test.each([
  ['a registration', 'api', register],
  ['a reload', 'file', reload],
  ['a restart', 'file', (fields) => (edit(fields), restart())],
])('after %s with a new target, a check runs soon, and keeps its status and counters', async (_, place, change) => {
  await begin(place, { ...PROBE, intervalNs: 3_600e9, failuresBeforeCritical: 2 });
  await until(30_000);
  target.status = 'critical';
  await change({ tcp: 'web:81' });
  expect([await statusAt(35_000), target.runsAt.length]).toEqual(['passing', 3]);
  await change({ tcp: 'web:82' });
  expect(await statusAt(40_000)).toBe('critical');
});

test('a check that is changed all the time still runs', async () => {
  await begin('api', PROBE);
  for (let port = 1; port <= 10; port++) await register({ tcp: `web:${port}` }).then(() => agent.clock.elapse(500));
  expect(target.runsAt.length).toBeGreaterThan(1);
});

test('a result from long ago does not count after a restart', async () => {
  await begin('file', PROBE);
  await until(30_000);
  await restart(6 * 60_000);
  expect(await agent.localChecks()).toEqual(['c critical']);
});

describe.each(['heartbeat', 'initial status'])('a TTL that began with its %s', (cause) => {
  async function beginTtl(place) {
    await begin(place, { ttlNs: 20e9, status: cause === 'heartbeat' ? '' : 'passing' });
    if (cause === 'heartbeat') await agent.runner.updateTtl('c', 'passing', '');
  }

  test.each([
    ['a registration', 'api', () => register({}), 30_000],
    ['a registration with a shorter TTL', 'api', () => register({ ttlNs: 4e9 + (nowMs() < 6_000 ? 2e9 : 0) }), 14_000],
    ['a reload', 'file', () => reload({}), 20_000],
    ['a reload with a longer TTL', 'file', () => reload({ ttlNs: 25e9 }), 25_000],
    ['a restart of 2 s with a file', 'file', () => restart(2_000), 24_000],
    ['a restart of 2 s with a registration', 'api', () => restart(2_000), 24_000],
  ])('ends in time after %s, at 5 s and at 10 s', async (_, place, repeat, endMs) => {
    await beginTtl(place);
    for (const ms of [5_000, 10_000]) await until(ms).then(repeat);
    expect([await statusAt(endMs - 1), await statusAt(endMs)]).toEqual(['passing', 'critical']);
  });

  test.each(['file', 'api'])(
    'waits while a restarted agent restores other checks, if it is in the %s',
    async (place) => {
      await beginTtl(place);
      await until(15_000);
      const { start: startTenants } = FormerTenants.prototype;
      jest.spyOn(FormerTenants.prototype, 'start').mockImplementationOnce(function () {
        return agent.clock.elapse(10_000).then(() => startTenants.call(this));
      });
      await restart();
      await restart();
      expect([await statusAt(29_999), await statusAt(30_000)]).toEqual(['passing', 'critical']);
    },
  );

  test('gains at most three seconds in a crash', async () => {
    await beginTtl('api');
    for (let atMs = 1_000; atMs <= 15_000; atMs += 1_000)
      await until(atMs).then(() => agent.runner.store.results.settled());
    const crashed = `${dataDir}-crashed`;
    await cp(dataDir, crashed, { recursive: true });
    await agent.stop();
    await rm(dataDir, { recursive: true });
    dataDir = crashed;
    await start(17_000);
    expect([await statusAt(21_999), await statusAt(25_000)]).toEqual(['passing', 'critical']);
  });

  test('stays expired after a reload has shortened it, and the agent restarts', async () => {
    await beginTtl('file');
    await until(10_000);
    await reload({ ttlNs: 5e9 });
    await restart();
    expect(await agent.localChecks()).toEqual(['c critical TTL expired']);
  });

  test.each(REPETITIONS)('stays expired after %s', async (_, place, repeat) => {
    await beginTtl(place);
    await until(21_000);
    await repeat();
    expect(await agent.localChecks()).toEqual(['c critical TTL expired']);
  });
});

describe('the reason for a failure', () => {
  const warnings = () =>
    agent.logger.records.flatMap(({ level, message, fields }) =>
      level === 'warn' ? `${message}: ${fields.reason}` : [],
    );
  beforeEach(async () => {
    Object.assign(target, { status: 'critical', output: 'refused' });
    await begin('file', { tcp: 'web:80', intervalNs: 1e9 });
  });

  test('is in the log from the first run on, without the body of a response', async () => {
    await until(70_000);
    target.output = 'HTTP GET /: 503 Output: private';
    await until(80_000);
    target.status = 'passing';
    await until(82_000);
    target.status = 'critical';
    await until(90_000);
    expect(warnings()).toEqual([
      'Check failed: refused',
      'Check failed: HTTP GET /: 503',
      'Check is now critical: HTTP GET /: 503',
    ]);
  });

  test('reaches the catalog at once, and once a minute if it changes all the time', async () => {
    await until(10_000);
    target.output = 'loading';
    await until(11_000);
    expect(agent.catalogChecks()).toEqual(['c critical loading']);
    const before = agent.revision;
    for (let second = 12; second < 600; second++) {
      target.output = `${second}`;
      await until(second * 1_000);
      expect(second - (Number(agent.catalogChecks()[0].split(' ')[2]) || 11)).toBeLessThanOrEqual(61);
    }
    expect(agent.revision - before).toBeLessThan(16);
  });
});
