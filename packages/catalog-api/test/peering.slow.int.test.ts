import { isDeepStrictEqual } from 'node:util';
import { proxyState } from '@tribune/mesh';
import { eventually } from '@tribune/testkit';
import { startHarness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';
import { Cluster } from './harness/peered-cluster';

interface Peering {
  readonly Name: string;
  readonly State: string;
}

let east: Cluster;
let west: Cluster;
const NODE = { Node: 'mesh', Address: '10.1.0.9' };
const register = (name: string): object => ({
  Node: `n-${name}`,
  Address: '10.1.0.1',
  Service: { Service: name, Port: 80 },
});

const imported = async (name: string): Promise<unknown[]> =>
  jsonOf(await west.ask(`GET /v1/health/service/${name}?peer=east`));

beforeEach(async () => {
  [east, west] = [await Cluster.start('dc1'), await Cluster.start('dc1')];
  for (const name of ['web', 'secret']) await east.ask('PUT /v1/catalog/register', register(name));
  const Services = [{ Name: 'web', Consumers: [{ Peer: 'west' }] }];
  await east.ask('PUT /v1/config', { Kind: 'exported-services', Name: 'default', Services });
  await startMesh();
  await connect();
  await eventually('the import', async () => (await imported('web')).length > 0);
});

/** Of `web` in one cluster, and of a service that calls it in the other. */
async function startMesh(): Promise<void> {
  for (const { harness } of [east, west]) await harness.authority.rotate();
  const proxy = (of: string, Proxy: object = {}): object => ({
    ...{ Kind: 'connect-proxy', Service: `${of}-sidecar-proxy`, Port: 21_000 },
    Proxy: { DestinationServiceName: of, ...Proxy },
  });
  const gateway = { Kind: 'mesh-gateway', Service: 'gateway', Port: 8443 };
  const Upstreams = [{ DestinationName: 'web', DestinationPeer: 'east', LocalBindPort: 9191 }];
  for (const Service of [proxy('web'), gateway]) await east.ask('PUT /v1/catalog/register', { ...NODE, Service });
  await west.ask('PUT /v1/catalog/register', { ...NODE, Service: proxy('app', { Upstreams }) });
}

async function connect(): Promise<void> {
  const { PeeringToken } = jsonOf<{ PeeringToken: string }>(
    await east.ask('POST /v1/peering/token', { PeerName: 'west' }),
  );
  expect(textOf(await west.ask('POST /v1/peering/establish', { PeerName: 'east', PeeringToken }))).toMatch(/^\{\}/);
}
afterEach(async () => {
  await west.stop();
  await east.stop();
});

test.each(['peerings', 'peering/east'])('a query of %s that waits learns of a newly imported service', async (path) => {
  const index = (await west.ask(`GET /v1/${path}`)).headers['x-consul-index'];
  const waiting = west.ask(`GET /v1/${path}?index=${index}&wait=20s`);
  const Services = ['web', 'secret'].map((Name) => ({ Name, Consumers: [{ Peer: 'west' }] }));
  await east.ask('PUT /v1/config', { Kind: 'exported-services', Name: 'default', Services });
  expect(Number((await waiting).headers['x-consul-index'])).toBeGreaterThan(Number(index));
  await eventually('the new name', async () => textOf(await west.ask(`GET /v1/${path}`)).includes('secret'));
});

test('both clusters know each other', async () => {
  expect(jsonOf<Peering[]>(await west.ask('GET /v1/peerings'))).toMatchObject([{ Name: 'east' }]);
  expect(jsonOf<Peering>(await east.ask('GET /v1/peering/west'))).toMatchObject({ Name: 'west' });
  expect(textOf(await west.ask('GET /v1/peerings'))).not.toMatch(/secret/i);
});

test('the state of a peering follows its connection, not only its row', async () => {
  const state = async (cluster: Cluster, name: string): Promise<string> =>
    jsonOf<Peering>(await cluster.ask(`GET /v1/peering/${name}`)).State;
  await eventually(
    'an answer of each',
    async () => (await state(west, 'east')) === 'ACTIVE' && (await state(east, 'west')) === 'ACTIVE',
  );
});

test('exported services are found with the name of the peer, and no others', async () => {
  const found = jsonOf<{ Node: object; Service: object }[]>(await west.ask('GET /v1/health/service/web?peer=east'));
  expect(found).toMatchObject([
    { Node: { Node: 'n-web', PeerName: 'east' }, Service: { Service: 'web', PeerName: 'east' } },
  ]);
  expect(jsonOf(await west.ask('GET /v1/health/service/secret?peer=east'))).toEqual([]);
  expect(jsonOf(await west.ask('GET /v1/health/service/web'))).toEqual([]);
  expect(jsonOf(await east.ask('GET /v1/health/service/secret'))).toHaveLength(1);
});

test('a blocking query waits for a change in the other cluster', async () => {
  const index = (await west.ask('GET /v1/health/service/web?peer=east')).headers['x-consul-index'];
  const waiting = west.ask(`GET /v1/health/service/web?peer=east&index=${index}&wait=20s`);
  await east.ask('PUT /v1/catalog/register', { ...register('web'), Node: 'another' });
  expect(jsonOf(await waiting)).toHaveLength(2);
});

test('the web UI sees what a peer exports and what is exported to it', async () => {
  await east.ask('PUT /v1/catalog/register', { ...register('web'), Node: 'another' });
  await eventually('the second instance', async () => (await imported('web')).length === 2);
  await eventually('the gateway', async () => (await imported('web-sidecar-proxy')).length > 0);
  expect(jsonOf(await west.ask('GET /v1/internal/ui/services?peer=east'))).toMatchObject([
    { Name: 'web', PeerName: 'east', InstanceCount: 2 },
    { Name: 'web-sidecar-proxy' },
  ]);
  expect(jsonOf(await east.ask('GET /v1/internal/ui/exported-services?peer=west'))).toMatchObject([{ Name: 'web' }]);
  expect(jsonOf(await east.ask('GET /v1/internal/ui/exported-services?peer=nobody'))).toEqual([]);
});

const GATEWAYS = [{ address: '10.1.0.9', port: 8443, isHealthy: true, weight: 1 }];

/** Where a proxy here connects to for the service of the peer. */
function gatewaysOfPeer(): unknown {
  const sources = { datacenter: 'dc1', isAllowedByDefault: true, compileFilter: () => () => true };
  const { tables } = west.harness.state.view;
  const { state } = proxyState({ ...sources, tables }, 'mesh', 'app-sidecar-proxy');
  return state?.kind === 'connect-proxy' && [...(state.upstreams[0]?.targets.values() ?? [])][0]?.endpoints;
}

test('proxies reach exported services through the mesh gateways of the peer', async () => {
  await eventually('the gateway', async () => isDeepStrictEqual(gatewaysOfPeer(), GATEWAYS));
});

test('a prepared query without instances here uses those of a peer', async () => {
  const query = { Name: 'anywhere', Service: { Service: 'web', Failover: { Targets: [{ Peer: 'east' }] } } };
  expect((await west.ask('POST /v1/query', query)).status).toBe(200);
  expect(jsonOf(await west.ask('GET /v1/query/anywhere/execute'))).toMatchObject({
    Nodes: expect.arrayContaining([
      { Node: expect.objectContaining({ Node: 'n-web' }), Service: expect.anything(), Checks: [] },
    ]),
    PeerName: 'east',
    Failovers: 1,
  });
});

test('a token of the cluster itself, and a used one, are refused', async () => {
  const { PeeringToken } = jsonOf<{ PeeringToken: string }>(
    await west.ask('POST /v1/peering/token', { PeerName: 'self' }),
  );
  const own = await west.ask('POST /v1/peering/establish', { PeerName: 'me', PeeringToken });
  expect(textOf(own)).toContain('cannot create a peering within the same cluster');
  expect((await east.ask('POST /v1/peering/establish', { PeerName: 'first', PeeringToken })).status).toBe(200);
  expect((await east.ask('POST /v1/peering/establish', { PeerName: 'second', PeeringToken })).status).toBe(500);
});

test('a deleted peering ends on both sides', async () => {
  await eventually('the gateway', async () => isDeepStrictEqual(gatewaysOfPeer(), GATEWAYS));
  expect((await east.ask('DELETE /v1/peering/west')).status).toBe(200);
  await eventually('the end', async () => (await imported('web')).length === 0);
  expect(jsonOf<Peering>(await west.ask('GET /v1/peering/east')).State).toBe('TERMINATED');
  expect(jsonOf(await west.ask('GET /v1/health/service/web?peer=east'))).toEqual([]);
  expect(gatewaysOfPeer()).toEqual([]);
});

test('while a peer cannot be reached, its last answers stay valid', async () => {
  const path = 'GET /v1/health/service/web?peer=east';
  const before = jsonOf(await west.ask(path));
  await east.cut();
  expect(jsonOf(await west.ask(path))).toEqual(before);
  expect(await imported('db')).toEqual([]);

  // The history tells when a peer was failing.
  const told = async (wanted: string): Promise<boolean> => {
    const { Events } = jsonOf<{ Events: { readonly Action: string }[] }>(
      await west.ask('GET /v1/events?subject=peering/east'),
    );
    return Events[0]!.Action === wanted;
  };
  await eventually('the failure', () => told('active → failing'));
  await east.reopen();
  await eventually('the recovery', () => told('failing → active'));
});

test('a token has the WAN address of a server that has one', async () => {
  const identity = async () => ({ authorities: ['a CA'], serverName: 'server.dc1.consul' });
  const harness = await startHarness({ datacenter: 'dc1', peering: { isEnabled: true, grpcPort: 8503, identity } });
  const ask = asking(harness);
  const [Address, port] = jsonOf<string[]>(await ask('GET /v1/status/peers'))[0].split(':');
  const Service = { Service: 'consul', Port: Number(port) };
  await ask('PUT /v1/catalog/register', { Node: 'server', Address, TaggedAddresses: { wan: '2001:db8::7' }, Service });
  const { PeeringToken } = jsonOf<{ PeeringToken: string }>(await ask('POST /v1/peering/token', { PeerName: 'west' }));
  expect(JSON.parse(Buffer.from(PeeringToken, 'base64').toString()).ServerAddresses).toEqual(['[2001:db8::7]:8503']);
  await harness.stop();
});

test('a token has the addresses of the mesh gateways, if peers have to use them', async () => {
  let serverName = 'server.dc1.consul';
  const identity = async () => ({ authorities: serverName ? ['a CA'] : [], serverName });
  const harness = await startHarness({ datacenter: 'dc1', peering: { isEnabled: true, grpcPort: 8503, identity } });
  const ask = asking(harness);
  await ask('PUT /v1/config', { Kind: 'mesh', Peering: { PeerThroughMeshGateways: true } });
  const token = (): ReturnType<Ask> => ask('POST /v1/peering/token', { PeerName: 'west' });
  expect(textOf(await token())).toContain('no mesh gateway instances are registered');
  const TaggedAddresses = { wan: { Address: '203.0.113.1', Port: 443 } };
  const Service = { Kind: 'mesh-gateway', Service: 'gateway', Port: 8443, TaggedAddresses };
  await ask('PUT /v1/catalog/register', { ...NODE, Service });
  const { PeeringToken } = jsonOf<{ PeeringToken: string }>(await token());
  expect(JSON.parse(Buffer.from(PeeringToken, 'base64').toString())).toMatchObject({
    ServerAddresses: ['203.0.113.1:443'],
  });
  serverName = '';
  expect(textOf(await token())).toContain('needs ports.grpc_tls');
  await harness.stop();
});

test.each([false, true])('with allow_unencrypted = %s, a token without TLS leaves loopback', async (isAllowed) => {
  const identity = async () => ({ authorities: [], serverName: '' });
  const peering = { isEnabled: true, grpcPort: 8502, allowsUnencrypted: isAllowed, identity };
  const harness = await startHarness({ datacenter: 'dc1', peering });
  const ask = asking(harness);
  const addresses = ['203.0.113.1:8502'];
  const made = await ask('POST /v1/peering/token', { PeerName: 'west', ServerExternalAddresses: addresses });
  expect(textOf(made)).toContain(isAllowed ? 'PeeringToken' : 'set ports.grpc_tls on the servers of this cluster');
  if (!isAllowed) {
    const PeeringToken = btoa(JSON.stringify({ ServerAddresses: addresses, PeerID: 'id' }));
    const used = await ask('POST /v1/peering/establish', { PeerName: 'east', PeeringToken });
    expect(textOf(used)).toContain('on the servers of the cluster that made the token');
    expect(jsonOf(await ask('GET /v1/peerings'))).toEqual([]);
  }
  await harness.stop();
});

test('without a gRPC listener there is no token, and no peering', async () => {
  const peering = { isEnabled: true, grpcPort: 0, identity: async () => ({ authorities: [], serverName: '' }) };
  const harness = await startHarness({ datacenter: 'dc1', peering });
  const ask = asking(harness);
  const refused = await ask('POST /v1/peering/token', { PeerName: 'west' });
  expect({ status: refused.status, text: textOf(refused) }).toEqual({
    status: 500,
    text: 'a grpc bind port must be specified in the configuration for all servers',
  });
  expect(jsonOf(await ask('GET /v1/peerings'))).toEqual([]);
  await harness.stop();
});
