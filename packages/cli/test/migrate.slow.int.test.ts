import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { consulArchiveOf, withNetworkArea } from '@tribune/consul-data/testing';
import { freePort } from '@tribune/testkit';
import { CliAgent } from './cli-agent';

const vector = (name: string): string => join(__dirname, '../../catalog-api/test/vectors', name);
const versionOf = (path: string): number =>
  Number(/"Version":(\d+)/.exec(gunzipSync(readFileSync(path)).toString('latin1'))![1]);

let agent: CliAgent;
beforeAll(async () => {
  agent = await CliAgent.start();
});
afterEach(() => agent.run('migrate', 'freeze', '-undo'));
afterAll(() => agent.stop());

test.each(['consul.archive', 'consul-acl.archive'])(
  'the export of %s has all its records and indexes',
  async (name) => {
    const file = agent.path(name);
    expect(await agent.run('migrate', 'export', `-snapshot=${vector(name)}`, file)).toMatchObject({
      code: 0,
      stderr: '',
    });
    const { code, stdout } = await agent.run('migrate', 'verify', '-indexes', vector(name), file);
    expect([stdout, code]).toEqual([expect.stringMatching(/^Compared \d\d+ records .*: no differences\n$/), 0]);
  },
);

test('the export of a cluster is private, has the version that Consul restores, and names what it lacks', async () => {
  await agent.run('kv', 'put', '-flags=18446744073709551615', 'app/color', 'red');
  await agent.put('/v1/config', '{"Kind":"control-plane-request-limit","Name":"limits","Mode":"permissive"}');
  await agent.put('/v1/config', '{"Kind":"service-defaults","Name":"web","ProtectionThreshold":0.5}');
  const [own, exported] = [agent.path('own.snap'), agent.path('export.snap')];
  await agent.run('migrate', 'freeze');
  const { stdout } = await agent.run('migrate', 'export', exported);
  expect(stdout).toContain('  configuration entries of kind control-plane-request-limit: limits\n');
  expect(stdout).toContain('  fields of configuration entries: service-defaults/web: ProtectionThreshold\n');
  await agent.run('snapshot', 'save', own);
  expect([versionOf(exported), versionOf(own), statSync(exported).mode & 0o777]).toEqual([1, 1000, 0o600]);
  expect((await agent.run('migrate', 'verify', own, exported)).stdout.split('\n').slice(0, -2)).toEqual([
    'service-defaults web: differs in ProtectionThreshold',
    `control-plane-request-limit limits: only in ${own}`,
  ]);
});

test('the export of a cluster needs a freeze, and has every acknowledged write', async () => {
  const file = agent.path('frozen.snap');
  expect(await agent.run('migrate', 'export', file)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('migrate freeze'),
  });
  expect(existsSync(file)).toBe(false);
  const writer = async (name: number): Promise<string> => {
    for (let count = 0; ; count++) {
      const { code, stderr } = await agent.run('kv', 'put', `load/writer-${name}`, String(count));
      if (code !== 0) return stderr;
    }
  };
  const writers = Promise.all([1, 2, 3].map(writer));
  expect((await agent.run('migrate', 'freeze')).stdout).toBe('Writes are frozen\n');
  expect((await agent.run('migrate', 'export', file)).code).toBe(0);
  expect(await writers).toEqual(Array(3).fill(expect.stringContaining('writes are frozen')));
  expect((await agent.run('migrate', 'verify', '-strict', file)).stdout).not.toContain('load/');
  await agent.run('migrate', 'freeze', '-undo');
  expect((await agent.run('kv', 'delete', '-recurse', 'load/')).code).toBe(0);
});

test("-raft-dir creates a directory in the layout of Consul's, and overwrites none", async () => {
  const directory = agent.path('raft');
  await agent.run('kv', 'put', '-flags=18446744073709551615', 'app/color', 'red');
  await agent.run('migrate', 'freeze');
  await agent.run('migrate', 'export', agent.path('beside-raft.snap'));
  expect(await agent.run('migrate', 'export', '-raft-dir', directory)).toMatchObject({ code: 0, stderr: '' });
  const snapshot = join(directory, 'snapshots', readdirSync(join(directory, 'snapshots'))[0]!);
  expect(JSON.parse(readFileSync(join(snapshot, 'meta.json'), 'utf8')).Configuration.Servers).toHaveLength(1);
  const compared = await agent.run('migrate', 'verify', join(snapshot, 'state.bin'), agent.path('beside-raft.snap'));
  expect(compared.code).toBe(0);
  expect((await agent.run('migrate', 'export', '-raft-dir', directory)).stderr).toBe(`${directory} already exists\n`);
});

test('verify names what has changed in the cluster, and shows no values', async () => {
  await agent.run('kv', 'put', '-flags=18446744073709551615', 'app/color', 'red');
  const file = agent.path('before.snap');
  await agent.run('snapshot', 'save', file);
  expect((await agent.run('migrate', 'verify', file, `http://${agent.address}`)).code).toBe(0);
  await agent.run('kv', 'put', 'app/color', 'secret');
  await agent.run('kv', 'put', 'load/1', 'x');
  await agent.run('kv', 'put', 'new', 'x');
  const { code, stdout } = await agent.run('migrate', 'verify', '-strict', '-ignore-prefix=load/', file);
  expect([code, ...stdout.split('\n').slice(0, -2)]).toEqual([
    2,
    'key app/color: differs in value, flags',
    'key new: only in the cluster',
  ]);
});

test('verify tells new writes from differences', async () => {
  for (const key of ['gone', 'tree/gone']) await agent.run('kv', 'put', key, 'x');
  await agent.put('/v1/config', '{"Kind":"service-defaults","Name":"lost"}');
  await agent.put('/v1/config', '{"Kind":"service-defaults","Name":"web"}');
  const file = agent.path('live.snap');
  await agent.run('snapshot', 'save', file);
  await agent.run('kv', 'put', 'app/color', 'blue');
  await agent.run('kv', 'delete', 'gone');
  await agent.run('kv', 'delete', '-recurse', 'tree/');
  await agent.put('/v1/config', '{"Kind":"service-defaults","Name":"web","Protocol":"http"}');
  const written = [expect.stringMatching(/^Written since index \d+:$/), '  keys: 3', '  service-defaults web'];
  const verify = async (): Promise<unknown[]> => {
    const { code, stdout } = await agent.run('migrate', 'verify', file);
    return [code, ...stdout.split('\n').slice(0, -2)];
  };
  expect(await verify()).toEqual([0, ...written]);
  await agent.run('config', 'delete', '-kind=service-defaults', '-name=lost');
  expect(await verify()).toEqual([0, ...written.toSpliced(2, 0, '  service-defaults lost'), '  virtual address lost']);
});

test('verify knows deletions from the history, and reports what is missing without one', async () => {
  const Check = { CheckID: 'alive', Name: 'alive', ServiceID: 'db-1' };
  const Service = { ID: 'db-1', Service: 'db', Port: 5432, Connect: { Native: true } };
  await agent.put('/v1/catalog/register', JSON.stringify({ Node: 'old', Address: '192.0.2.1', Service, Check }));
  const { ID } = JSON.parse(await agent.put('/v1/session/create'));
  const file = agent.path('deleted.snap');
  await agent.run('snapshot', 'save', file);
  await agent.put('/v1/catalog/deregister', '{"Node":"old"}');
  await agent.put(`/v1/session/destroy/${ID}`);
  const { code, stdout } = await agent.run('migrate', 'verify', file);
  const deleted = [`session ${ID}`, 'node old', 'service old/db-1', 'check old/alive', 'virtual address db'];
  expect([code, ...stdout.split('\n').slice(1, -2)]).toEqual([0, ...deleted.map((line) => `  ${line}`)]);
  const foreign = agent.path('foreign.snap');
  writeFileSync(foreign, await consulArchiveOf([[22, { Kind: 'service-defaults', Name: 'never' }]]));
  const missing = await agent.run('migrate', 'verify', foreign);
  expect([missing.code, missing.stdout]).toEqual([
    2,
    expect.stringContaining(`service-defaults never: only in ${foreign}`),
  ]);
});

test('a file that is no snapshot is an error, and nothing is written', async () => {
  const file = agent.path('none.snap');
  const failed = { code: 1, stderr: expect.stringContaining(`Error reading ${__filename}`) };
  expect(await agent.run('migrate', 'export', `-snapshot=${__filename}`, file)).toMatchObject(failed);
  expect(await agent.run('migrate', 'verify', __filename)).toMatchObject(failed);
  expect(existsSync(file)).toBe(false);
});

test('check names the holders of locks and the steps, and accepts a configuration that Tribune runs', async () => {
  const { ID } = JSON.parse(await agent.put('/v1/session/create', '{"Name":"backup job"}'));
  await agent.put(`/v1/kv/jobs/backup?acquire=${ID}`);
  const config = agent.path('good.hcl');
  writeFileSync(config, 'data_dir = "/tmp/none"\nbind_addr = "127.0.0.1"\n');
  const { code, stdout } = await agent.run('migrate', 'check', config);
  expect([code, stdout]).toEqual([0, expect.stringContaining('Locks:\n  jobs/backup: held by backup job on here\n')]);
  expect(stdout).toMatch(/Steps:\n {2}1\. .*here.*\nReady to migrate\n$/s);
});

test.each([
  ['retry_join = ["provider=none"]', 'retry_join: the provider "none" is not supported'],
  ['datacentre = "a"', 'bad.hcl:3'],
])('check exits with 2 for %s and for objects that would not be imported', async (line, blocker) => {
  const [config, snapshot] = [agent.path('bad.hcl'), agent.path('enterprise.snap')];
  writeFileSync(config, `data_dir = "/tmp/none"\nbind_addr = "127.0.0.1"\n${line}\n`);
  writeFileSync(snapshot, withNetworkArea(readFileSync(vector('consul.archive'))));
  const { code, stdout } = await agent.run('migrate', 'check', `-snapshot=${snapshot}`, config);
  expect([code, stdout]).toEqual([2, expect.stringContaining(blocker)]);
  expect(stdout).toContain('network areas: 1 would not be imported');
});

test('check compiles templates, filters, selectors, rules and auth methods', async () => {
  const id = (digit: number): string => `${String(digit).repeat(8)}-1111-1111-1111-111111111111`;
  const template = (digit: number, Service: string, Regexp = ''): [number, object] => [
    7,
    { ID: id(digit), Name: `q${digit}`, Template: { Type: 'name_prefix_match', Regexp }, Service: { Service } },
  ];
  const snapshot = agent.path('unusable.snap');
  const archive = await consulArchiveOf([
    template(1, '${name.suffix == "" ? "web" : name.suffix}'),
    template(2, 'web', 'a'.repeat(2_000)),
    [22, { Kind: 'service-resolver', Name: 'web', Subsets: { v1: { Filter: 'Service.Unknown == 1' } } }],
    [19, { ID: id(3), Name: 'broken', Rules: 'key "a" {' }],
    [25, { ID: id(4), AuthMethod: 'sso', Selector: 'a ==', BindType: 'role', BindName: 'a' }],
    [27, { Name: 'pods', Type: 'kubernetes', Config: { Host: '127.0.0.1:1', CACert: 'none' } }],
    [27, { Name: 'away', Type: 'jwt', Config: { JWKSURL: `http://127.0.0.1:${await freePort()}` } }],
  ]);
  writeFileSync(snapshot, archive);
  const { code, stdout } = await agent.run('migrate', 'check', `-snapshot=${snapshot}`);
  expect([code, ...stdout.match(/\S.*(?= would not work: )/g)!]).toEqual([
    2,
    `prepared query ${id(2)}`,
    'service-resolver web',
    `ACL policy ${id(3)}`,
    `ACL binding rule ${id(4)}`,
    'ACL auth method pods',
  ]);
  expect(stdout).toMatch(/Warnings:.*auth method away fails from this machine: error checking JWKSURL/s);
});
