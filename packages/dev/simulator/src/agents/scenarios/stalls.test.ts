import { NAMESPACE, TOKENS, withCluster } from '../outside-jest';
import { KV } from '../workloads/subjects';

const METRICS = { telemetry: { prometheus_retention_time: '1m' } };
const UNKNOWN = expect.stringContaining('may or may not have been executed');

const termOf = async (cluster, server) => (await cluster.json(server, 'GET /agent/self')).Stats.raft.term;
const grpc = ({ clients }, agent, service, method, request) =>
  clients.call(agent, { service, method, token: TOKENS.operator, request });
const servingAt = async (cluster, agent) =>
  (await grpc(cluster, agent, 'grpc.health.v1.Health', 'Check', { service: '' })).response.status;
const gaugeAt = async (cluster, server, name) => {
  const { text } = await cluster.ask(server, 'GET /agent/metrics?format=prometheus');
  return Number(new RegExp(`^${name}(?:\\{.*\\})? (\\S+)$`, 'm').exec(text)?.[1]);
};

test.each([
  ['every server', () => true],
  ['the leader', (server, leader) => server === leader],
  ['the followers', (server, leader) => server !== leader],
])('disks of %s that need up to three seconds for a write cause no election', (_name, isSlow) =>
  withCluster({ seed: 1, clientAgents: 0, layout: 'combined' }, async (cluster) => {
    const { servers, timeline } = cluster;
    const leader = await cluster.leader();
    const term = await termOf(cluster, leader);
    for (const server of servers) if (isSlow(server, leader)) server.machine.disk.slowness = 2_000;
    const endMs = timeline.nowMs + 40_000;
    const write = async (key) => {
      for (; timeline.nowMs < endMs; await timeline.sleep(200)) await cluster.json(leader, `PUT /kv/${key}`, 'value');
    };
    await Promise.all(['a', 'b', 'c', 'd'].map(write));
    expect(await termOf(cluster, leader)).toBe(term);
  }),
);

test.each(['combined', 'apart'])('%s servers whose disks hang fail every write in time, and say so', (layout) =>
  withCluster({ seed: 1, clientAgents: 1, layout, settings: METRICS }, async (cluster) => {
    const { agents, servers, timeline } = cluster;
    const leader = await cluster.leader();
    await timeline.sleep(5_000);
    const { ID: session } = await cluster.json(leader, `PUT /session/create?ns=${NAMESPACE}`, { NodeChecks: [] });
    for (const agent of agents) expect(await servingAt(cluster, agent)).toBe('SERVING');
    const term = await termOf(cluster, leader);

    for (const { machine } of servers) machine.disk.latencyMs = () => 60_000;
    const sentMs = timeline.nowMs;
    const writes = agents.flatMap((agent) => [
      cluster.ask(agent, 'PUT /kv/key', 'value'),
      cluster.ask(agent, 'PUT /txn', [{ KV: { Verb: 'set', Key: 'key', Value: '' } }]),
      cluster.ask(agent, 'PUT /acl/policy', { Name: `of-${agent.name}` }),
      cluster.ask(agent, 'PUT /config', { Kind: 'service-defaults', Name: agent.name }),
      grpc(cluster, agent, KV, 'Put', { key: 'key', value: Buffer.from('value') }),
      grpc(cluster, agent, 'tribune.session.v1.Sessions', 'Create', {}),
      grpc(cluster, agent, 'tribune.session.v1.Sessions', 'Lock', { key: agent.name, session }),
    ]);
    await timeline.sleep(7_000);
    for (const agent of agents) {
      const { status, text } = await cluster.ask(agent, 'GET /operator/autopilot/health');
      expect([status, JSON.parse(text)]).toMatchObject([429, { Healthy: false, FailureTolerance: 0 }]);
      expect(await servingAt(cluster, agent)).toBe('NOT_SERVING');
    }
    for (const server of servers) {
      expect(await gaugeAt(cluster, server, 'tribune_raft_stalled_seconds')).toBeGreaterThan(5);
      expect(await gaugeAt(cluster, server, 'tribune_raft_core_healthy')).toBe(0);
    }
    expect((await Promise.all(writes)).map(({ text }) => text)).toEqual(writes.map(() => UNKNOWN));
    expect(timeline.nowMs - sentMs).toBeLessThan(30_000);

    for (const { machine } of servers) delete machine.disk.latencyMs;
    await cluster.insist({ path: '/operator/autopilot/health', token: TOKENS.operator }, leader);
    for (const agent of agents)
      await cluster.until('SERVING', async () => (await servingAt(cluster, agent)) === 'SERVING');
    expect(await termOf(cluster, leader)).toBe(term);
  }),
);

test('a server without a leader calls no server healthy, and invents no figures', () =>
  withCluster({ seed: 1, clientAgents: 0, layout: 'combined' }, async (cluster) => {
    const [survivor, ...others] = cluster.servers;
    for (const { process } of others) process.kill();
    await cluster.timeline.sleep(1_500);
    const { status, text } = await cluster.ask(survivor, 'GET /operator/autopilot/health');
    const unknown = { Healthy: false, LastContact: '-1ns', LastIndex: 0 };
    expect([status, JSON.parse(text)]).toMatchObject([429, { Healthy: false, Servers: [unknown, unknown, unknown] }]);
  }));
