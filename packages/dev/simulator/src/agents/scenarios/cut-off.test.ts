import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { TOKENS, withCluster } from '../outside-jest';
import { SNAPSHOTS } from '../variation/switches';

const ROOT = TOKENS.operator;
const acl = { enabled: true, default_policy: 'deny', tokens: { initial_management: ROOT, default: ROOT } };

/** Returns what repairs the links. */
function cutOff({ network }: Cluster, { machine }: SimAgent, others: readonly SimAgent[]): () => void {
  const repairs = others.flatMap((other) => [network.cut(machine, other.machine), network.cut(other.machine, machine)]);
  return () => repairs.forEach((repair) => repair());
}

/** Starts reads that wait. The result checks how they have ended after the cut. */
async function waitingReads(cluster: Cluster, agent: SimAgent): Promise<() => Promise<void>> {
  await cluster.json(agent, 'PUT /kv/watched', 'x');
  const { index } = await cluster.ask(agent, 'GET /kv/watched');
  const waiting = ['', '&consistent'].map((mode) =>
    cluster.ask(agent, `GET /kv/watched?index=${index}&wait=10m${mode}`),
  );
  let events = '';
  const received = (text: string) => (events += text);
  const stream = cluster.clients.http(agent, { path: '/watch?topic=services', token: '', received });
  await cluster.until('the reads wait', async () => {
    return (await cluster.json<{ Watchers: number }>(agent, 'GET /kv/watched?watchers')).Watchers >= waiting.length;
  });
  return async () => {
    expect((await Promise.all(waiting)).map(({ status }) => status)).toEqual([500, 500]);
    expect((await stream).status === 0 ? 'broken off' : events).toMatch(/event: end\n.*No cluster leader|broken off/);
  };
}

/** Connects as an Envoy. The result checks that the server has sent it away after the cut. */
async function connectedProxy(cluster: Cluster, agent: SimAgent): Promise<() => Promise<void>> {
  await cluster.json(agent, 'PUT /agent/service/register', { Name: 'web', Port: 80, Connect: { SidecarService: {} } });
  const service = 'envoy.service.discovery.v3.AggregatedDiscoveryService';
  const call = { service, method: 'DeltaAggregatedResources', token: '' } as const;
  let isServed = false;
  const ended = cluster.clients.stream(agent, call, AbortSignal.any([]), (stream) => {
    const node = { id: 'web-sidecar-proxy', cluster: 'web' };
    stream.write({ node, typeUrl: 'type.googleapis.com/envoy.config.cluster.v3.Cluster' });
    stream.on('data', () => (isServed = true));
  });
  await cluster.until('the first clusters', () => isServed);
  return async () =>
    expect(await ended).toEqual({ code: 8, text: expect.stringMatching(/^this server has no leader/) });
}

test('without ACLs, waiting reads and proxy streams of agents that are cut off fail, and stale reads go on', () =>
  withCluster({ seed: 1, hasAcls: false, clientAgents: 1 }, async (cluster) => {
    const leader = await cluster.leader();
    const follower = cluster.servers.find((server) => server !== leader)!;
    const isolated = [cluster.clientAgents[0]!, follower];
    const ends = [await connectedProxy(cluster, follower)];
    for (const agent of isolated) ends.push(await waitingReads(cluster, agent));
    for (const agent of isolated) cutOff(cluster, agent, cluster.agents);
    for (const expectEnd of ends) await expectEnd();
    for (const agent of isolated) expect((await cluster.ask(agent, 'GET /kv/watched?stale')).status).toBe(200);
  }));

test('a client agent leaves a server that it still reaches but that has lost the others', () =>
  withCluster({ seed: 1, hasAcls: false, clientAgents: 1, settings: { acl } }, async (cluster) => {
    const { servers, clients, timeline } = cluster;
    const client = cluster.clientAgents[0]!;
    await cluster.json(client, 'POST /query', { Name: 'web', Service: { Service: 'web' } });
    // The agent forwards the first of these over its tunnel, and the second by gRPC.
    const reads = [
      async () => (await cluster.ask(client, 'GET /query/web/execute?stale')).text,
      async () => (await clients.resolve(client, 'web.query.consul')).addresses.join(),
    ];
    const reachesAgent = async (others: readonly SimAgent[], Address: string) => {
      const registration = { Node: 'n', Address, Service: { Service: 'web' } };
      await cluster.json(await cluster.leader(others), 'PUT /catalog/register', registration);
      for (const read of reads) await cluster.until(Address, async () => (await read()).includes(Address));
    };
    await reachesAgent(servers, '10.9.0.9');
    // One of the three is the agent's server.
    for (const [at, lost] of servers.entries()) {
      const others = servers.filter((server) => server !== lost);
      const { index } = await cluster.ask(client, 'GET /session/list');
      const forwardedWait = cluster.ask(client, `GET /session/list?stale&index=${index}&wait=10m`);
      const repair = cutOff(cluster, lost, others);
      await reachesAgent(others, `10.9.0.${at + 1}`);
      await cluster.json(client, 'PUT /session/create', { Name: `without-${at}`, Node: 'n', Checks: [] });
      expect((await forwardedWait).text).toContain(`without-${at}`);
      repair();
      await timeline.sleep(5_000);
    }
    expect((await cluster.ask(client, 'GET /query/web/execute')).text).toContain('10.9.0.3');
  }));

test('a server that is cut off stops in order, although all its components use up their grace periods', () => {
  const serverSettings = { snapshot_agent: { local_storage: { path: SNAPSHOTS.path } } };
  return withCluster({ seed: 1, clientAgents: 0, layout: 'combined', serverSettings }, async (cluster) => {
    const [server, ...others] = cluster.servers;
    await cluster.timeline.sleep(10_000);
    cutOff(cluster, server, others);
    await cluster.timeline.sleep(3_000);
    void cluster.ask(server, 'GET /kv/waiting');
    void cluster.clients.call(server, {
      service: 'tribune.kv.v1.KV',
      method: 'Get',
      token: ROOT,
      request: { key: 'a' },
    });
    await cluster.timeline.sleep(100);
    const startMs = cluster.timeline.nowMs;
    await server.stop();
    expect([cluster.timeline.nowMs - startMs > 5_000, server.failures]).toEqual([true, []]);
  });
});
