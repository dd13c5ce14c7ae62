import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '@tribune/testkit';
import type { AgentProcess } from '../../src/agent-process';
import { Child, TRIBUNE } from '../../src/child';
import { split } from '../../src/links/links';
import { plainClient } from '../../src/plain-grpc';
import { ServerCluster } from '../../src/server-cluster';

const ROOT = '11111111-2222-3333-4444-555555555555';
const WITH_ACLS = {
  acl: { enabled: true, default_policy: 'deny', tokens: { initial_management: ROOT, default: ROOT } },
};

/** Runs the scene with a follower and a client agent that `cut` separates from each other and from the other servers. */
async function withCluster(
  configuration: Record<string, unknown>,
  scene: (parts: { leader: AgentProcess; isolated: AgentProcess[]; cut: () => void }) => Promise<void>,
) {
  const cluster = await ServerCluster.start(3, { network: 'proxied', clients: 1, hasGrpc: true, configuration });
  try {
    const leader = await cluster.leader();
    const follower = cluster.followersOf(leader)[0]!;
    const cut = () => {
      for (const one of [cluster.indexOf(follower), 3])
        split(
          cluster.links!,
          [one],
          [0, 1, 2, 3].filter((i) => i !== one),
        );
    };
    await scene({ leader, isolated: [cluster.clients[0]!, follower], cut });
  } finally {
    await cluster.dispose();
  }
}

/** Starts reads that wait. The result checks how they have ended after the cut. */
async function waitingReads(agent: AgentProcess) {
  await agent.http.put('/v1/kv/watched', 'x');
  const index = (await agent.http.decided('GET', '/v1/kv/watched')).headers['x-consul-index'];
  const wait = (mode: string) => agent.http.send('GET', `/v1/kv/watched?index=${index}&wait=10m${mode}`);
  const waiting = [wait(''), wait('&consistent')];
  const stream = await fetch(`http://127.0.0.1:${agent.ports.http}/v1/watch?topic=services`);
  const events = stream.text().catch(() => 'broken off');
  await eventually('the reads wait', async () => {
    return (await agent.http.json<{ Watchers: number }>('/v1/kv/watched?watchers')).Watchers >= waiting.length;
  });
  return async () => {
    expect((await Promise.all(waiting)).map(({ status }) => status)).toEqual([500, 500]);
    expect(await events).toMatch(/event: end\n.*No cluster leader|broken off/);
  };
}

/** Connects as an Envoy. The result checks that the server has sent it away after the cut. */
async function connectedProxy({ http, ports }: AgentProcess) {
  await http.put('/v1/agent/service/register', { Name: 'web', Port: 80, Connect: { SidecarService: {} } });
  const service = 'envoy.service.discovery.v3.AggregatedDiscoveryService';
  const client = plainClient('envoy/service/discovery/v3/ads.proto', service, ports.grpc);
  const stream = client.deltaAggregatedResources();
  const ended = once(stream, 'error').finally(() => client.close());
  const node = { id: 'web-sidecar-proxy', cluster: 'web' };
  stream.write({ node, typeUrl: 'type.googleapis.com/envoy.config.cluster.v3.Cluster' });
  await once(stream, 'data');
  return async () => expect((await ended)[0].message).toMatch(/RESOURCE_EXHAUSTED: this server has no leader/);
}

test.concurrent('without ACLs, waiting reads and proxy streams of agents that are cut off fail, and stale reads go on', () =>
  withCluster({}, async ({ isolated, cut }) => {
    const ends = [await connectedProxy(isolated[1])];
    for (const agent of isolated) ends.push(await waitingReads(agent));
    cut();
    for (const expectEnd of ends) await expectEnd();
    for (const { http } of isolated) expect((await http.send('GET', '/v1/kv/watched?stale')).status).toBe(200);
  }));

test.concurrent('with ACLs they fail, too, and the work under locks and semaphores ends before the next begins', () =>
  withCluster(WITH_ACLS, async ({ leader, isolated, cut }) => {
    const commands: Child[] = [];
    const file = (name: string) => join(leader.folder, name);
    const lock = (agent: AgentProcess, ...words: string[]) =>
      commands.push(new Child('lock', [TRIBUNE, 'lock', `-http-addr=127.0.0.1:${agent.ports.http}`, ...words]));
    const stubborn = (name: string) => `trap '' TERM; while touch ${file(name)}; do sleep 0.2; done`;
    const exist = (...names: string[]) =>
      eventually(`${names.join()} run`, async () => names.every((name) => existsSync(file(name))));
    try {
      lock(isolated[0]!, 'mutex', stubborn('holder'));
      for (const [at, agent] of isolated.entries()) lock(agent, '-n=2', 'pool', stubborn(`place${at}`));
      await exist('holder', 'place0', 'place1');
      lock(leader, 'mutex', `touch ${file('next')}`);
      lock(leader, '-n=2', 'pool', `touch ${file('next-place')}`);
      const ends = [];
      for (const agent of isolated) ends.push(await waitingReads(agent));
      cut();
      for (const expectEnd of ends) await expectEnd();
      await exist('next', 'next-place');
      const touchedMs = (name: string) => statSync(file(name)).mtimeMs;
      // Work that still ran would touch its file again in this time.
      await sleep(1_000);
      expect(touchedMs('holder')).toBeLessThan(touchedMs('next'));
      expect(Math.max(touchedMs('place0'), touchedMs('place1'))).toBeLessThan(touchedMs('next-place'));
    } finally {
      await Promise.all(commands.map((command) => command.stop('SIGKILL')));
    }
  }));

test.concurrent('a client agent leaves a server that it still reaches but that has lost the others', async () => {
  const cluster = await ServerCluster.start(3, { network: 'proxied', clients: 1, configuration: WITH_ACLS });
  try {
    const { http, ports } = cluster.clients[0]!;
    const resolver = new Resolver({ timeout: 2_000, tries: 1 });
    resolver.setServers([`127.0.0.1:${ports.dns}`]);
    const register = (via: AgentProcess, Address: string) =>
      via.http.send('PUT', '/v1/catalog/register', JSON.stringify({ Node: 'n', Address, Service: { Service: 'web' } }));
    const query = JSON.stringify({ Name: 'web', Service: { Service: 'web' } });
    await eventually('the query exists', async () => (await http.send('POST', '/v1/query', query)).status === 200);
    // The agent forwards the first of these over its tunnel, and the second by gRPC.
    const reads = [
      async () => (await http.send('GET', '/v1/query/web/execute?stale')).text,
      async () => (await resolver.resolve4('web.query.consul')).join(),
    ];
    const reachesAgent = async (via: AgentProcess, address: string) => {
      await eventually('the write', async () => (await register(via, address)).status === 200);
      for (const read of reads) await eventually(address, async () => (await read()).includes(address));
    };
    await reachesAgent(cluster.servers[0]!, '127.0.9.9');
    // One of the three is the agent's server.
    for (const lost of [0, 1, 2]) {
      const others = [0, 1, 2].filter((i) => i !== lost);
      const index = (await http.decided('GET', '/v1/session/list')).headers['x-consul-index'];
      const forwardedWait = http.send('GET', `/v1/session/list?stale&index=${index}&wait=10m`);
      split(cluster.links!, [lost], others);
      await reachesAgent(cluster.servers[others[0]!]!, `127.0.9.${lost + 1}`);
      await http.put('/v1/session/create', { Name: `without-${lost}`, Node: 'n', Checks: [] });
      expect((await forwardedWait).text).toContain(`without-${lost}`);
      cluster.links!.heal();
    }
    expect((await http.send('GET', '/v1/query/web/execute')).text).toContain('127.0.9.3');
  } finally {
    await cluster.dispose();
  }
});
