import type { Cluster } from '../cluster';
import { DATA_DIR, Envoy, NAMESPACE, TOKENS, withCluster } from '../outside-jest';

const SMALL = { seed: 1, servers: 1, clientAgents: 1 };
const SIDECAR = 'gate-sidecar-proxy';

/** Starts a proxy at the client agent, which reconnects until it is stopped. */
function start(cluster: Cluster, token: string = TOKENS.application, id = SIDECAR) {
  const envoy = new Envoy({ id, namespace: cluster.namespace, token });
  const running = new AbortController();
  void (async () => {
    for (; !running.signal.aborted; await cluster.timeline.sleep(1_000))
      await envoy.connect(cluster.clients, cluster.clientAgents[0]!, running.signal);
  })();
  return Object.assign(envoy, { stop: () => running.abort() });
}

/** Returns what a new proxy has after five seconds. */
async function fresh(cluster: Cluster, token?: string, id?: string): Promise<string> {
  const envoy = start(cluster, token, id);
  await cluster.timeline.sleep(5_000);
  envoy.stop();
  return envoy.configuration;
}

function register(cluster: Cluster, Name: string, upstreams: readonly object[], agent = cluster.clientAgents[0]!) {
  const Upstreams = upstreams.map((one, at) => ({ ...one, LocalBindPort: 9100 + at }));
  const body = { Name, Port: 80, Connect: { SidecarService: { Proxy: { Upstreams } } } };
  return cluster.insist({ method: 'PUT', path: '/agent/service/register', token: TOKENS.application, body }, agent);
}

const write = (cluster: Cluster, Kind: string, Name: string, fields: object) =>
  cluster.json(cluster.servers[0]!, `PUT /config?ns=${NAMESPACE}`, { Kind, Name, ...fields });

test('an invalid or unreachable upstream keeps nothing else from a proxy, and a correction repairs it', () =>
  withCluster(SMALL, async (cluster) => {
    const rejections = () => cluster.json<object[]>(cluster.servers[0]!, `GET /connect/rejections?ns=${NAMESPACE}`);
    const LoadBalancer = { Policy: 'least_request', LeastRequestConfig: { ChoiceCount: 1 } };
    await write(cluster, 'service-resolver', 'bad', { LoadBalancer });
    const upstreams = ['one', 'bad', 'two'].map((DestinationName) => ({ DestinationName }));
    await register(cluster, 'gate', [...upstreams, { DestinationName: 'far', Datacenter: 'misspelled' }]);
    const envoy = start(cluster);
    await cluster.until('the listeners', async () => envoy.has.listeners.size === 5 && (await rejections()).length > 0);
    expect(
      [...envoy.has.clusters.keys()]
        .map((name) => name.split('.')[0]!)
        .sort()
        .join(),
    ).toBe('far,local_app,one,two');
    expect(await rejections()).toMatchObject([{ Resource: expect.stringMatching(/^bad\./) }]);
    const before = envoy.configuration;
    await write(cluster, 'service-intentions', 'gate', { Sources: [{ Name: 'cart', Action: 'allow' }] });
    await cluster.until('the intention', () => envoy.configuration !== before, 1_000);
    await write(cluster, 'service-resolver', 'bad', {});
    expect(await fresh(cluster)).toBe(envoy.configuration);
    expect([envoy.has.clusters.size, (await rejections()).length]).toEqual([5, 0]);
  }));

test('during an outage, a new proxy gets the last configuration of its own valid token, until that is too old', () =>
  withCluster({ ...SMALL, settings: { stored_answers: { max_age: '1m' } } }, async (cluster) => {
    const [server, client] = cluster.agents;
    const { timeline } = cluster;
    const identities = (...names: string[]) => ({ ServiceIdentities: names.map((ServiceName) => ({ ServiceName })) });
    const create = () =>
      cluster.json<Record<string, string>>(server, `PUT /acl/token?ns=${NAMESPACE}`, identities('gate'));
    const [changed, deleted, narrowed] = [await create(), await create(), await create()];
    await register(cluster, 'gate', [{ DestinationName: 'one' }]);
    const envoy = start(cluster, changed.SecretID);
    await cluster.until('the listeners', () => envoy.has.listeners.size === 2);
    // The restarted agent has seen nothing of what the proxy has.
    await client.stop();
    client.start();
    await timeline.sleep(10_000);
    for (const { SecretID } of [deleted, narrowed]) expect(await fresh(cluster, SecretID)).toBe(envoy.configuration);
    await cluster.json(server, `PUT /acl/token/${changed.AccessorID}?ns=${NAMESPACE}`, identities('gate', 'other'));
    await cluster.json(server, `PUT /acl/token/${narrowed.AccessorID}?ns=${NAMESPACE}`, identities('other'));
    await cluster.json(server, `DELETE /acl/token/${deleted.AccessorID}?ns=${NAMESPACE}`);
    await timeline.sleep(5_000);
    const last = envoy.configuration;
    server.machine.losePower();
    const restarted = start(cluster, changed.SecretID);
    await cluster.until('the stored configuration', () => restarted.configuration === last, 20_000);
    for (const token of [deleted.SecretID, narrowed.SecretID, TOKENS.stranger, ''])
      expect(await fresh(cluster, token)).toBe('');
    const file = client.process
      .require<typeof import('node:fs')>('node:fs')
      .readFileSync(`${DATA_DIR}/stored-answers`, 'utf8');
    expect(file).not.toContain('response/');
    // `connect envoy` reads the registration, with a token that this run of the agent has seen only over xDS.
    const read = async (token: string) =>
      (await cluster.clients.http(client, { path: `/agent/service/${SIDECAR}?ns=${NAMESPACE}`, token })).status;
    expect(await Promise.all([changed.SecretID, deleted.SecretID].map(read))).toEqual([200, 403]);
    await timeline.sleep(45_000);
    expect([await fresh(cluster, changed.SecretID), envoy.configuration]).toEqual(['', last]);
    server.start();
    await register(cluster, 'gate', []);
    await cluster.until('the next change', () => restarted.has.listeners.size === 1, 120_000);
  }));

test('a new proxy also gets its last configuration when the remaining server has no leader', () =>
  withCluster({ ...SMALL, servers: 2, hasAcls: false }, async (cluster) => {
    await register(cluster, 'gate', []);
    const last = await fresh(cluster, '');
    expect(last).toContain('public_listener');
    // Only the server that has served the proxy has its certificate.
    await cluster.servers.find((server) => server.hasPrinted(/small\.sock/))!.stop();
    await cluster.timeline.sleep(15_000);
    expect(await fresh(cluster, '')).toBe(last);
  }));

test('proxies keep a datacenter whose servers are down, when they or their own server restart', () =>
  withCluster({ ...SMALL, hasAcls: false }, async (cluster) => {
    const [server, client] = cluster.agents;
    const [remote] = cluster.addCluster(1, {
      datacenter: 'dc2',
      primary_datacenter: 'dc1',
      retry_join_wan: [server.address],
    });
    await register(cluster, 'far', [], remote);
    await register(cluster, 'gate', [{ DestinationName: 'far', Datacenter: 'dc2' }]);
    // Envoy gets a host name as a part of the cluster.
    const gateway = { Kind: 'mesh-gateway', Name: 'gateway', Address: 'gateway.example', Port: 8443 };
    for (const agent of [client, remote]) await cluster.json(agent, 'PUT /agent/service/register', gateway);
    await cluster.timeline.sleep(10_000);
    const ids = [SIDECAR, 'gateway'];
    const allFresh = () => Promise.all(ids.map((id) => fresh(cluster, '', id)));
    const running = ids.map((id) => start(cluster, '', id));
    const before = await allFresh();
    expect(before).toEqual([expect.stringContaining('endpoints far.'), expect.stringContaining('clusters dc2.')]);
    await remote.stop();
    expect(await allFresh()).toEqual(before);
    await server.stop();
    server.start();
    for (let round = 0; round < 150; round++) {
      await cluster.timeline.sleep(100);
      expect(running.map(({ configuration }) => configuration)).toEqual(before);
    }
    expect(await allFresh()).toEqual(before);
  }));
