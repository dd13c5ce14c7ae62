import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { eventually, freePort } from '@tribune/testkit';
import { CliAgent } from './cli-agent';

let agent: CliAgent;
beforeAll(async () => void (agent = await CliAgent.start()));
afterAll(() => agent.stop());

/** The process of a service. */
const serve = (port: number): ChildProcess =>
  spawn(process.execPath, ['-e', `http.createServer((_, answer) => answer.end('fine')).listen(${port}, '127.0.0.1')`]);

const isOnly = (status: string) => async (): Promise<boolean> => {
  const checks = JSON.parse(await agent.get('/v1/health/checks/web')) as readonly { readonly Status: string }[];
  return checks.length > 0 && checks.every(({ Status }) => Status === status);
};

/** A line of a table as `[time, subject, place, change, by, note]`. */
const cells = (line: string): readonly string[] => line.split(/ {2,}/);

test('the history of a service shows when its process ended and was back, and what the check said', async () => {
  const port = await freePort();
  let process = serve(port);
  const check = { Name: 'alive', HTTP: `http://127.0.0.1:${port}/`, Interval: '1s' };
  await agent.put('/v1/agent/service/register', JSON.stringify({ Name: 'web', Port: port, Check: check }));
  await eventually(isOnly('passing'));

  const endedMs = Date.now();
  process.kill('SIGKILL');
  await once(process, 'exit');
  await eventually(isOnly('critical'));
  const backMs = Date.now();
  process = serve(port);
  await eventually(isOnly('passing'));

  const { code, stdout } = await agent.run('health', 'history', 'web');
  process.kill('SIGKILL');
  await once(process, 'exit');
  await agent.put('/v1/agent/service/deregister/web');
  await eventually(async () => !(await agent.get('/v1/catalog/services')).includes('web'));
  expect(code).toBe(0);
  const lines = stdout.split('\n').map(cells);
  const lineOf = (change: string) => lines.filter((line) => line[3] === `alive: ${change}`).at(-1)!;
  const [failed, recovered] = [lineOf('passing → critical'), lineOf('critical → passing')];
  expect(failed.slice(1, 3)).toEqual(['service/web', 'here/web']);
  expect(failed.at(-1)).toMatch(/connection refused/);
  expect(recovered.at(-1)).toMatch(/200 OK/);
  expect(Date.parse(failed[0]!)).toBeGreaterThanOrEqual(endedMs);
  expect(Date.parse(failed[0]!)).toBeLessThanOrEqual(backMs);
  expect(Date.parse(recovered[0]!)).toBeGreaterThanOrEqual(backMs);
});

test('events follow each other as they happen', async () => {
  await agent.run('kv', 'put', 'app/color', 'blue');
  const { terminal, ended } = agent.begin('events', '-follow', '-subject=key/app/', '-limit=1');
  await eventually(() => terminal.stdout.includes('created'));
  await agent.run('kv', 'put', 'app/color', 'red');
  await agent.run('kv', 'put', 'other', 'x');
  await agent.run('kv', 'delete', 'app/color');
  await eventually(() => terminal.stdout.includes('deleted'));
  terminal.pressCtrlC();
  expect(await ended).toBe(0);
  const [head, ...lines] = terminal.stdout.trimEnd().split('\n').map(cells);
  expect(head!.slice(0, 2)).toEqual(['Time', 'Subject']);
  expect(lines.map((line) => line.slice(1, 3).join())).toEqual(
    ['created', 'changed', 'deleted'].map((action) => `key/app/color,${action}`),
  );
});

test('events are found by their author, and show the reason', async () => {
  await agent.run('kv', 'put', '-message=new release', 'why', 'x');
  const found = async (author: string) => (await agent.run('events', `-by=${author}`, '-subject=key/why')).stdout;
  expect(cells((await found('HERE')).trimEnd().split('\n').at(-1)!).slice(1)).toEqual([
    ...['key/why', 'created', 'here', 'new release'],
  ]);
  expect(await found('nobody')).toBe('');
});

test('a period that has more events than the limit says so', async () => {
  for (const value of ['1', '2']) await agent.run('kv', 'put', 'twice', value);
  const remark = async (limit: number) =>
    (await agent.run('events', '-subject=key/twice', '-since=1h', `-limit=${limit}`)).stderr;
  expect([await remark(1), await remark(2)]).toEqual([expect.stringContaining('Raise -limit'), '']);
});

test('a period that begins before the history says so', async () => {
  await agent.run('kv', 'put', 'purged/a', '1');
  await agent.run('kv', 'purge', 'purged/');
  await agent.run('kv', 'put', 'purged/a', '2');
  const remark = async (since: string) => (await agent.run('events', '-subject=key/purged/', `-since=${since}`)).stderr;
  await eventually(async () => (await remark('1h')).includes('no longer has all changes from before'));
  expect(await remark(new Date(Date.now() + 1_000).toISOString())).not.toContain('no longer');
});

test('events as JSON, and the reason for finding none', async () => {
  await agent.run('kv', 'put', 'json/1', '');
  const { stdout } = await agent.run('events', '-format=json', '-kind=kv', '-limit=1');
  expect(JSON.parse(stdout)).toMatchObject({ Subject: 'key/json/1', Action: 'created' });
  expect(await agent.run('events', '-subject=key/none')).toEqual({
    code: 0,
    stdout: '',
    stderr: 'No changes match the given query - try expanding your search.\n',
  });
  expect((await agent.run('events', '-subject=web')).stderr).toMatch(/^Error reading events: .*Invalid subject "web"/);
  expect((await agent.run('health', 'history', 'none')).stderr).toMatch(/^Nothing of this name was registered since /);
});
