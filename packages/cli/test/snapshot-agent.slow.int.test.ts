import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { ObjectStoreMock } from '@tribune/cloud/testing';
import { eventually } from '@tribune/testkit';
import { run } from '../src/run';
import { FakeTerminal } from './fake-terminal';
import { S3Mock } from './s3-mock';
import { CliAgent } from './cli-agent';

const AWS = { AWS_ACCESS_KEY_ID: 'key', AWS_SECRET_ACCESS_KEY: 'secret' };

let agent;
let s3;
let endpoint;
beforeAll(async () => {
  agent = await CliAgent.start();
  s3 = new S3Mock();
  endpoint = await s3.start();
});
afterEach(() => {
  s3.refuses = false;
  s3.isWriteOnly = false;
  s3.objects.clear();
  s3.headers.length = 0;
});
afterAll(async () => {
  await agent.stop();
  s3.stop();
});
const value = async () => (await agent.run('kv', 'get', 'a')).stdout.trim();
const once = (...flags) => agent.run('snapshot', 'agent', '-interval=0', ...flags);

test('one snapshot is saved without an interval, and the newest in a folder restored', async () => {
  const folder = agent.path('saved');
  for (const text of ['1', '2', '3']) {
    await agent.run('kv', 'put', 'a', text);
    expect(await once(`-local-path=${folder}`, '-retain=2')).toMatchObject({ code: 0, stderr: '' });
  }
  expect(readdirSync(folder)).toEqual([expect.stringMatching(/^consul-\d{19}\.snap$/), expect.any(String)]);
  await agent.run('kv', 'put', 'a', '4');
  const restored = await agent.run('snapshot', 'restore', folder);
  expect(restored).toMatchObject({
    code: 0,
    stdout: expect.stringContaining(`\nRestored snapshot ${readdirSync(folder)[1]}\n`),
  });
  expect(await value()).toBe('3');
});

test('snapshots in a bucket are rotated and restored', async () => {
  const store = {
    s3_bucket: 'backups',
    s3_endpoint: endpoint,
    s3_force_path_style: true,
    s3_server_side_encryption: true,
  };
  const keys = { access_key_id: 'key', secret_access_key: 'secret' };
  const file = agent.path('agent.json');
  writeFileSync(
    file,
    JSON.stringify({ snapshot_agent: { snapshot: { retain: 3 }, aws_storage: { ...store, ...keys } } }),
  );
  for (const text of ['1', '2', '3', '4', '5']) {
    await agent.run('kv', 'put', 'a', text);
    expect(await once(`-config-file=${file}`)).toMatchObject({ code: 0, stderr: '' });
  }
  expect([...s3.objects.keys()]).toHaveLength(3);
  expect(s3.headers[0]).toMatchObject({ 'x-amz-server-side-encryption': 'AES256' });
  await agent.run('kv', 'put', 'a', '6');
  const env = { ...AWS, AWS_S3_ENDPOINT: endpoint, CONSUL_HTTP_ADDR: agent.address };
  const terminal = new FakeTerminal({ env });
  expect(await run(['snapshot', 'restore', 's3://backups/consul-snapshot/'], terminal)).toBe(0);
  expect(await value()).toBe('5');
  const nothing = new FakeTerminal({ env });
  expect(await run(['snapshot', 'restore', 's3://backups/empty'], nothing)).toBe(1);
  expect(nothing.stderr).toContain('There is no snapshot in s3://backups/empty');
});

test.each([
  ['gs://backups', ['-google-bucket=backups']],
  ['azure://shop/backups', ['-azure-blob-account-name=shop', '-azure-blob-container-name=backups']],
])('snapshots in %s are retried, rotated, listed and restored', async (place, flags) => {
  const store = await new ObjectStoreMock().start();
  const tribune = async (...words) => {
    const terminal = new FakeTerminal({ env: { ...store.environment, CONSUL_HTTP_ADDR: agent.address } });
    return { code: await run(['snapshot', ...words], terminal), stdout: terminal.stdout };
  };
  try {
    store.objects.set('consul-of-another-program.snap', Buffer.alloc(1));
    store.failures = 1;
    for (const text of ['1', '2', '3', '4']) {
      await agent.run('kv', 'put', 'a', text);
      expect(await tribune('agent', '-interval=0', '-retain=3', ...flags)).toMatchObject({ code: 0 });
    }
    expect(store.objects.size).toBe(4);
    expect((await tribune('list', place)).stdout.match(/consul-\d+\.snap/g)).toHaveLength(3);
    await agent.run('kv', 'put', 'a', '5');
    expect(await tribune('restore', place)).toMatchObject({ code: 0 });
    expect(await value()).toBe('4');
  } finally {
    store.stop();
  }
});

test('a busy bucket is asked again, and retention leaves subdirectories and other names alone', async () => {
  await agent.run('kv', 'put', 'a', '1');
  const others = ['dr/consul-20261201.snap', 'dr/consul-dc2/consul-1000000000000000000.snap'];
  for (const key of others) s3.objects.set(key, Buffer.from('other'));
  const flags = [`-aws-s3-endpoint=${endpoint}`, '-aws-s3-bucket=backups', '-aws-s3-key-prefix=/dr', '-retain=1'];
  for (const slowDowns of [2, 0]) {
    s3.slowDowns = slowDowns;
    expect(await once(...flags, '-aws-access-key-id=key', '-aws-secret-access-key=x')).toMatchObject({
      code: 0,
      stderr: '',
    });
  }
  const keys = [...s3.objects.keys()].filter((key) => key.startsWith('dr/'));
  expect(keys).toEqual([...others, expect.stringMatching(/^dr\/consul-\d{19}\.snap$/)]);
  const terminal = new FakeTerminal({ env: { ...AWS, AWS_S3_ENDPOINT: endpoint } });
  expect(await run(['snapshot', 'inspect', `s3://backups/${keys[2]}`], terminal)).toBe(0);
  expect(terminal.stdout).toContain('KVS');
});

test('in a bucket that may not be read, retention deletes only what the same process has saved', async () => {
  const lost = [1, 2, 3].map((n) => `consul-snapshot/consul-100000000000000000${n}.snap`);
  for (const key of lost) s3.objects.set(key, Buffer.from('of a lost cluster'));
  s3.isWriteOnly = true;
  const store = [`-aws-s3-endpoint=${endpoint}`, '-aws-s3-bucket=backups', '-aws-s3-force-path-style'];
  const flags = ['-interval=200ms', '-retain=1', '-aws-access-key-id=key', '-aws-secret-access-key=x', ...store];
  const { terminal, ended } = agent.begin('snapshot', 'agent', ...flags);
  await eventually(() => terminal.stdout.split('Saved snapshot').length > 3);
  terminal.pressCtrlC();
  await ended;
  expect([...s3.objects.keys()]).toEqual([...lost, expect.any(String)]);
  expect(terminal.stdout).toContain('Snapshots that cannot be read are never deleted: 3');
});

test('a restart saves no snapshot before the interval has passed, unless the newest file is damaged', async () => {
  const folder = agent.path('restarted');
  mkdirSync(folder);
  writeFileSync(`${folder}/consul-${Date.now()}000000.snap`, '');
  for (const line of ['Saved snapshot', 'Waiting for the interval']) {
    const { terminal, ended } = agent.begin('snapshot', 'agent', `-local-path=${folder}`);
    await eventually(() => terminal.stdout.includes(line));
    terminal.pressCtrlC();
    await ended;
  }
  expect(readdirSync(folder)).toHaveLength(2);
});

test('a snapshot counts as the last one only when it is stored', async () => {
  const saved = async () =>
    /^tribune_raft_core_snapshot_saved_timestamp_seconds (.*)$/m.exec(await agent.get('/metrics'))[1];
  const before = await saved();
  const flags = [`-aws-s3-endpoint=${endpoint}`, '-aws-access-key-id=key', '-aws-secret-access-key=x'];
  expect(await once(...flags, '-aws-s3-bucket=refusing')).toMatchObject({ code: 1 });
  expect(await agent.run('upgrade', 'check')).toMatchObject({ code: 0 });
  expect(await saved()).toBe(before);
  expect(await once(...flags, '-aws-s3-bucket=backups')).toMatchObject({ code: 0 });
  expect(Number(await saved())).toBeGreaterThan(Number(before));
});

test('a check of the service tells when a snapshot is missing, and that of a second agent waits', async () => {
  const checks = async () => {
    const found = JSON.parse(await agent.get('/v1/health/checks/consul-snapshot'));
    return found.map(({ Name, Status, Output }) => `${Name.slice(22)} ${Status} ${Output.slice(0, 5)}`).sort();
  };
  const store = [`-aws-s3-endpoint=${endpoint}`, '-aws-s3-bucket=backups', '-aws-s3-force-path-style'];
  const flags = ['-interval=1s', '-max-failures=1000', '-aws-access-key-id=key', '-aws-secret-access-key=x', ...store];
  const { terminal, ended } = agent.begin('snapshot', 'agent', ...flags);
  await eventually(() => terminal.stdout.includes('Saved snapshot consul-'));
  await eventually(async () =>
    isDeepStrictEqual(await checks(), ['Alive passing runni', 'Saving Snapshots passing saved']),
  );
  s3.refuses = true;
  await eventually(async () =>
    isDeepStrictEqual(await checks(), ['Alive passing runni', 'Saving Snapshots critical PUT h']),
  );
  expect(terminal.stdout).toContain('Snapshot failed: PUT ');
  const second = agent.begin('snapshot', 'agent', ...flags);
  await eventually(() => second.terminal.stdout.includes('Waiting to obtain leadership'));
  expect(second.terminal.stdout).not.toContain('Obtained');
  for (const one of [terminal, second.terminal]) one.pressCtrlC();
  expect(await Promise.all([ended, second.ended])).toEqual([0, 0]);
  await eventually(async () => isDeepStrictEqual(await checks(), []));
});

test('wrong settings are refused by name', async () => {
  const folder = agent.path('config');
  mkdirSync(folder);
  writeFileSync(`${folder}/a.json`, '{"server": true}');
  writeFileSync(`${folder}/b.json`, '{"snapshot_agent": {"snapshot": {"retain": "many"}}}');
  expect((await once(`-config-dir=${folder}`)).stderr).toBe('snapshot.retain must be a whole number, not "many"\n');
  expect((await once('-google-bucket=b', '-aws-s3-bucket=b')).stderr).toMatch(
    / cannot be combined with google_storage/,
  );
  expect((await agent.run('snapshot', 'agent', '-interval=soon')).stderr).toMatch(/^snapshot.interval must be/);
});
