import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { NAMESPACE, TOKENS, withCluster } from '../outside-jest';
import { CATALOG } from '../workloads/subjects';

const SIDECAR = { Name: 'web', Port: 80, Connect: { SidecarService: {} } };

/** Returns what repairs the links. */
function cutOff({ network, servers }: Cluster, { machine }: SimAgent): () => void {
  const repairs = servers.flatMap((other) => [
    network.cut(machine, other.machine),
    network.cut(other.machine, machine),
  ]);
  return () => repairs.forEach((repair) => repair());
}

/** Connects as an Envoy until the first response. Returns 'served', or the error. */
async function askAsProxy({ clients }: Cluster, agent: SimAgent): Promise<string> {
  const service = 'envoy.service.discovery.v3.AggregatedDiscoveryService';
  const served = new AbortController();
  const call = { service, method: 'DeltaAggregatedResources', token: '' } as const;
  const { text } = await clients.stream(agent, call, served.signal, (stream) => {
    const node = { id: 'web-sidecar-proxy', cluster: 'web' };
    stream.write({ node, typeUrl: 'type.googleapis.com/envoy.config.cluster.v3.Cluster' });
    stream.on('data', () => served.abort());
  });
  return served.signal.aborted ? 'served' : text;
}

const withProxy = (scenario: (cluster: Cluster, agent: SimAgent, server: SimAgent) => Promise<void>) => () =>
  withCluster({ seed: 1, hasAcls: false, servers: 1, clientAgents: 1 }, async (cluster) => {
    const agent = cluster.clientAgents[0]!;
    await cluster.json(agent, 'PUT /agent/service/register', SIDECAR);
    await scenario(cluster, agent, cluster.servers[0]!);
  });

test(
  'a proxy that has connected during a partition is served soon after its end',
  withProxy(async (cluster, agent) => {
    const { timeline } = cluster;
    const repairedMs = timeline.nowMs + 32_000;
    timeline.after(32_000, cutOff(cluster, agent));
    while ((await askAsProxy(cluster, agent)) !== 'served') await timeline.sleep(500);
    expect(timeline.nowMs - repairedMs).toBeLessThan(6_000);
  }),
);

test(
  'the first stream of a proxy after a power failure of its server is served',
  withProxy(async (cluster, agent, server) => {
    expect(await askAsProxy(cluster, agent)).toBe('served');
    await cluster.timeline.sleep(100);
    server.machine.losePower();
    await cluster.timeline.sleep(10);
    server.start();
    await cluster.leader();
    expect(await askAsProxy(cluster, agent)).toBe('served');
  }),
);

test('of the services that a cut-off agent has accepted, a new namespace keeps those whose tokens still exist', () =>
  withCluster({ seed: 1, servers: 1, clientAgents: 1 }, async (cluster) => {
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    // The agent's token was unknown at its start. It tries again after 30 s, and only then can it read the namespace.
    await cluster.timeline.sleep(31_000);
    await cluster.json(agent, 'GET /agent/services');
    const repair = cutOff(cluster, agent);
    await cluster.json(server, `DELETE /namespace/${NAMESPACE}`);
    await cluster.insist(
      { method: 'PUT', path: '/namespace', token: TOKENS.operator, body: { Name: NAMESPACE } },
      server,
    );
    for (const [Name, token] of Object.entries({ kept: TOKENS.operator, former: TOKENS.application })) {
      const body = { ...SIDECAR, Name, Namespace: NAMESPACE, Check: { TTL: '1h' } };
      await cluster.insist({ method: 'PUT', path: '/agent/service/register', token, body }, agent);
    }
    repair();
    const namesAt = async (at: SimAgent, path: string) =>
      Object.keys(await cluster.json<object>(at, `GET ${path}?ns=${NAMESPACE}`));
    await cluster.until('the sync', async () => (await namesAt(server, '/catalog/services')).includes('kept'));
    await cluster.until('the removal', async () => !(await namesAt(agent, '/agent/services')).includes('local'));
    expect(await namesAt(agent, '/agent/services')).toEqual(['kept', 'kept-sidecar-proxy']);
    expect(await namesAt(agent, '/agent/checks')).toContain('service:kept');
  }));

test('a server without any state does not say that a service or a prepared query is missing', () =>
  withCluster({ seed: 1, hasAcls: false, servers: 1, clientAgents: 0 }, async (cluster) => {
    const server = cluster.servers[0]!;
    server.machine.replaceDisk();
    await cluster.timeline.sleep(10);
    server.settings = { ...server.settings, bootstrap_expect: 3 };
    server.start();
    await cluster.timeline.sleep(1_000);
    for (const mode of ['stale', 'cached', 'cached'])
      expect((await cluster.ask(server, `GET /catalog/service/web?${mode}`)).status).toBe(500);
    expect((await cluster.ask(server, 'GET /query/web/execute?stale')).status).toBe(500);
    for (const name of ['web.query.consul', 'web.service.consul'])
      expect((await cluster.clients.resolve(server, name)).code).toBe('SERVFAIL');
    const call = {
      service: CATALOG,
      method: 'Instances',
      token: '',
      request: { service: 'web', consistency: 'STALE' },
    };
    expect((await cluster.clients.call(server, call)).text).toBe('no cluster leader');
  }));
