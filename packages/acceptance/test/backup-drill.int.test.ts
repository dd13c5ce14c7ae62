import { execFile } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AgentProcess, eventually, TRIBUNE } from '@tribune/testkit';

const SERVER = { server: true, bootstrap: true };
/** This key pair protects nothing else. */
const RECIPIENT = 'age1cnafljhdayya2za0wtgsqa759e4sa2t63t2ej6p409544nn4tves66u9gz';
const IDENTITY = 'AGE-SECRET-KEY-14Q054QXFQ9H5QCKRHRAMH5AV478GYP0AELLSASC058U8VZQ9LZ9SDYY0C0';
const backups = mkdtempSync(join(tmpdir(), 'backups-'));
const agents = [];
afterAll(async () => {
  for (const agent of agents) await agent.dispose();
  rmSync(backups, { recursive: true });
});

async function server(settings) {
  agents.push(await AgentProcess.create('drill', { ...SERVER, ...settings }));
  return agents.at(-1).start().ready();
}

const shell = ({ ports }, line, cwd = backups) =>
  new Promise((resolve) => {
    const env = { ...process.env, CONSUL_HTTP_ADDR: `127.0.0.1:${ports.http}` };
    const script = `tribune() { "${process.execPath}" "${TRIBUNE}" "$@"; }; ${line}`;
    execFile('sh', ['-c', script], { env, cwd }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, stdout, stderr }),
    );
  });

let lost, data, good;
beforeAll(async () => {
  lost = await server({ raft_snapshot_threshold: 5 });
  for (let key = 0; key < 20; key++) await lost.http.put(`/v1/kv/app/${key}`, `value ${key}`);
  data = await lost.http.json('/v1/kv/app/?recurse');
  await shell(lost, 'tribune snapshot agent -interval=0');
  good = readdirSync(backups).find((name) => name.endsWith('.snap'));
});

test('after the loss of all disks, the steps of the manual bring the data back', async () => {
  const own = join(lost.dataFolder, 'raft/snapshots');
  const file = await eventually("the server's own snapshot", async () =>
    readdirSync(own).find((name) => name.endsWith('.snapshot')),
  );
  await lost.kill();
  const ownFile = readdirSync(own).findLast((name) => name.endsWith('.snapshot')) ?? file;
  for (const line of [
    `tribune snapshot inspect ${join(own, ownFile)}`,
    `cat ${good} | tribune snapshot inspect /dev/stdin`,
  ])
    expect(await shell(lost, line)).toMatchObject({ code: 0, stdout: expect.stringContaining('Total') });

  const rebuilt = await server({ snapshot_agent: { snapshot: { retain: 1 }, local_storage: { path: backups } } });
  await rebuilt.process.prints(/Saved snapshot/);
  const { stdout: list } = await shell(rebuilt, 'tribune snapshot list .');
  const [newest, oldest] = list
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => line.split(/ +/));
  expect([newest[4], oldest[4], oldest[0]]).toEqual(['0', '20', good]);
  expect(newest[2]).not.toBe(oldest[2]);
  expect(await shell(rebuilt, 'tribune snapshot restore .')).toMatchObject({
    code: 0,
    stdout: `Restored snapshot ${good}\n`,
    stderr: expect.stringMatching(/^Chose .* keys: 20.*\nPassed over .* keys: 0/),
  });
  expect(await rebuilt.http.json('/v1/kv/app/?recurse')).toMatchObject(data.map(({ Key, Value }) => ({ Key, Value })));
  await rebuilt.kill();
});

test('a server encrypts its scheduled snapshots, and a new cluster restores them with the private key', async () => {
  const path = join(backups, 'encrypted');
  const encryption = { recipients: [RECIPIENT] };
  const first = await server({ snapshot_agent: { encryption, snapshot: { interval: '1s' }, local_storage: { path } } });
  await first.http.put('/v1/kv/color', 'blue');
  const count = () => first.process.output.split('Saved snapshot').length;
  // The next snapshot can have begun before the write.
  const before = count();
  await eventually('a snapshot with the key', async () => count() >= before + 2);
  await first.kill();
  const rebuilt = await server({});
  const refused = await shell(rebuilt, 'tribune snapshot restore encrypted');
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('-identity=FILE') });
  const restore = `echo ${IDENTITY} > key.txt && tribune snapshot restore -identity=key.txt encrypted`;
  expect(await shell(rebuilt, restore)).toMatchObject({ code: 0 });
  expect(await rebuilt.http.json('/v1/kv/color')).toMatchObject([{ Value: btoa('blue') }]);
  await rebuilt.kill();
});

test('a schedule that cannot run is critical, and restore does not guess between a small new cluster and a large old one', async () => {
  const agent = await server({ snapshot_agent: { snapshot: { interval: '1d' } } });
  await agent.http.until('/v1/health/checks/consul-snapshot', (checks) =>
    checks.some(({ Status, Output }) => Status === 'critical' && Output.includes('the log of the server')),
  );
  expect(await shell(agent, `tribune validate ${agent.folder}/agent.json`)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('snapshot.interval'),
  });
  await agent.http.put('/v1/kv/one', 'new');
  const both = join(backups, 'both');
  mkdirSync(both);
  copyFileSync(join(backups, good), join(both, good));
  const refused = await shell(agent, 'tribune snapshot agent -interval=0 && tribune snapshot restore .', both);
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('Name the file that you mean') });
});
