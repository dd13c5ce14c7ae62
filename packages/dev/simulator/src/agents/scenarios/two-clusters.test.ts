import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { foundOtherCluster, TOKENS, untilApart, withCluster } from '../outside-jest';

const BARE = { seed: 1, hasAcls: false, clientAgents: 1 };

const ownerAt = async (cluster: Cluster, agent: SimAgent): Promise<string> =>
  (await cluster.insist({ path: '/kv/owner?raw', token: TOKENS.operator }, agent)).text;

async function restart(cluster: Cluster, ...agents: readonly SimAgent[]): Promise<void> {
  for (const { process } of agents) process.kill();
  await cluster.timeline.sleep(100);
  for (const agent of agents) agent.start();
}

async function clusterTagOf(cluster: Cluster, server: SimAgent): Promise<string | undefined> {
  const { Member } = await cluster.json<{ Member: { Tags: Record<string, string> } }>(server, 'GET /agent/self');
  return Member.Tags.cluster;
}

test('a stray server with a higher term is named with the remedy, and joins once the remedy is applied', () =>
  withCluster(
    { ...BARE, clientAgents: 0, settings: { telemetry: { prometheus_retention_time: '1m' } } },
    async (cluster) => {
      const { servers, timeline } = cluster;
      const leader = await cluster.leader();
      await cluster.json(leader, 'PUT /kv/owner', 'own');
      const [stray] = (await foundOtherCluster(cluster, 1, 5)) as [SimAgent];
      await cluster.json(stray, `PUT /agent/join/${leader.address}`);
      await untilApart(cluster, servers, [stray]);
      await untilApart(cluster, [stray], servers);
      for (const server of [leader, stray])
        expect(server.hasPrinted(/ignoring a server of another cluster.*empty data directory/)).toBe(true);
      const { printed } = await cluster.command(servers[0]!, 'operator autopilot state');
      expect(printed).toMatch(
        /Foreign Servers:\n.*\n +Name: +other-1\n.*\n.*another cluster\n +Remedy: +Stop the server/,
      );
      const metrics = await cluster.ask(leader, 'GET /agent/metrics?format=prometheus');
      expect(metrics.text).toMatch(/^tribune_raft_core_foreign_server\{.*server="other-1".*\} 1$/m);
      expect(await cluster.json(leader, 'GET /catalog/service/consul')).toHaveLength(3);
      expect(await cluster.leader()).toBe(leader);
      expect([await ownerAt(cluster, leader), await ownerAt(cluster, stray)]).toEqual(['own', 'other']);

      stray.machine.replaceDisk();
      await timeline.sleep(1);
      stray.settings = { ...stray.settings, bootstrap_expect: 0, retry_join: [leader.address] };
      stray.start();
      await untilApart(cluster, [...servers, stray], []);
      expect(await ownerAt(cluster, stray)).toBe('own');
    },
  ));

test('a client agent stays with its cluster beside a larger one, through a restart and an outage, until its servers have left', () =>
  withCluster({ ...BARE, servers: 1 }, async (cluster) => {
    const [server, client] = cluster.agents as [SimAgent, SimAgent];
    await cluster.json(client, 'PUT /kv/owner', 'own');
    // An agent that has not settled on a cluster yet takes the largest.
    await cluster.timeline.sleep(3_000);
    expect(client.hasPrinted(/this agent belongs to a cluster/)).toBe(true);
    const others = await foundOtherCluster(cluster, 3, 0);
    await cluster.json(others[0]!, `PUT /agent/join/${client.address}`);
    await untilApart(cluster, [server], others);
    await restart(cluster, client);
    await cluster.timeline.sleep(10_000);
    expect(await ownerAt(cluster, client)).toBe('own');

    server.process.kill();
    await cluster.timeline.sleep(60_000);
    expect((await cluster.ask(client, 'PUT /kv/owner', 'lost')).status).toBe(500);
    server.start();
    expect([await ownerAt(cluster, client), await ownerAt(cluster, others[0]!)]).toEqual(['own', 'other']);

    server.process.kill();
    await cluster.timeline.sleep(30_000);
    await cluster.json(client, `PUT /agent/force-leave/${server.name}`);
    expect(await ownerAt(cluster, client)).toBe('other');
  }));

test.each([false, true])(
  'a client agent that has met a stray server during an outage returns (restarted: %s)',
  (restarts) =>
    withCluster(BARE, async (cluster) => {
      const { servers, timeline } = cluster;
      const client = cluster.clientAgents[0]!;
      await cluster.json(client, 'PUT /kv/owner', 'own');
      await timeline.sleep(3_000);
      for (const { process } of servers) process.kill();
      await timeline.sleep(30_000);
      const [stray] = (await foundOtherCluster(cluster, 1, 0)) as [SimAgent];
      await cluster.json(stray, `PUT /agent/join/${client.address}`);
      await timeline.sleep(5_000);
      if (restarts) await restart(cluster, client);
      for (let count = 0; count < 4; count++) expect(await ownerAt(cluster, client)).toBe('other');
      for (const server of servers) server.start();
      await timeline.sleep(15_000);
      expect(await ownerAt(cluster, client)).toBe('own');
      await cluster.json(client, 'PUT /kv/owner', 'returned');
      expect([await ownerAt(cluster, servers[0]!), await ownerAt(cluster, stray)]).toEqual(['returned', 'other']);
    }),
);

test('a cluster keeps its own ID when it restores the backup of another one, also for a server that misses the restore', () =>
  withCluster({ ...BARE, clientAgents: 0 }, async (cluster) => {
    const { servers } = cluster;
    const leader = await cluster.leader();
    const absent = servers.find((server) => server !== leader)!;
    const [original] = (await foundOtherCluster(cluster, 1, 0)) as [SimAgent];
    const id = await clusterTagOf(cluster, leader);
    absent.process.kill();
    const backup = await cluster.insist({ path: '/snapshot', token: '', encoding: 'latin1' }, original);
    await cluster.json(leader, 'PUT /snapshot', Buffer.from(backup.text, 'latin1'));
    absent.start();
    expect(await ownerAt(cluster, absent)).toBe('other');
    await cluster.json(original, `PUT /agent/join/${leader.address}`);
    await restart(cluster, ...servers);
    await untilApart(cluster, servers, [original]);
    for (const server of servers) expect(await clusterTagOf(cluster, server)).toBe(id);
    expect(await clusterTagOf(cluster, original)).not.toBe(id);
  }));

test.each([1, 2])('a server that founds a cluster after it has joined another stays apart (seed %i)', (seed) =>
  withCluster({ ...BARE, seed, clientAgents: 0 }, async (cluster) => {
    const [stray] = cluster.addCluster(1, { retry_join: cluster.servers.map(({ address }) => address) }) as [SimAgent];
    await untilApart(cluster, cluster.servers, [stray]);
    await untilApart(cluster, [stray], cluster.servers);
  }),
);

test.each([1, 2])('an empty server that two clusters add joins one of them (seed %i)', (seed) =>
  withCluster({ ...BARE, seed, servers: 1, clientAgents: 0 }, async (cluster) => {
    const [server] = cluster.servers as [SimAgent];
    await cluster.json(server, 'PUT /kv/owner', 'own');
    const [other] = (await foundOtherCluster(cluster, 1, 0)) as [SimAgent];
    await cluster.json(other, `PUT /agent/join/${server.address}`);
    const empty = cluster.addServer('empty');
    const [winner, loser] = (await ownerAt(cluster, empty)) === 'own' ? [server, other] : [other, server];
    await untilApart(cluster, [winner, empty], [loser]);
    await untilApart(cluster, [loser], [winner, empty]);
  }),
);
