import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { CONSUL_VERSION } from '@tribune/platform';
import { CliAgent } from './cli-agent';

let agent: CliAgent;
beforeAll(async () => void (agent = await CliAgent.start()));
afterAll(() => agent.stop());

test('save, inspect and restore', async () => {
  const file = agent.path('backup.snap');
  await agent.run('kv', 'put', 'a', 'saved');
  const saved = await agent.run('snapshot', 'save', file);
  expect(saved).toMatchObject({ code: 0, stderr: '' });
  const index = /^Saved and verified snapshot to index (\d+)\n$/.exec(saved.stdout)![1]!;
  expect((await agent.run('snapshot', 'inspect', file)).stdout).toMatch(
    new RegExp(
      `^ ID           \\d+-${index}-\\d+\n Size         \\d+\n Index        ${index}\n Term         \\d+\n Version      1000\n\n Type +Count +Size\n`,
    ),
  );
  await agent.run('kv', 'put', 'a', 'new');
  const report =
    '^The snapshot comes from this cluster.*\n\nRecords +Added +Changed +Removed +Kept +Left out\nkeys +0 +1 +0 +0 +0\n[^]*';
  for (const { flags, end, value } of [
    { flags: ['-dry-run'], end: 'Dry run: snapshot was not restored', value: 'new' },
    { flags: [], end: 'Restored snapshot', value: 'saved' },
  ]) {
    const stdout = expect.stringMatching(`${report}\n${end}\n$`);
    expect(await agent.run('snapshot', 'restore', ...flags, file)).toEqual({ code: 0, stdout, stderr: '' });
    expect((await agent.run('kv', 'get', 'a')).stdout).toBe(`${value}\n`);
  }
});

test('Consul ignores unknown parameters, so a dry run does not use the route of a restore', async () => {
  const restores = [];
  const consul = createServer((request, response) => {
    if (request.method === 'PUT') restores.push(request.url);
    request.resume().once('end', () => response.writeHead(request.method === 'PUT' ? 200 : 404).end());
  });
  await once(consul.listen(0, '127.0.0.1'), 'listening');
  const file = join(__dirname, '../../catalog-api/test/vectors/consul.archive');
  const restore = (...flags) =>
    agent.run('snapshot', 'restore', `-http-addr=127.0.0.1:${consul.address().port}`, ...flags, file);
  const [previewed, restored] = [await restore('-dry-run'), await restore()];
  consul.close();
  expect(previewed).toMatchObject({ code: 1, stderr: expect.stringContaining('cannot preview a restore') });
  expect(restored).toEqual({
    code: 0,
    stdout: 'Restored snapshot\n',
    stderr: expect.stringContaining('keeps nothing'),
  });
  expect(restores).toHaveLength(1);
});

test('save verifies the snapshot of a Consul server, too', async () => {
  const archive = readFileSync(join(__dirname, '../../catalog-api/test/vectors/consul.archive'));
  const consul = createServer((_, response) => response.end(archive));
  await once(consul.listen(0, '127.0.0.1'), 'listening');
  const file = agent.path('consul.snap');
  const saved = await agent.run('snapshot', 'save', `-http-addr=127.0.0.1:${consul.address().port}`, file);
  consul.close();
  expect([saved.stderr, saved.code, readFileSync(file).equals(archive)]).toEqual(['', 0, true]);
});

test('inspect counts rows by type and by key prefix', async () => {
  const file = agent.path('counted.snap');
  for (const key of ['app/web/port', 'app/web/host', 'other']) await agent.run('kv', 'put', key, 'x'.repeat(2_000));
  expect((await agent.run('snapshot', 'save', '-append-filename=version,dc', file)).code).toBe(0);
  const named = file.replace('.snap', `-${CONSUL_VERSION}-dc1.snap`);
  const { stdout } = await agent.run('snapshot', 'inspect', '-format=json', '-kvdetails', '-kvfilter=app/', named);
  const { Stats, StatsKV, TotalSize } = JSON.parse(stdout) as Record<string, { Name: string; Count: number }[]>;
  expect(Stats).toContainEqual(expect.objectContaining({ Name: 'Register', Count: expect.any(Number) as number }));
  expect(StatsKV).toMatchObject([{ Name: 'app/web', Count: 2 }]);
  expect(TotalSize).toBeGreaterThan(6_000);
  expect((await agent.run('snapshot', 'inspect', '-kvdetails', named)).stdout).toMatch(
    /\n Key Name +Count +Size\n ---- +---- +----\n app\/web +2 +[\d.]+KB\n/,
  );
});

test('decode prints the rows as lines of JSON', async () => {
  const file = agent.path('decoded.snap');
  await agent.run('kv', 'put', 'decoded', 'hello');
  await agent.run('snapshot', 'save', file);
  const { code, stdout } = await agent.run('snapshot', 'decode', file);
  const lines = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { Type: string; Data: object });
  expect([code, lines[0]!.Type]).toEqual([0, 'SnapshotHeader']);
  const Value = Buffer.from('hello').toString('base64');
  expect(lines).toContainEqual({ Type: 'KVS', Data: expect.objectContaining({ Key: 'decoded', Value }) as object });
});

test('inspect and restore refuse a damaged file', async () => {
  const file = agent.path('damaged.snap');
  await agent.run('snapshot', 'save', '-stale', file);
  await agent.run('kv', 'put', 'witness', '1');
  const bytes = readFileSync(file);
  bytes[bytes.length >> 1]! ^= 1;
  writeFileSync(file, bytes);
  const inspected = await agent.run('snapshot', 'inspect', file);
  expect([inspected.code, inspected.stderr]).toEqual([1, expect.stringMatching(/^Error reading snapshot: failed to /)]);
  const restored = await agent.run('snapshot', 'restore', file);
  expect([restored.code, restored.stderr]).toEqual([
    1,
    expect.stringMatching(/^Error restoring snapshot: Unexpected response code: 500 \(failed to /),
  ]);
  expect((await agent.run('kv', 'get', 'witness')).stdout).toBe('1\n');
});

test.each([
  [['inspect', '/no/such'], 'Error opening snapshot file: open /no/such: no such file or directory'],
  [['restore', '/no/such'], 'Error opening snapshot file: open /no/such: no such file or directory'],
  [['save'], 'Missing FILE argument'],
  [['save', 'a', 'b'], 'Too many arguments (expected 1, got 2)'],
  [['inspect'], 'Missing FILE argument'],
])('snapshot %j complains as Consul does', async (argv, sentence) => {
  expect(await agent.run('snapshot', ...argv)).toEqual({ code: 1, stdout: '', stderr: `${sentence}\n` });
});

test('a failed save leaves no file', async () => {
  const { code, stderr } = await agent.run('snapshot', 'save', '/no/such/x');
  expect([code, stderr]).toEqual([
    1,
    expect.stringMatching(
      /^Error writing unverified snapshot file: open \/no\/such\/x\.unverified\.tmp\d+: no such file or directory\n$/,
    ),
  ]);
  expect(readdirSync(dirname(agent.path('x'))).filter((name) => name.includes('unverified'))).toEqual([]);
});
