import { resourcesOf, TOKENS, withCluster } from '../outside-jest';

const LARGE_BYTES = 2_000;
const SNAPSHOTS = { raft_trailing_logs: 1, raft_snapshot_threshold: 2 };
const KV = 'tribune.kv.v1.KV';

test('a follower that gets heartbeats but no entries fails waiting and new reads, and reports its lag', () =>
  withCluster({ seed: 1, clientAgents: 0 }, async (cluster) => {
    const { clients, network, timeline } = cluster;
    const leader = await cluster.leader();
    const follower = cluster.servers.find((server) => server !== leader)!;
    await cluster.json(leader, 'PUT /kv/key', 'small');
    const { index } = await cluster.ask(follower, 'GET /kv/key');
    const waiting = cluster.ask(follower, `GET /kv/key?index=${index}&wait=10m`);
    await timeline.sleep(1_000);

    const repair = network.cut(leader.machine, follower.machine, LARGE_BYTES);
    await cluster.json(leader, 'PUT /kv/key', Buffer.from(timeline.random.bytes(2 * LARGE_BYTES)));
    const writtenMs = timeline.nowMs;
    const reads = Promise.all([
      cluster.ask(follower, 'GET /kv/key'),
      cluster.ask(follower, `GET /kv/key?index=${index}&wait=10m`),
      cluster.ask(follower, 'PUT /txn', [{ KV: { Verb: 'get', Key: 'key' } }]),
      clients.call(follower, { service: KV, method: 'Get', token: TOKENS.operator, request: { key: 'key' } }),
    ]);
    expect((await waiting).status).toBe(500);
    expect(timeline.nowMs - writtenMs).toBeLessThan(20_000);
    const { headers } = await cluster.ask(follower, 'GET /kv/key?stale');
    expect(Number(headers!['x-consul-lastcontact'])).toBeGreaterThan(5_000);
    expect(await reads).toMatchObject([{ status: 500 }, { status: 500 }, { status: 500 }, { code: 14 }]);
    expect(timeline.nowMs - writtenMs).toBeLessThan(30_000);

    repair();
    await cluster.until('a read', async () => (await cluster.ask(follower, 'GET /kv/key')).status === 200);
    const current = await cluster.ask(follower, 'GET /kv/key?stale');
    expect(Number(current.headers!['x-consul-lastcontact'])).toBeLessThan(2_000);
  }));

test('a leader that has lost its followers reports the time since they answered', () =>
  withCluster({ seed: 1, clientAgents: 0, hasAcls: false }, async (cluster) => {
    await cluster.timeline.sleep(60_000);
    const leader = await cluster.leader();
    for (const server of cluster.servers) if (server !== leader) server.machine.losePower();
    await cluster.timeline.sleep(10_000);
    const { headers } = await cluster.ask(leader, 'GET /catalog/nodes?stale');
    expect(Math.round(Number(headers!['x-consul-lastcontact']) / 2_000)).toBe(5);
  }));

test('a read fails in time although each of its attempts reaches a server, which is then lost', () =>
  withCluster({ seed: 1, servers: 1 }, async (cluster) => {
    const { network, timeline } = cluster;
    const [{ machine: server }, agent] = cluster.agents;
    await cluster.json(agent, 'PUT /session/create', { Name: 'n'.repeat(2 * LARGE_BYTES), NodeChecks: [] });
    await timeline.sleep(3_000);
    // Each response stalls its connection, which is given up after 6 s. Gossip goes on through the other client agent.
    network.cut(server, agent.machine, LARGE_BYTES);
    for (const fromMs of [5_000, 17_500])
      timeline.after(fromMs, () => timeline.after(6_500, network.cut(server, agent.machine)));
    const sentMs = timeline.nowMs;
    expect(await cluster.ask(agent, 'GET /session/list')).toMatchObject({ status: 500, text: 'No cluster leader' });
    expect(timeline.nowMs - sentMs).toBeLessThanOrEqual(25_100);
  }));

test('a leader keeps nothing of the snapshots that it has sent', () =>
  withCluster({ seed: 1, hasAcls: false, clientAgents: 0, settings: SNAPSHOTS }, async (cluster) => {
    const leader = await cluster.leader();
    const follower = cluster.servers.find((server) => server !== leader)!;
    const metadataAfterTransfer = async (): Promise<number> => {
      await follower.stop();
      for (let count = 0; count < 8; count++) await cluster.json(leader, 'PUT /kv/key', 'value');
      await cluster.timeline.sleep(1_000);
      follower.start();
      await cluster.until('a snapshot', () => follower.hasPrinted(/snapshot installed/));
      await cluster.timeline.sleep(3_000);
      return Object.entries(resourcesOf([leader])[0]!.entries!).find(([place]) => place.includes('/metadata.js'))![1];
    };
    const first = await metadataAfterTransfer();
    expect(await metadataAfterTransfer()).toBeLessThanOrEqual(first);
  }));
