import type { SimAgent } from './agent';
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
    // Gossip can take longer than the default of 7 s to bring the server back.
    follower.configure({ performance: { rpc_hold_timeout: '60s' } });
    follower.machine.replaceDisk();
    const repairs = servers.map(({ machine }) => network.cut(follower.machine, machine));
    await timeline.sleep(1);
    follower.start();
    await timeline.sleep(500);
    expect((await clients.resolve(follower, 'local.service.shop.ns.consul')).code).toBe('SERVFAIL');
    const read = clients.http(follower, { path: '/kv/missing', token: TOKENS.application });
    const write = clients.http(follower, { method: 'PUT', path: '/kv/early', token: TOKENS.application });
    for (const repair of repairs) repair();
    expect([(await read).status, (await write).status]).toEqual([404, 200]);
    expect((await clients.http(follower, { path: '/kv/early', token: TOKENS.application })).status).toBe(200);
  }));

/** Returns the text of each message of a gRPC watch of keys, and its final status. It resumes, so it needs no leader. */
function watchKeys({ clients }: Cluster, agent: SimAgent, token: string) {
  const messages: string[] = [];
  const request = { prefix: '', fromRevision: 1, history: 'of another cluster' };
  const call = { service: 'tribune.kv.v1.KV', method: 'Watch', token, request } as const;
  const ended = clients.stream(agent, call, AbortSignal.any([]), (stream) =>
    stream.on('data', (message) => messages.push(JSON.stringify(message))),
  );
  return { messages, ended };
}

test('a watch or a stream gets nothing that was written after the deletion of its token, even if its server applies both at once', () =>
  withCluster({ seed: 1, clientAgents: 0 }, async (cluster) => {
    const { leader, follower } = await rolesOf(cluster);
    const repairs = cluster.servers.map(({ machine }) => cluster.network.cut(machine, follower.machine));
    // Once the leader has given up the connection, it keeps all entries for one message.
    await cluster.timeline.sleep(15_000);
    const watch = watchKeys(cluster, follower, TOKENS.application);
    let events = '';
    const received = (text: string) => (events += text);
    const stream = cluster.clients.http(follower, { path: '/watch?topic=kv:', token: TOKENS.application, received });
    await cluster.insist({ method: 'PUT', path: '/kv/before', token: TOKENS.application }, leader);
    const path = `/acl/token/a${TOKENS.application.slice(1)}?ns=shop`;
    await cluster.insist({ method: 'DELETE', path, token: TOKENS.operator }, leader);
    await cluster.insist({ method: 'PUT', path: '/kv/secret?ns=shop', token: TOKENS.operator }, leader);
    await cluster.timeline.sleep(100);
    for (const repair of repairs) repair();
    expect((await watch.ended).code).toBe(0);
    expect(watch.messages[0]).toContain('snapshot');
    expect(watch.messages.join()).not.toContain('secret');
    await stream;
    expect(events).toMatch(/^event: snapshot/m);
    expect(events).not.toContain('secret');
  }));

test('a new watch fails in time at a client agent whose packets to its server are dropped', () =>
  withCluster({ seed: 1, servers: 1 }, async (cluster) => {
    const { clients, network, timeline } = cluster;
    const [server, agent] = cluster.agents;
    await timeline.sleep(3_000);
    await clients.call(agent, { service: 'tribune.kv.v1.KV', method: 'List', token: TOKENS.application, request: {} });
    // Gossip goes on through the other client agent, so the server stays known.
    network.cut(agent.machine, server.machine);
    network.cut(server.machine, agent.machine);
    // The open connection is given up during this watch, and the next one never gets through.
    await watchKeys(cluster, agent, TOKENS.application).ended;
    await timeline.sleep(2_000);
    const { ended } = watchKeys(cluster, agent, TOKENS.application);
    const result = await Promise.race([ended, timeline.sleep(30_000)]);
    expect(result).toEqual({ code: 14, text: expect.stringContaining('no connection was established') });
  }));
