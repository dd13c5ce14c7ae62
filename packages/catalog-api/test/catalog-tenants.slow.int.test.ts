import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';

const NODE_ID = 'aaaaaaaa-2222-3333-4444-000000000001';

let harness: Harness;
let ask: Ask;

async function get(path: string): Promise<any> {
  const answer = await ask(`GET /v1/${path}`);
  expect(textOf(answer)).not.toMatch(/\\u001f/);
  return jsonOf(answer);
}

async function put(path: string, body?: object) {
  const answer = await ask(`PUT /v1/${path}`, body);
  return `${answer.status} ${textOf(answer).trim()}`;
}

const web = (Port: number, more = {}) => ({
  Node: 'n1',
  Address: '10.0.0.1',
  Service: { Service: 'web', Port, ...more },
  Checks: [
    { Name: 'alive', ServiceID: 'web', Status: 'passing' },
    { Name: 'disk', Status: 'passing' },
  ],
});

beforeEach(async () => {
  harness = await startHarness();
  ask = asking(harness);
  await put('catalog/register', web(1));
  await put('operator/tenancy', { Enabled: true });
  await put('catalog/register?ns=a', web(2));
  await put('catalog/register?ns=a', web(3, { Namespace: 'b' }));
  await put('catalog/register?partition=eu&ns=a', { ...web(4), ID: NODE_ID });
});
afterEach(() => harness.stop());

test.each([
  ['', 1, 'default', 'default'],
  ['ns=a', 2, 'default', 'a'],
  ['ns=b', 3, 'default', 'b'],
  ['ns=a&partition=eu', 4, 'eu', 'a'],
])('?%s finds its own instance of a name that all tenants use', async (query, Port, Partition, Namespace) => {
  expect(await get(`health/service/web?${query}`)).toMatchObject([
    {
      Node: { Node: 'n1', Partition },
      Service: { ID: 'web', Service: 'web', Port, Partition, Namespace },
      Checks: [
        { CheckID: 'disk', Partition, Namespace: 'default' },
        { CheckID: 'alive', ServiceID: 'web', ServiceName: 'web', Partition, Namespace },
      ],
    },
  ]);
  const filter = encodeURIComponent(`Namespace == "${Namespace}" and ServiceName == "web"`);
  expect(await get(`catalog/service/web?${query}&filter=${filter}`)).toMatchObject([{ ServicePort: Port, Partition }]);
});

test('lists have the rows of one namespace, or of all with a wildcard', async () => {
  const namespaces = (rows) => rows.map(({ Namespace, CheckID, ID }) => `${Namespace}/${CheckID ?? ID}`).sort();
  expect([await get('catalog/services?ns=a'), await get('catalog/services?ns=missing')]).toEqual([{ web: [] }, {}]);
  expect(await get('catalog/nodes?partition=eu')).toMatchObject([{ Node: 'n1', Partition: 'eu' }]);
  expect((await get(`catalog/node/${NODE_ID}?ns=a&partition=eu`)).Services).toMatchObject({ web: { Port: 4 } });
  expect(await get(`catalog/node/${NODE_ID}`)).toBeNull();
  expect(namespaces((await get('catalog/node-services/n1?ns=*')).Services)).toEqual(['a/web', 'b/web', 'default/web']);
  expect(namespaces(await get('health/node/n1?ns=b'))).toEqual(['b/alive', 'default/disk']);
  expect(namespaces(await get('health/state/passing?ns=*&partition=eu'))).toEqual(['a/alive', 'default/disk']);
  expect((await ask('GET /v1/catalog/services?ns=*')).status).toBe(400);
});

test('a prepared query names the tenant of its service, and fails over to other tenants', async () => {
  const Targets = [{ Namespace: 'missing' }, { Partition: 'eu', Namespace: 'a' }];
  const Service = { Service: 'web', Namespace: '${name.suffix}', Failover: { Targets } };
  await ask('POST /v1/query', { Name: 'in-', Template: { Type: 'name_prefix_match' }, Service });
  expect(await get('query/in-b/execute')).toMatchObject({
    Service: 'web',
    Namespace: 'b',
    Nodes: [{ Service: { Port: 3 } }],
  });
  expect(await get('query/in-c/execute')).toMatchObject({
    Partition: 'eu',
    Failovers: 2,
    Nodes: [{ Service: { Port: 4 } }],
  });
  const refused = await ask('POST /v1/query', { Name: 'bad', Service: { Service: 'web', Namespace: '*' } });
  expect(textOf(refused)).toMatch(/Bad namespace '\*'/);
});

test('a proxy stands for the service of its own namespace, which is also the default of its upstreams', async () => {
  const Upstreams = [
    { DestinationName: 'db', LocalBindPort: 1 },
    { DestinationName: 'db', DestinationNamespace: 'b', LocalBindPort: 2 },
  ];
  const Service = {
    Service: 'proxy',
    Kind: 'connect-proxy',
    Port: 9,
    Proxy: { DestinationServiceName: 'web', Upstreams },
  };
  await put('catalog/register?ns=a', { Node: 'n2', Address: '10.0.0.2', Service });
  expect(await get('health/connect/web')).toEqual([]);
  const [{ ServiceProxy }] = await get('catalog/connect/web?ns=a');
  expect(ServiceProxy.Upstreams).toMatchObject([
    { DestinationNamespace: 'a', DestinationPartition: 'default' },
    { DestinationNamespace: 'b', DestinationPartition: 'default' },
  ]);
  await put('catalog/deregister', { Node: 'n2' });
});

test('the web UI gets local names, and neighbours with their namespaces', async () => {
  const Upstreams = [{ DestinationName: 'web', DestinationNamespace: 'b', LocalBindPort: 1 }];
  const Service = {
    Service: 'proxy',
    Kind: 'connect-proxy',
    Port: 9,
    Proxy: { DestinationServiceName: 'web', Upstreams },
  };
  await put('catalog/register?ns=a', { Node: 'n2', Address: '10.0.0.2', Service });
  expect(await get('internal/ui/services?ns=a&health')).toMatchObject([
    { Name: 'proxy', Namespace: 'a' },
    { Name: 'web', Namespace: 'a', Nodes: ['n1'], ConnectedWithProxy: true },
  ]);
  expect(await get('internal/ui/node/n1?ns=*&partition=eu')).toMatchObject({ Node: 'n1', Services: [{ Port: 4 }] });
  const topology = (query: string) => get(`internal/ui/service-topology/web?kind=&${query}`);
  expect((await topology('ns=a')).Upstreams).toMatchObject([{ Name: 'web', Namespace: 'b' }]);
  expect([(await topology('ns=b')).Downstreams, (await topology('')).Downstreams]).toMatchObject([
    [{ Namespace: 'a' }],
    [],
  ]);
  const call = { Source: 'web', SourceNamespace: 'a', Destination: 'web', DestinationNamespace: 'b' };
  expect([(await get('internal/ui/mesh-calls?ns=b')).Calls, (await get('internal/ui/mesh-calls')).Calls]).toMatchObject(
    [[call], []],
  );
  expect((await get('internal/ui/catalog-overview')).Services).toContainEqual(
    expect.objectContaining({ Name: 'web', Partition: 'eu' }),
  );
  await put('catalog/deregister', { Node: 'n2' });
});

test('an override concerns the instance of one namespace, and is explained with local names', async () => {
  expect(await put('catalog/instance/n1/web?ns=a', { Maintenance: true })).toBe('200 true');
  expect(await get('health/service/web?passing')).toHaveLength(1);
  expect(await get('catalog/overrides/n1')).toEqual([]);
  expect(await get('catalog/overrides/n1?ns=a')).toMatchObject([{ ServiceID: 'web', Maintenance: true }]);
  expect((await get('health/service/web?ns=a&explain')).Instances).toMatchObject([
    { ServiceID: 'web', Reasons: [{ Kind: 'maintenance', CheckID: '_service_maintenance:web' }, { Kind: 'off' }] },
  ]);
  await ask('DELETE /v1/catalog/instance/n1/web?ns=a');
  expect(await get('health/service/web?ns=a&passing')).toHaveLength(1);
});

test('a lease belongs to its tenant', async () => {
  const registration = { Name: 'job', ID: 'job', Address: '10.0.0.9', Namespace: 'a', Partition: 'eu' };
  const { ID, Lease } = jsonOf<any>(await ask('PUT /v1/lease/register', registration));
  expect(await put(`lease/renew/${ID}?lease=${Lease}&ns=a`)).toMatch(/^404 The lease of "job" has ended/);
  expect(await put(`lease/renew/${ID}?lease=${Lease}&ns=a&partition=eu`)).toMatch(/^200/);
  expect(await get('lease/list?ns=a&partition=eu')).toMatchObject([{ ID: 'job', Namespace: 'a', Partition: 'eu' }]);
  expect(await put(`lease/release/${ID}?lease=${Lease}&ns=a&partition=eu`)).toBe('200 true');
  expect(await get('catalog/service/job?ns=a&partition=eu')).toEqual([]);
});

test('the ID of a node does not move it out of its partition', async () => {
  expect(await put('catalog/register', { Node: 'n9', Address: '10.0.0.9', ID: NODE_ID })).toMatch(/another partition/);
  expect(await get('catalog/service/web?ns=a&partition=eu')).toHaveLength(1);
});

test.each([
  ['catalog/register', { Node: '\x1feu\x1fdefault\x1fn1', Address: '10.0.0.1' }],
  ['catalog/register', web(5, { ID: '\x1fdefault\x1fa\x1fweb' })],
  ['catalog/register', web(5, { Kind: 'connect-proxy', Proxy: { DestinationServiceName: '\x1fdefault\x1fa\x1fweb' } })],
  ['catalog/deregister', { Node: 'n1', ServiceID: '\x1fdefault\x1fa\x1fweb' }],
  ['agent/service/register', { Name: 'x', Check: { AliasService: '\x1fdefault\x1fa\x1fweb' } }],
  ['agent/check/register', { Name: '\x1fdefault\x1fa\x1falive', TTL: '1s' }],
  ['lease/register', { Name: '\x1fdefault\x1fa\x1fweb' }],
])('%s refuses a forged name: %j', async (path, body) => {
  expect(await put(path, body)).toBe('400 A name must not begin with the control character U+001F');
});

test('the agent has services only in its own partition', async () => {
  expect(await put('agent/service/register', { Name: 'x', Partition: 'eu' })).toMatch(
    /^400 .*agent partition "default"/,
  );
});

test('a deregistration means the check of its namespace, or else that of the node', async () => {
  const checkIds = async (query: string) =>
    (await get(`health/service/web?${query}`))[0].Checks.map(({ CheckID }) => CheckID);
  await put('catalog/deregister?ns=b', { Node: 'n1', CheckID: 'alive' });
  await put('catalog/deregister?ns=b', { Node: 'n1', CheckID: 'alive' });
  expect([await checkIds('ns=b'), await checkIds('')]).toEqual([['disk'], ['disk', 'alive']]);
  await put('catalog/deregister', { Node: 'n1', CheckID: 'disk', Namespace: 'b' });
  expect([await checkIds(''), await checkIds('ns=a&partition=eu')]).toEqual([['alive'], ['disk', 'alive']]);
});
