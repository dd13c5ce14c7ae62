/** Guards against the vulnerabilities that Consul has fixed. docs/reference/security-rules.md lists them. */
import { request } from 'node:http';
import { ConsulClient } from '@tribune/consul-rpc/testing';
import type { Operation } from '@tribune/http-api';
import { httpApi } from '@tribune/http-api/operations';
import { eventually } from '@tribune/testkit';
import { ComposedAgent } from '../src/testing/composed-agent';

const [ROOT, WEB, DB, UNKNOWN] = [1, 2, 3, 4].map((at) => `5e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a0${at}`);
const acl = (tokens: string): string =>
  `acl { enabled = true default_policy = "deny" tokens { agent = "${ROOT}" ${tokens} } }`;
const agents = {} as Record<'server' | 'client', ComposedAgent>;

async function send(at: ComposedAgent, token: string, line: string, body?: unknown) {
  const [method, path] = line.split(' ');
  const response = await fetch(`http://${at.address}/v1${path}`, {
    method,
    body: JSON.stringify(body),
    headers: { 'X-Consul-Token': token },
  });
  return { status: response.status, text: await response.text() };
}

async function manage(line: string, body?: unknown, at = agents.server): Promise<any> {
  const { status, text } = await send(at, ROOT, line, body);
  if (status !== 200) throw new Error(`${line}: ${status} ${text}`);
  return text && JSON.parse(text);
}

const ttl = (CheckID: string): object => ({ CheckID, TTL: '1h' });
const externalNode = (): Promise<unknown> =>
  Promise.all([manage('GET /catalog/node/far'), manage('GET /health/node/far')]);

beforeAll(async () => {
  agents.server = new ComposedAgent(acl(`initial_management = "${ROOT}"`), '-dev', '-node=server');
  await agents.server.agent.start();
  await agents.server.whenRegistered('server', ROOT);
  const join = `-retry-join=127.0.0.1:${agents.server.agent.listening().serfLan}`;
  agents.client = new ComposedAgent(acl(''), '-dev', '-server=false', '-node=client', join);
  await agents.client.agent.start();
  await agents.client.whenRegistered('client', ROOT);
  await manage('PUT /acl/token', { SecretID: WEB, ServiceIdentities: [{ ServiceName: 'web' }] });
  await manage('PUT /acl/token', { SecretID: DB, ServiceIdentities: [{ ServiceName: 'db' }] });
  for (const Service of ['db', 'web']) {
    const Check = { CheckID: `${Service}-up`, Name: 'up', ServiceID: Service };
    await manage('PUT /catalog/register', { Node: 'far', Address: '127.0.0.9', Service: { Service }, Check });
  }
});
afterAll(async () => {
  await agents.client.stop();
  await agents.server.stop();
});

describe.each(['server', 'client'] as const)('at a %s', (role) => {
  const as = (token: string, line: string, body?: unknown) => send(agents[role], token, line, body);
  const register = (token: string, body: object) => as(token, 'PUT /agent/service/register', body);
  const checks = (): Promise<any> => manage('GET /agent/checks', undefined, agents[role]);

  beforeAll(async () => {
    const ids = ['alive', 'service:derived', 'service:meshed-sidecar-proxy:2'];
    await register(DB, { Name: 'db', Checks: ids.map(ttl) });
    await register(WEB, { Name: 'web', Check: ttl('own') });
    await manage('PUT /agent/check/register', { Name: 'disk', TTL: '1h' }, agents[role]);
  });

  test.each(['alive', 'ALIVE', 'disk', 'serfHealth', '_node_maintenance', '_service_maintenance:db'])(
    'CVE-2026-115804: another service cannot take the check %s',
    async (id) => {
      const before = await checks();
      const responses = [
        await register(WEB, { Name: 'web', Check: ttl(id) }),
        await register(WEB, { Name: 'web', Checks: [ttl('own'), ttl(id)] }),
        await register(WEB, { Name: 'web', Connect: { SidecarService: { Check: ttl(id) } } }),
        await as(WEB, 'PUT /agent/check/register', { ID: id, Name: 'x', ServiceID: 'web', TTL: '1h' }),
        await as(WEB, 'PUT /agent/check/register', { Name: id, ServiceID: 'web', TTL: '1h' }),
      ];
      expect(responses.map(({ status }) => status)).toEqual([403, 403, 403, 403, 403]);
      expect(await checks()).toEqual(before);
    },
  );

  test.each([
    [403, { ID: 'derived', Check: ttl('') }],
    [403, { ID: 'meshed', Connect: { SidecarService: {} } }],
    [403, { ID: 'DB' }],
    [200, { Check: ttl('own') }],
  ])('CVE-2026-115804: %i for the IDs that follow from %j', async (status, definition) => {
    expect(await register(WEB, { Name: 'web', ...definition })).toMatchObject({ status });
  });

  test('CVE-2026-115804: of two simultaneous registrations, only one gets a check', async () => {
    const both = Object.entries({ web: WEB, db: DB }).map(([Name, token]) =>
      register(token, { Name, ID: `${Name}-2`, Connect: { SidecarService: { Check: ttl('contested') } } }),
    );
    expect(new Set((await Promise.all(both)).map(({ status }) => status))).toEqual(new Set([200, 403]));
  });

  test('CVE-2026-105765: a cached certificate needs a token for its service', async () => {
    const line = 'GET /agent/connect/ca/leaf/db';
    await eventually('the certificate', async () => (await as(DB, line)).status === 200);
    for (const token of ['', UNKNOWN, WEB])
      for (const query of ['', '?cached', '?index=1'])
        expect(await as(token, line + query)).toMatchObject({ status: 403 });
  });

  test.each([
    'envoy_public_listener_json',
    'ENVOY_Cluster_JSON',
    'envoy_public_li\u017ftener_j\u017fon',
    'envoy_extra_stats_sin\u212as_json',
  ])('CVE-2026-105608: %s needs mesh:write', async (key) => {
    const Proxy = { DestinationServiceName: 'web', Config: { [key]: '{}' } };
    const proxy = { Kind: 'connect-proxy', Port: 1, Proxy };
    const Service = { ...proxy, Service: 'web-sidecar-proxy' };
    for (const { text } of [
      await register(WEB, { ...proxy, Name: 'web-sidecar-proxy' }),
      await register(WEB, { Name: 'web', Connect: { SidecarService: { Proxy } } }),
      await as(WEB, 'PUT /catalog/register', { Node: 'far', SkipNodeUpdate: true, Service }),
      await as(WEB, 'PUT /txn', [{ Service: { Verb: 'set', Node: 'far', Service } }]),
    ])
      expect(text).toContain('mesh:write');
  });

  test.each(['set', 'cas', 'delete', 'delete-cas'])(
    'GH-23560: %s in a transaction is authorized by the stored owner of an ID',
    async (Verb) => {
      const before = await externalNode();
      for (const operation of [
        { Service: { Verb, Node: 'far', Service: { ID: 'db', Service: 'web' } } },
        { Service: { Verb, Node: 'far', Service: { ID: 'db', Service: 'consul' } } },
        { Check: { Verb, Check: { Node: 'far', CheckID: 'db-up', ServiceID: 'web', ServiceName: 'web' } } },
        { Check: { Verb, Check: { Node: 'far', CheckID: 'new', ServiceID: 'db', ServiceName: 'web' } } },
      ])
        expect((await as(WEB, 'PUT /txn', [operation])).text).toContain('Permission denied');
      expect(await externalNode()).toEqual(before);
    },
  );

  test('CVE-2026-87107, CVE-2026-135251: no write can name the rows of a peer', async () => {
    const before = await externalNode();
    const PeerName = 'west';
    const operations = ['set', 'delete'].flatMap((Verb) => [
      { Node: { Verb, Node: { Node: 'far', PeerName } } },
      { Service: { Verb, Node: 'far', Service: { ID: 'db', Service: 'db', PeerName } } },
      { Check: { Verb, Check: { Node: 'far', CheckID: 'db-up', PeerName } } },
    ]);
    for (const operation of operations) expect((await as(ROOT, 'PUT /txn', [operation])).text).toContain('PeerName');
    expect((await as(ROOT, 'PUT /catalog/deregister', { Node: 'far', PeerName })).text).toContain('PeerName');
    expect(await externalNode()).toEqual(before);
  });

  test('CVE-2026-135255: there is no resource API', async () => {
    expect((await fetch(`http://${agents[role].address}/api/demo/v2/artist/a`, { method: 'PUT' })).status).toBe(404);
  });

  test('CVE-2026-19113, CVE-2026-105626: no route waits for a gigabyte from a caller without a token', async () => {
    const lines = Object.entries<Operation>(httpApi).flatMap(([line, { body }]) => (body ? line : []));
    const accepted: string[] = [];
    for (const line of lines) if ((await statusOfHugeBody(agents[role], line)) < 400) accepted.push(line);
    expect(accepted).toEqual([]);
  });
});

/** Announces the body and sends only its first byte, so a response shows that the agent does not collect it. */
function statusOfHugeBody(at: ComposedAgent, line: string): Promise<number> {
  const [method, path] = line.replace(/\{\w+\}/g, UNKNOWN).split(' ');
  return new Promise((resolve, reject) => {
    const sent = request(`http://${at.address}${path}`, {
      method,
      agent: false,
      headers: { 'Content-Length': 2 ** 30 },
    });
    sent.on('error', reject).on('response', ({ statusCode }) => {
      resolve(statusCode!);
      sent.destroy();
    });
    sent.write('{');
  });
}

test("CVE-2026-135265: a malformed transaction over Consul's RPC changes nothing, and the server continues", async () => {
  const members = await manage('GET /agent/members');
  const rpc = await ConsulClient.connect(Number(members.find(({ Name }) => Name === 'server').Tags.port));
  const before = await externalNode();
  const operations = ['KV', 'Node', 'Service', 'Check', 'Session', 'Intention'].flatMap((kind) =>
    [null, {}, { Verb: 'unknown' }, { Verb: 'set', [kind]: null, DirEnt: null }].map((one) => ({ [kind]: one })),
  );
  try {
    for (const method of ['Txn.Apply', 'Txn.Read'])
      for (const operation of [{}, ...operations]) {
        const { error, body } = await rpc.call(method, { Datacenter: 'dc1', Token: ROOT, Ops: [null, operation] });
        expect([operation, error || body.Errors?.[0].What]).toEqual([operation, expect.any(String)]);
      }
  } finally {
    rpc.close();
  }
  expect([await externalNode(), agents.server.fatal]).toEqual([before, []]);
});
