import type { Cluster } from './cluster';
import { NAMESPACE, TOKENS, withCluster } from './outside-jest';

async function rolesOf(cluster: Cluster) {
  const { text: address } = await cluster.insist({ path: '/status/leader', token: TOKENS.operator });
  const leader = cluster.servers.find(({ machine }) => address.includes(machine.address));
  return { leader, follower: cluster.servers.find((server) => server !== leader) };
}

test('a client agent without servers fails default reads, and serves stale ones', () =>
  withCluster({ seed: 1 }, async ({ clientAgents: [agent], servers, clients, timeline }) => {
    const read = (path: string) => clients.http(agent, { path, token: TOKENS.application });
    await read('/health/service/local');
    for (const { machine } of servers) machine.losePower();
    await timeline.sleep(30_000);
    expect((await read('/health/service/local')).status).toBe(500);
    expect((await read('/health/service/local?stale')).status).toBe(200);
  }));

test('a follower that has not applied a new token yet accepts it', () =>
  withCluster({ seed: 1, clientAgents: 0 }, async (cluster) => {
    const { clients, network } = cluster;
    const { leader, follower } = await rolesOf(cluster);
    const repair = network.cut(leader.machine, follower.machine);
    const body = { Namespace: NAMESPACE, Policies: [{ Name: 'application' }] };
    const { text } = await cluster.insist({ method: 'PUT', path: '/acl/token', token: TOKENS.operator, body }, leader);
    const token = (JSON.parse(text) as { SecretID: string }).SecretID;
    cluster.timeline.after(50, repair);
    const responses = await Promise.all([
      clients.http(follower, { path: '/kv/missing', token }),
      clients.http(follower, { method: 'PUT', path: '/kv/new', token }),
      clients.http(follower, { method: 'PUT', path: '/txn', token, body: [{ KV: { Verb: 'set', Key: 'new' } }] }),
      clients.call(follower, { service: 'tribune.kv.v1.KV', method: 'Get', token, request: { key: 'new' } }),
      clients.http(follower, { path: '/kv/missing', token: 'unknown' }),
    ]);
    expect(responses).toMatchObject([{ status: 404 }, { status: 200 }, { status: 200 }, { code: 0 }, { status: 403 }]);
  }));

test('an agent starts again after a power failure that follows its first start', () =>
  withCluster({ seed: 1, servers: 1, clientAgents: 0 }, async (cluster) => {
    const [server] = cluster.servers;
    server.machine.losePower();
    await cluster.timeline.sleep(1_000);
    server.start();
    const { text } = await cluster.insist({ path: '/operator/keyring', token: TOKENS.operator });
    expect(text).toContain('"Keys"');
  }));

test('a server that has lost its disk does not conclude that there are no namespaces', () =>
  withCluster({ seed: 1, clientAgents: 0 }, async (cluster) => {
    const { servers, clients, network, timeline } = cluster;
    const { follower } = await rolesOf(cluster);
    follower.machine.replaceDisk();
    const repairs = servers.map(({ machine }) => network.cut(follower.machine, machine));
    await timeline.sleep(1);
    follower.start();
    await timeline.sleep(500);
    expect((await clients.resolve(follower, 'local.service.shop.ns.consul')).code).toBe('SERVFAIL');
    const read = clients.http(follower, { path: '/kv/missing', token: TOKENS.application });
    for (const repair of repairs) repair();
    expect((await read).status).toBe(404);
  }));
