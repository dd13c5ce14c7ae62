import { cpSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { CONSUL_VERSION } from '@tribune/platform';
import { eventually } from '@tribune/testkit';
import { Applications } from '../../src/migration/applications';
import { ProductionCluster } from '../../src/migration/production-cluster';

const KEYS = Number(process.env.TRIBUNE_KEYS ?? 10_000);
/** Consul's leader refuses or fails the writes that reach it in the instant of any change of leader. */
const AT_LEADER_CHANGE = /leadership (transfer in progress|lost)|node is not the leader/;
/** A server of Consul that shuts down ends the health queries that block at it with this error. */
const AT_SHUTDOWN = /^blocking query: .*(server is shutting down|error reading from server: EOF)/;

let cluster;
let applications;
async function start(keys, { withVault = false, settings = {} } = {}) {
  cluster = await ProductionCluster.create(settings);
  await cluster.start(keys);
  applications = new Applications(cluster.clients);
  await applications.start(withVault);
  return cluster.leaderLast();
}
afterEach(async () => {
  const stopped = applications?.stop();
  await cluster?.dispose(expect.getState().currentTestName);
  await stopped;
});

/** Prints the figures of a step, and expects that applications have not noticed it. */
async function expectUnnoticed(step) {
  await Promise.all([applications.haveWritten(), applications.haveWatched()]);
  const seen = applications.observations();
  process.stderr.write(`${step}: ${JSON.stringify(seen)}\n`);
  expect(seen.failedReads.filter((text) => !AT_SHUTDOWN.test(text))).toEqual([]);
  expect(seen.failedWrites.filter((text) => !AT_LEADER_CHANGE.test(text))).toEqual([]);
  expect(await applications.lostLocks()).toEqual([]);
}

/** All servers run Tribune, vote, have every acknowledged write, and have synchronized their nodes. */
async function expectMigrated(servers = cluster.servers) {
  await Promise.all(servers.map((server) => server.isReady()));
  await cluster.hasVoters(servers.length);
  await applications.haveWritten();
  for (const server of servers) expect(await applications.lostWrites(server)).toEqual([]);
  expect(servers.map(({ output }) => output).join()).not.toContain('state divergence');
  for (const server of servers)
    await eventually(`the node of ${server.name}`, async () => {
      const { Node } = await server.api('GET', `/v1/catalog/node/${server.name}`);
      return Node.TaggedAddresses?.lan === server.agent.host && Node.Meta['consul-version'] === CONSUL_VERSION;
    });
}

/** Without leaving, a server keeps its vote, so this is quicker. */
async function replace(...servers) {
  for (const server of servers) {
    await server.stop('SIGTERM');
    await server.startTribune().follows();
  }
}

const transfer = (from, to) =>
  cluster.raft().then((servers) => {
    const { ID } = servers.find(({ Node }) => Node === to.name);
    return from.api('POST', `/v1/operator/raft/transfer-leader?id=${ID}`);
  });

test('check, cutover, verify, more writes, rollback, verify', async () => {
  const [first, second, last] = await start(KEYS, { withVault: true });
  const [client] = cluster.clients;
  const [before, after, rollback] = ['before.snap', 'after.snap', 'rollback'].map((name) => join(cluster.folder, name));
  expect(await last.tribuneCommand('migrate', 'check', join(last.agent.folder, 'agent.json'))).toContain('cutover');
  expect(await last.tribuneCommand('migrate', 'rehearse', '-values')).toContain('no unexplained differences');
  // Consul's leader registers a node without tagged addresses, and its agent may add them only at the next full sync.
  await eventually('the tagged addresses of all nodes', async () =>
    (await last.api('GET', '/v1/catalog/nodes')).every(({ TaggedAddresses }) => TaggedAddresses?.lan),
  );
  await last.consulCommand('snapshot', 'save', before);

  for (const server of [first, second]) {
    await expect(last.tribuneCommand('migrate', 'cutover')).rejects.toThrow('does not follow');
    await server.leave();
    await server.startTribune().follows();
  }
  await expectUnnoticed('two servers are replaced');
  await eventually('the readiness', () => last.tribuneCommand('migrate', 'cutover', '-dry-run'));
  const cutover = last.tribuneCommand('migrate', 'cutover');
  await eventually('the new leader', async () => `${first.output}${second.output}`.includes('cutover is complete'));
  await applications.haveWatched();
  expect(last.output).not.toContain('shutting down');
  expect(await cutover).toContain('The cutover is complete');
  await last.stop('SIGTERM');
  await expectUnnoticed(`the cutover with ${KEYS} keys`);
  last.startTribune();
  await expectMigrated();
  await expectUnnoticed('the last server is replaced');
  const ignored = ['-ignore-prefix=load/', '-ignore-prefix=vault/'];
  // The node of the last server lacks its tagged addresses until that server has synchronized it.
  const compare = () => client.tribuneCommand('migrate', 'verify', '-strict', ...ignored, before);
  expect(await eventually('an equal state', compare)).toContain('no differences');

  await client.api('PUT', '/v1/config', { Kind: 'service-defaults', Name: 'later', Protocol: 'grpc' });
  await applications.haveWritten();
  await first.tribuneCommand('migrate', 'freeze');
  await first.tribuneCommand('migrate', 'export', '-raft-dir', rollback);
  await expect(client.api('PUT', '/v1/kv/late', 'x')).rejects.toThrow('writes are frozen');
  await applications.stop();
  await first.tribuneCommand('snapshot', 'save', after);
  await Promise.all(cluster.servers.map((server) => server.stop('SIGTERM')));
  for (const server of cluster.servers) {
    const raft = join(server.agent.dataFolder, 'raft');
    renameSync(raft, `${raft}.tribune`);
    cpSync(rollback, raft, { recursive: true });
    server.startConsul();
  }
  expect(await applications.lostWrites(client)).toEqual([]);
  expect(await client.api('GET', '/v1/config/service-defaults/later')).toMatchObject({ Protocol: 'grpc' });
  // A server of Consul sometimes resets the connection on which another one has forwarded a request for a snapshot.
  const verify = () => first.tribuneCommand('migrate', 'verify', '-strict', after);
  expect(await eventually("Consul's snapshot", verify)).toContain('no differences');
});

test('new servers follow, one of them from a snapshot, and `consul leave` of the last old one hands over', async () => {
  const settings = { raft_snapshot_threshold: 100, raft_snapshot_interval: '5s', raft_trailing_logs: 200 };
  const [first, second, last] = await start(1_000, { settings });
  await eventually('a compacted log', async () => last.output.includes('compacting logs'));
  const added = [];
  while (added.length < 3) added.push((await cluster.addServer({ follow_consul: true })).startTribune());
  await Promise.all(added.map((server) => server.follows()));
  // The leader leaves first, and may offer its office to a follower.
  for (const server of [last, first]) await server.leave();
  await expectUnnoticed('two old servers have left');
  expect(added.map(({ output }) => output).join()).not.toContain('accepted the cutover');
  await second.leave();
  await expectMigrated(added);
  await expectUnnoticed('the last old server has left');
});

test('a write that Consul has rejected just before the cutover has no effect', async () => {
  cluster = await ProductionCluster.create();
  await cluster.start(0);
  const [first, second, last] = await cluster.leaderLast();
  await replace(first, second);
  const router = { Kind: 'service-router', Name: 'db', Routes: [{ Destination: { Service: 'db' } }] };
  await eventually('the readiness', () => last.tribuneCommand('migrate', 'cutover', '-dry-run'));
  await expect(last.api('PUT', '/v1/config', router)).rejects.toThrow('does not permit advanced routing');
  await transfer(last, first);
  await first.isReady();
  await expect(first.api('GET', '/v1/config/service-router/db')).rejects.toThrow('404');
  expect(first.output).toContain("the state is the same as in Consul's snapshot");
  expect(first.output).not.toContain('repaired');
});

test('an abort before the cutover leaves Consul with every write', async () => {
  const [first, second, last] = await start(1_000);
  await replace(first, second);
  // A server of Consul that stops without leaving fails the writes that it is forwarding.
  applications.observations();
  for (const server of [second, first]) {
    await server.leave();
    rmSync(join(server.agent.dataFolder, 'raft.follower'), { recursive: true });
    server.startConsul();
    await cluster.hasVoters(3);
  }
  await expectUnnoticed('the abort');
  await last.stop();
  expect(await applications.lostWrites(first)).toEqual([]);
});

test("the gRPC calls of Consul's agents get past followers, also in a datacenter with a peer", async () => {
  const [first, second, last] = await start(1_000);
  const [client] = cluster.clients;
  await last.api('POST', '/v1/peering/token', { PeerName: 'other' });
  await replace(first, second);
  // After each failed call, an agent of Consul changes to the server that has failed least recently.
  const errorsAt = async (machine) => {
    const errors = [];
    const ask = () => machine.api('POST', '/v1/operator/raft/transfer-leader?id=nobody');
    for (let count = 0; count < 6; count++) errors.push(await ask().catch(({ message }) => message));
    return errors;
  };
  const ofLeader = expect.stringContaining('for server id nobody');
  expect(await errorsAt(last)).toEqual(Array(6).fill(ofLeader));
  expect(await errorsAt(client)).toEqual(expect.arrayContaining([ofLeader, expect.stringContaining('for peers')]));
});

test('a restart of the last server of Consul is no cutover', async () => {
  const [first, second, last] = await start(1_000);
  await replace(first, second);
  for (const signal of ['SIGTERM', 'SIGKILL']) {
    await last.stop(signal);
    await first.says(`waiting for ${last.name}`);
    last.startConsul();
    await Promise.all([first.follows(), second.follows(), applications.haveWritten()]);
  }
  expect(first.output + second.output).not.toContain('accepted the cutover');
  expect(await applications.lostWrites(last)).toEqual([]);
});

test('all servers are stopped, and start as Tribune', async () => {
  await start(1_000);
  await Promise.all(cluster.servers.map((server) => server.stop()));
  for (const server of cluster.servers) server.startTribune();
  await expectMigrated();
});

describe('no write is lost when a server is killed', () => {
  test("a follower, Consul's leader, and then its last server", async () => {
    const [first, second, last] = await start(1_000);
    await replace(first);
    await first.stop();
    await applications.haveWritten();
    await first.startTribune().follows();
    await last.stop();
    await applications.haveWritten();
    await last.startTribune().follows();
    applications.observations();
    await second.stop();
    second.startTribune();
    await applications.haveWritten();
    const seen = applications.observations();
    process.stderr.write(`the last server of Consul is killed and replaced: ${JSON.stringify(seen)}\n`);
    await expectMigrated();
    expect(await applications.lostLocks()).toEqual([]);
  });

  test('the last server of Consul, for good', async () => {
    const [first, second, last] = await start(1_000);
    await replace(first, second);
    await last.stop();
    for (const server of [first, second]) {
      await server.stop('SIGTERM');
      server.startTribune('-hcl=follow_consul=false');
    }
    await Promise.all([first.isReady(), second.isReady(), applications.haveWritten()]);
    for (const server of [first, second]) expect(await applications.lostWrites(server)).toEqual([]);
  });

  test('the successor, for good', async () => {
    const [first, second, last] = await start(1_000);
    await replace(first, second);
    await transfer(last, first);
    await eventually('the decision', async () => first.currentOutput.includes('accepted the cutover'));
    await first.stop();
    await last.stop('SIGTERM');
    last.startTribune();
    await applications.haveWritten();
    for (const server of [second, last]) expect(await applications.lostWrites(server)).toEqual([]);
  });

  // The steps are too short to be hit from outside exactly, so some kills come after a delay.
  describe.each(['the successor', 'the other follower'])('%s', (victim) => {
    test.each([
      ['in the election', 0],
      ['while the state is sent', 60],
      ['when a majority has accepted', /accepted the cutover/],
      ["when Tribune's Raft begins", /continues the state/],
    ])('%s', async (_step, moment) => {
      const [first, second, last] = await start(KEYS);
      await replace(first, second);
      await transfer(last, first);
      if (typeof moment === 'number') await sleep(moment);
      else await eventually('the step', async () => moment.test(first.currentOutput));
      const killed = victim === 'the successor' ? first : second;
      await killed.stop();
      await sleep(3_000);
      killed.startTribune();
      await applications.haveWritten();
      // If Consul has gone on, this is the cutover.
      await last.stop('SIGTERM');
      last.startTribune();
      await expectMigrated();
    });
  });
});
