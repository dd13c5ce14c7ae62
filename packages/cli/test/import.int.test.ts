import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withNetworkArea } from '@tribune/consul-data/testing';
import { CliAgent } from './cli-agent';

const SNAPSHOT = join(__dirname, '../../catalog-api/test/vectors/consul.archive');
const UNSUPPORTED = join(tmpdir(), `unsupported-${process.pid}.archive`);

let agent: CliAgent;
beforeAll(async () => {
  writeFileSync(UNSUPPORTED, withNetworkArea(readFileSync(SNAPSHOT)));
  agent = await CliAgent.start();
});
afterAll(async () => {
  rmSync(UNSUPPORTED);
  await agent.stop();
});

test('nothing is imported while something is not supported', async () => {
  await agent.run('kv', 'put', 'witness', '1');
  const { code, stdout, stderr } = await agent.run('import', UNSUPPORTED);
  expect([code, stdout]).toEqual([1, '']);
  expect(stderr).toMatch(
    /^Nothing was imported. These objects are not supported yet: .*network areas: 1.*\nUse -partial to import everything else\n$/,
  );
  expect((await agent.run('kv', 'get', 'witness')).stdout).toBe('1\n');
});

test('-partial imports the rest and says what it was', async () => {
  const { code, stdout, stderr } = await agent.run('import', '-partial', UNSUPPORTED);
  expect([code, stderr]).toEqual([0, '']);
  expect(stdout).toMatch(
    /^Imported the state of Consul at index \d+: .*keys: 8.*prepared queries: 3.*\nLeft out: .*\n$/,
  );
  expect((await agent.run('kv', 'get', 'app/setting')).stdout).toBe('precious\n');
});

test('tokens, policies and roles need no -partial', async () => {
  const { code, stdout } = await agent.run('import', SNAPSHOT.replace('consul.', 'consul-acl.'));
  expect([code, stdout]).toEqual([0, expect.stringMatching(/ACL tokens: 9.*ACL policies: 5.*ACL roles: 1/)]);
});

test('snapshot inspect and decode read a snapshot of Consul', async () => {
  expect(await agent.run('snapshot', 'inspect', SNAPSHOT)).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/KVS +\d+/),
  });
  expect((await agent.run('snapshot', 'decode', SNAPSHOT)).stdout).toContain('"Type":"KVS"');
  const withAcls = await agent.run('snapshot', 'inspect', SNAPSHOT.replace('consul.archive', 'consul-acl.archive'));
  for (const type of ['ACLToken', 'ACLPolicy', 'ACLRole']) expect(withAcls.stdout).toContain(` ${type} `);
});

test.each([
  [['/no/such'], 'Error opening snapshot file: open /no/such: no such file or directory'],
  [[], 'Missing FILE argument'],
  [[__filename], `Error reading the state of Consul: ${__filename} is not a snapshot of Consul`],
])('import %j explains', async (argv, sentence) => {
  const { code, stderr } = await agent.run('import', ...argv);
  expect([code, stderr]).toEqual([1, expect.stringContaining(sentence)]);
});

test('the import of a data_dir names the writes that no snapshot confirms', async () => {
  const directory = agent.path('consul-data');
  mkdirSync(directory);
  execFileSync('tar', ['-xzf', SNAPSHOT.replace('consul.archive', 'consul-wal.tgz'), '-C', directory]);
  const own = await CliAgent.start();
  const { code, stdout } = await own.run('import', '-partial', directory).finally(() => own.stop());
  expect([code, stdout]).toEqual([0, expect.stringMatching(/could not be verified: .*configuration entries: \d+/)]);
});
