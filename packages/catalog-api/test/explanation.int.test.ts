import { AgentFixture } from './harness/agent-fixture';
import { tokensWith } from './harness/guarded-state';
import { exchange, type Answer } from './harness/exchange';
import { jsonOf, textOf } from './harness/ask';

const access = tokensWith({
  web: 'node_prefix "" { policy = "read" } service "web" { policy = "read" }',
  near: 'node "near" { policy = "read" } service_prefix "" { policy = "read" }',
  placed: 'node_prefix "" { policy = "read" } service "placed" { policy = "read" }',
  dns: 'node "near" { policy = "read" } service_prefix "" { policy = "read" }',
});
const rules = { token: 'dns', onlyPassing: false, aRecordLimit: 1, udpAnswerLimit: 3 };

interface Explained {
  readonly DNS: { readonly Agent: string; readonly Name: string; readonly Limits: readonly string[] } | null;
  readonly Instances: readonly {
    readonly Node: string;
    readonly Included: Readonly<Record<string, boolean>>;
    readonly Reasons: readonly { readonly Kind: string; readonly Text: string; readonly Output?: string }[];
  }[];
  readonly ResultsFilteredByACLs: boolean;
}

let fixture: AgentFixture;
let dnsRules: typeof rules | undefined = rules;
const as = (token: string, path: string): Promise<Answer> =>
  exchange(fixture.port, { method: 'GET', path, headers: { 'X-Consul-Token': token } });
const explained = async (token: string, path: string): Promise<Explained> => jsonOf<Explained>(await as(token, path));

beforeEach(async () => {
  fixture = await AgentFixture.start({}, { access, dnsRules: () => dnsRules });
  const register = async (Node: string, Service: string, ...Checks: readonly object[]): Promise<void> => {
    const body = { Node, Address: '10.0.0.1', Service: { Service, Port: 80 }, Checks };
    const request = { method: 'PUT', path: '/v1/catalog/register', body: Buffer.from(JSON.stringify(body)) };
    expect(textOf(await exchange(fixture.port, request))).toBe('true');
  };
  const serf = { CheckID: 'serfHealth', Name: 'Serf Health Status', Output: 'Agent not live or unreachable' };
  await register('near', 'web', { CheckID: 'http', Name: 'HTTP', ServiceID: 'web', Status: 'passing' });
  await register('failed', 'web', { ...serf, Status: 'critical' });
  await register('far', 'web', {
    CheckID: 'http',
    Name: 'HTTP',
    ServiceID: 'web',
    Status: 'critical',
    Output: 'refused',
  });
  const maintenance = { CheckID: '_service_maintenance:web', Name: 'Service Maintenance Mode', Notes: 'new disk' };
  await register('repaired', 'web', { ...maintenance, ServiceID: 'web', Status: 'critical' });
  await register('secret-node', 'secret');
});
afterEach(() => fixture.stop());

test('tells the check with its output, a failed node, maintenance, and what DNS may not read', async () => {
  const { Instances, ResultsFilteredByACLs, DNS } = await explained('web', '/v1/health/service/web?explain');
  expect(ResultsFilteredByACLs).toBe(false);
  expect(DNS).toEqual({ Agent: 'n1', Name: 'web.service.consul', Limits: [] });
  const token = { Kind: 'token', Text: 'The token that DNS uses may not read it', Excludes: ['DNS'] };
  const missing = { HTTP: true, HTTPPassing: false, GRPC: true, DNS: false };
  expect(Instances).toMatchObject([
    { Node: 'failed', Included: missing, Reasons: [{ Kind: 'node', Output: 'Agent not live or unreachable' }, token] },
    { Node: 'far', Included: missing, Reasons: [{ Text: 'The check "HTTP" is critical', Output: 'refused' }, token] },
    { Node: 'near', Included: { HTTP: true, HTTPPassing: true, GRPC: true, DNS: true }, Reasons: [] },
    { Node: 'repaired', Reasons: [{ Kind: 'maintenance', Text: 'The instance is in maintenance: new disk' }, token] },
  ]);
});

test('a token learns nothing about what it may not read', async () => {
  const hidden = await as('web', '/v1/health/service/secret?explain');
  expect(jsonOf<Explained>(hidden).Instances).toEqual([]);
  expect(textOf(hidden)).not.toContain('secret-node');
  const some = await as('near', '/v1/health/service/web?explain');
  expect(jsonOf<Explained>(some)).toMatchObject({ Instances: [{ Node: 'near' }], ResultsFilteredByACLs: true });
  expect(some.headers).toMatchObject({ 'x-consul-results-filtered-by-acls': 'true' });
  expect(jsonOf<Explained>(await as('', '/v1/health/service/web?explain')).Instances).toEqual([]);
  const [existing, absent] = await Promise.all(
    ['web', 'none'].map((name) => as('', `/v1/health/service/${name}?explain`)),
  );
  for (const answer of [existing, absent])
    expect(jsonOf(answer)).toMatchObject({ MissingPermission: 'service:read; all' });
});

test('an instance that was removed at a server is still listed, for those who might read it', async () => {
  const body = Buffer.from('{"Node":"failed","ServiceID":"web"}');
  const removal = { method: 'PUT', path: '/v1/catalog/deregister', body };
  expect(textOf(await exchange(fixture.port, removal)).trim()).toBe('true');
  const { Instances } = await explained('web', '/v1/health/service/WEB?explain');
  expect(Instances.map(({ Node }) => Node)).toEqual(['far', 'near', 'repaired', 'failed']);
  expect(Instances[3]).toMatchObject({ Included: { HTTP: false, DNS: false }, Reasons: [{ Kind: 'removed' }] });
  expect((await explained('near', '/v1/health/service/web?explain')).Instances).toHaveLength(1);
  expect((await explained('', '/v1/health/service/web?explain')).Instances).toEqual([]);
});

test('without a DNS server, DNS has no instance', async () => {
  dnsRules = undefined;
  const { DNS, Instances } = await explained('near', '/v1/health/service/web?explain');
  dnsRules = rules;
  expect([DNS, Instances]).toMatchObject([null, [{ Included: { DNS: false }, Reasons: [{ Kind: 'off' }] }]]);
});

test('wrong parameters are refused as without an explanation', async () => {
  for (const query of ['passing=maybe', 'filter=%3D%3D', 'peer=east']) {
    const { status } = await as('web', `/v1/health/service/web?explain&${query}`);
    expect([query, status]).toEqual([query, query.startsWith('filter') ? 500 : 400]);
  }
  expect((await as('web', '/v1/health/service/?explain')).status).toBe(400);
});

test('tells which instances come first for callers at a place, and how many requests they get', async () => {
  const register = (Node: string, Zone: string, Status = 'passing'): Promise<Answer> => {
    const Service = { Service: 'placed', Locality: { Region: 'eu', Zone } };
    const body = { Node, Address: '10.0.0.1', Service, Checks: [{ CheckID: 'c', ServiceID: 'placed', Status }] };
    const request = { method: 'PUT', path: '/v1/catalog/register', body: Buffer.from(JSON.stringify(body)) };
    return exchange(fixture.port, request);
  };
  for (const [node, zone, status] of [
    ['a', 'far'],
    ['b', 'near'],
    ['c', 'near', 'critical'],
  ] as const)
    await register(node, zone, status);
  const order = async (query: string): Promise<readonly string[]> =>
    jsonOf<readonly { readonly Node: { readonly Node: string } }[]>(
      await as('placed', `/v1/health/service/placed${query}`),
    ).map(({ Node }) => Node.Node);
  expect(await order('')).toEqual(['a', 'b', 'c']);
  expect(await order('?locality=eu/near')).toEqual(['b', 'c', 'a']);

  const { Instances } = await explained('placed', '/v1/health/service/placed?explain&locality=eu/near');
  const texts = Instances.flatMap(({ Reasons }) => Reasons.filter(({ Kind }) => Kind === 'locality'));
  expect(texts.map(({ Text }) => Text)).toEqual([
    'First for eu/near: the zone eu/near gets 70 % of the requests, with 1 of 2 instances healthy',
    'Second for eu/near: the rest of the region eu gets 30 % of the requests, with 1 of 1 instances healthy',
  ]);
});
