import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Metadata } from '@grpc/grpc-js';
import { AgentProcess, eventually, TRIBUNE } from '@tribune/testkit';
import { plainClient } from '../src/plain-grpc';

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
    stdout: expect.stringMatching(`^The snapshot comes from another cluster[^]*\nRestored snapshot ${good}\n$`),
    stderr: expect.stringMatching(/^Chose .* keys: 20.*\nPassed over .* keys: 0/),
  });
  expect(await rebuilt.http.json('/v1/kv/app/?recurse')).toMatchObject(data.map(({ Key, Value }) => ({ Key, Value })));
  await rebuilt.kill();
});

/** Returns a new server with ACLs, and its bootstrap token. Its proxy has so many upstreams that an xDS worker configures it. */
async function guardedServer(settings: object) {
  const agent = await server({ acl: { enabled: true, default_policy: 'deny' }, ...settings });
  const token: string = JSON.parse(await eventually('a token', () => agent.http.put('/v1/acl/bootstrap'))).SecretID;
  const headers = { 'x-consul-token': token };
  const Upstreams = Array.from({ length: 101 }, (_, at) => ({ DestinationName: `s${at}`, LocalBindPort: 9_000 + at }));
  const Service = {
    Kind: 'connect-proxy',
    Service: 'proxy',
    Port: 1,
    Proxy: { DestinationServiceName: 'web', Upstreams },
  };
  await agent.http.put('/v1/catalog/register', { Node: 'pod', Address: '127.0.0.1', Service }, headers);
  return { agent, token, headers };
}

async function fetchClusters({ ports }: AgentProcess, headers: Record<string, string>): Promise<boolean> {
  const service = 'envoy.service.discovery.v3.AggregatedDiscoveryService';
  const client = plainClient('envoy/service/discovery/v3/ads.proto', service, ports.grpc);
  const stream = client.deltaAggregatedResources!(Metadata.fromHttp2Headers(headers));
  try {
    const node = { id: 'proxy', metadata: { fields: { node_name: { stringValue: 'pod' } } } };
    stream.on('error', () => undefined);
    stream.write({ node, typeUrl: 'type.googleapis.com/envoy.config.cluster.v3.Cluster' });
    return (await once(stream, 'data'))[0].resources.length > 0;
  } finally {
    stream.cancel();
    client.close();
  }
}

/** The schedule logs this once it has downloaded a snapshot that is not due yet. */
const DOWNLOADED_AGAIN = /Waiting for the interval after snapshot/;

test("the xDS worker and the schedule follow a restore that replaces the servers' secret", async () => {
  const old = await guardedServer({});
  // The lock of this session stands for another server's schedule.
  const { ID } = JSON.parse(
    await old.agent.http.put('/v1/session/create', { Node: 'pod', NodeChecks: [], LockDelay: '1ms' }, old.headers),
  );
  await old.agent.http.put(`/v1/kv/consul-snapshot/lock?acquire=${ID}&flags=3304740253564472344`, '', old.headers);
  await shell(old.agent, `tribune snapshot save -token=${old.token} guarded.backup`);
  await old.agent.kill();

  const { agent, token, headers } = await guardedServer({ snapshot_agent: { snapshot: { interval: '1h' } } });
  const count = (line: string): number => agent.process.output.split(line).length - 1;
  await agent.process.prints(/Saved snapshot/);
  await eventually('the worker serves the proxy', () => fetchClusters(agent, headers));
  expect(await shell(agent, `tribune snapshot restore -token=${token} guarded.backup`)).toMatchObject({ code: 0 });

  await eventually('the worker accepts a restored token', () => fetchClusters(agent, old.headers));
  await expect(fetchClusters(agent, headers)).rejects.toThrow('ACL not found');
  await eventually('the schedule waits for the lock', () => count('Waiting to obtain leadership') > 1);
  expect(Object.keys(await agent.http.json('/v1/agent/checks', old.headers))).toEqual([
    expect.stringMatching(/:alive$/),
  ]);
  await agent.http.put(`/v1/session/destroy/${ID}`, '', old.headers);
  await agent.process.prints(DOWNLOADED_AGAIN);
  await agent.kill();
});

test('after a reset of the bootstrap, the schedule does not wait for its own former lock', async () => {
  const { agent, headers } = await guardedServer({ snapshot_agent: { snapshot: { interval: '1h' } } });
  await agent.process.prints(/Saved snapshot/);
  const [{ Session }] = await agent.http.json('/v1/kv/consul-snapshot/lock', headers);
  const refusal = await agent.http.put('/v1/acl/bootstrap').catch(String);
  writeFileSync(join(agent.dataFolder, 'acl-bootstrap-reset'), /reset index: (\d+)/.exec(refusal)[1]);
  const renewed = { 'x-consul-token': JSON.parse(await agent.http.put('/v1/acl/bootstrap')).SecretID };
  const count = (line: string): number => agent.process.output.split(line).length - 1;
  await eventually('the schedule starts again', () => count('Snapshot agent running') > 1);
  expect((await agent.http.json('/v1/session/list', renewed)).map(({ ID }) => ID)).not.toContain(Session);
  await agent.process.prints(DOWNLOADED_AGAIN);
  await agent.kill();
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
