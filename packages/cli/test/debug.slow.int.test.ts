import { existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { HttpClient } from '@tribune/agent-client/http-client';
import { readSettings } from '@tribune/agent-client/settings';
import { eventually } from '@tribune/testkit';
import { list } from 'tar';
import { systemClock } from '@tribune/platform';
import { Capture } from '../src/commands/debug/capture';
import { recordFor } from '../src/commands/debug/record';
import { FakeTerminal } from './fake-terminal';
import { CliAgent } from './cli-agent';

// The command probes the default ports, where a development agent can listen.
jest.mock('../src/network/open-ports', () => ({
  ...jest.requireActual('../src/network/open-ports'),
  isOpen: async () => false,
}));

let agent: CliAgent;
beforeAll(async () => void (agent = await CliAgent.start()));
afterAll(() => agent.stop());

const STATIC = ['-capture=host', '-capture=agent', '-capture=members'];

test('an archive has the files of Consul', async () => {
  const output = agent.path('first');
  const { code, stdout } = await agent.run('debug', ...STATIC, `-output=${output}`);
  expect(code).toBe(0);
  expect(stdout.split('\n').at(-2)).toBe(`    Saved debug archive: ${output}.tar.gz`);
  const names: string[] = [];
  await list({ file: `${output}.tar.gz`, onEntry: ({ path }) => void names.push(path) });
  expect(names.sort()).toEqual(
    ['', 'agent.json', 'host.json', 'index.json', 'listpeers.json', 'members.json', 'ports.json'].map(
      (name) => `first/${name}`,
    ),
  );
  expect(existsSync(output)).toBe(false);
  if (process.platform !== 'win32') expect(statSync(`${output}.tar.gz`).mode & 0o777).toBe(0o600);
});

test('-archive=false leaves the files', async () => {
  const output = agent.path('second');
  expect((await agent.run('debug', '-capture=agent', '-archive=false', `-output=${output}`)).code).toBe(0);
  const read = (name: string): unknown => JSON.parse(readFileSync(join(output, name), 'utf8'));
  expect(read('agent.json')).toMatchObject({ Config: { NodeName: 'here' } });
  expect(read('index.json')).toMatchObject({ Version: 1, Interval: '30s', Duration: '5m2s', Targets: ['agent'] });
  const again = await agent.run('debug', `-output=${output}`);
  expect([again.code, again.stderr]).toEqual([
    1,
    `==> Capture validation failed: output directory already exists: ${output}\n`,
  ]);
});

/** Records for this long, and returns the names of the files. */
async function record(
  name: string,
  targets: readonly string[],
  durationMs: number,
): Promise<{ folder: string; names: readonly string[] }> {
  const folder = agent.path(name);
  mkdirSync(folder);
  const client = new HttpClient(readSettings({ 'http-addr': agent.address }, {}));
  const terminal = new FakeTerminal();
  await recordFor(new Capture(client, folder), { targets, durationMs, intervalMs: 1_000 }, terminal);
  expect(terminal.stderr).toBe('');
  return { folder, names: readdirSync(folder) };
}

test('logs and metrics are recorded until the time is over', async () => {
  // The time is over when the test says so.
  const durationMs = 3_600_001;
  const timers = jest.spyOn(systemClock, 'setTimer');
  const recorded = record('logs', ['metrics', 'logs'], durationMs);
  const [, endRecording] = timers.mock.calls.find(([delayMs]) => delayMs === durationMs)!;
  timers.mockRestore();
  const [logs, metrics] = [agent.path('logs/consul.log'), agent.path('logs/metrics.json')];
  await eventually(() => existsSync(logs) && existsSync(metrics));
  await agent.put('/v1/kv/a', 'b');
  await eventually(() => readFileSync(logs, 'utf8').includes('/v1/kv/a'));
  endRecording();
  const { folder, names } = await recorded;
  expect(names).toEqual(expect.arrayContaining(['consul.log', 'metrics.json']));
  expect(readFileSync(join(folder, 'consul.log'), 'utf8')).toContain('/v1/kv/a');
});

// Apart from the logs: while the profiler of a large process starts, nothing else is answered.
test('profiles are recorded at each interval', async () => {
  const { folder, names } = await record('profiles', ['pprof'], 1_000);
  expect(names).toEqual(expect.arrayContaining(['profile.prof', 'trace.out']));
  const moments = names.filter((name) => /^\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ$/.test(name));
  expect(readdirSync(join(folder, moments[0]!)).sort()).toEqual(['goroutine.prof', 'heap.prof']);
});
