import { deepStrictEqual, equal, match, ok } from 'node:assert';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { DAY_MS, type Drill } from './drill';

/** `advertise_addr_ipv6` only tags an IPv4 agent, whose node stays healthy. */
export const taggedAddress: Drill = {
  cluster: { servers: 1, clientAgents: 1, hasAcls: false, settings: { advertise_addr_ipv6: 'fd00::7' } },
  async run(cluster) {
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    await cluster.timeline.sleep(15_000);
    deepStrictEqual(await cluster.json(server, 'GET /health/state/critical'), []);
    deepStrictEqual((await cluster.clients.resolve(server, `${agent.name}.node.consul`)).addresses, [agent.address]);
    match((await cluster.ask(server, `GET /catalog/node/${agent.name}`)).text, /"lan_ipv6": ?"fd00::7"/);
  },
};

/** Checks that an agent responds at this address by HTTP, gRPC and DNS. */
async function expectService({ clients }: Cluster, agent: SimAgent, address: string): Promise<void> {
  const there = Object.create(agent, { address: { value: address } }) as SimAgent;
  equal((await clients.http(there, { path: '/catalog/nodes', token: '' })).status, 200, `HTTP fails at ${address}`);
  const { code, text } = await clients.call(there, {
    service: 'grpc.health.v1.Health',
    method: 'check',
    token: '',
    request: {},
  });
  equal(code, 0, `gRPC fails at ${address}: ${text}`);
  equal((await clients.resolve(there, `${agent.name}.node.consul`)).code, 'NOERROR', `DNS fails at ${address}`);
  clients.disconnect(there);
}

const allPassing = (cluster: Cluster): Promise<void> =>
  cluster.until(
    'all nodes',
    async () =>
      (await cluster.json<unknown[]>(cluster.agents[0]!, 'GET /health/state/passing')).length === cluster.agents.length,
  );

/** `0.0.0.0` accepts clients of both families. */
export const dualStack: Drill = {
  cluster: { servers: 1, clientAgents: 1, hasAcls: false },
  async run(cluster) {
    await allPassing(cluster);
    for (const [at, agent] of cluster.agents.entries()) {
      const second = `fd00::${at + 1}`;
      cluster.network.attach(agent.machine, second);
      for (const address of [agent.address, second]) await expectService(cluster, agent, address);
    }
  },
};

/** A cluster with TLS works on machines that have only IPv6, also after the loss of a server. */
export const onlyIpv6: Drill = {
  cluster: { clientAgents: 1, hasAcls: false, isIpv6: true },
  async run(cluster) {
    const agent = cluster.clientAgents[0]!;
    await allPassing(cluster);
    for (const one of cluster.agents) await expectService(cluster, one, one.address);
    const leader = await cluster.json<string>(agent, 'GET /status/leader');
    cluster.servers.find(({ address }) => leader === `[${address}]:8300`)!.machine.losePower();
    await cluster.until('a write', async () => (await cluster.ask(agent, 'PUT /kv/a')).status === 200);
  },
};

/** The only server starts with its data after more than a week. */
export const loneServer: Drill = {
  cluster: { servers: 1, clientAgents: 0, hasAcls: false },
  async run(cluster) {
    const { timeline, applications } = cluster;
    const server = cluster.servers[0]!;
    await cluster.json(server, 'PUT /kv/kept', 'value');
    await server.stop();
    await applications.machine.suspend(timeline.between(8, 100) * DAY_MS);
    server.start();
    equal((await cluster.insist({ path: '/kv/kept?raw', token: '' })).text, 'value');
  },
};

/** When all servers are rebuilt, what a client agent still gossips about the former ones costs none of them its vote. */
export const oldGossip: Drill = {
  cluster: { hasAcls: false },
  async run(cluster) {
    const { timeline, servers } = cluster;
    await timeline.sleep(5_000);
    for (const { machine } of servers) machine.replaceDisk();
    await timeline.sleep(timeline.between(10, 2_000));
    for (const server of servers) server.start();
    await cluster.leader();
    for (const endMs = timeline.nowMs + 12_000; timeline.nowMs < endMs; await timeline.sleep(100)) {
      const { status, text } = await cluster.ask(timeline.pick(servers), 'GET /operator/raft/configuration');
      ok(status !== 200 || text.match(/"Voter": ?true/g)?.length === servers.length, `the voters are ${text}`);
    }
  },
};
