import { Metadata, status } from '@grpc/grpc-js';
import { once } from 'node:events';
import { AgentProcess, eventually } from '@tribune/testkit';
import { call, plainClient } from '../src/plain-grpc';

const ROOT = '5f1c0a52-7f0e-4a43-9d0e-0c1b7a0d2f11';
/** Allows one request, and the next one after a long time. */
const ONE = { ReadRate: 0.001 };
/** `consul.service.consul A` */
const QUERY = Buffer.from('\0\x01\0\0\0\x01\0\0\0\0\0\0\x06consul\x07service\x06consul\0\0\x01\0\x01', 'latin1');
const [NOERROR, REFUSED] = [0, 5];

describe.each(['one process', 'processes'])('limits of clients, at a server in %s', (layout) => {
  let agent: AgentProcess;
  let clients: Record<'kv' | 'catalog' | 'dns', ReturnType<typeof plainClient>>;

  beforeAll(async () => {
    const acl = { enabled: true, default_policy: 'allow', tokens: { initial_management: ROOT } };
    const server = { server: true, bootstrap: true, acl, ...(layout === 'processes' && { layout }) };
    agent = await AgentProcess.create('limits', server);
    await agent.start().ready();
    const { grpc } = agent.ports;
    clients = {
      kv: plainClient('tribune/kv/v1/kv.proto', 'tribune.kv.v1.KV', grpc),
      catalog: plainClient('tribune/catalog/v1/catalog.proto', 'tribune.catalog.v1.Catalog', grpc),
      dns: plainClient('hashicorp/consul/dns/dns.proto', 'hashicorp.consul.dns.DNSService', grpc),
    };
    await agent.accepts(ROOT);
  });
  // The process of DNS keeps the limits of the previous test for a moment, and none of these allows two queries.
  beforeEach(async () => {
    await limit({ Health: ONE });
    await eventually('answers of DNS', async () => (await byDns()) === 'answered' && (await byDns()) === 'answered');
  });
  afterAll(async () => {
    for (const client of Object.values(clients)) client.close();
    await agent.dispose();
  });

  const limit = (entry: object): Promise<unknown> =>
    agent.http.put('/v1/config', { Kind: 'control-plane-request-limit', Name: 'all', Mode: 'enforcing', ...entry });
  const withToken = (token: string): Metadata => Metadata.fromHttp2Headers({ 'x-consul-token': token });
  const codeOf = (answer: Promise<unknown>): Promise<number> =>
    answer.then(
      () => status.OK,
      ({ code }: { code: number }) => code,
    );
  const getKey = (): Promise<number> => codeOf(call(clients.kv, 'list', { prefix: 'a' }));
  const queryByGrpc = async (metadata?: Metadata): Promise<number> =>
    (await call<{ msg: Buffer }>(clients.dns, 'query', { msg: QUERY, protocol: 'PROTOCOL_UDP' }, metadata)).msg[3]! &
    0xf;

  function byDns(): Promise<string> {
    return agent.dns.resolve4('consul.service.consul').then(
      () => 'answered',
      ({ code }: { code: string }) => code,
    );
  }

  it('gives a client one budget for HTTP and gRPC, by the kind of request', async () => {
    await limit({ KV: ONE, Txn: ONE, Subscribe: ONE });
    await eventually('a refusal', async () => (await getKey()) === status.RESOURCE_EXHAUSTED);
    expect((await agent.http.send('GET', '/v1/kv/a')).status).toBe(429);
    expect(await codeOf(call(clients.catalog, 'listNodes', {}))).toBe(status.OK);
    expect(await codeOf(call(clients.kv, 'put', { key: 'a', value: Buffer.of(1) }))).toBe(status.OK);

    const read = () => agent.http.send('PUT', '/v1/txn', JSON.stringify([{ KV: { Verb: 'get', Key: 'a' } }]));
    expect([(await read()).status, (await read()).status]).toEqual([200, 429]);

    const open = clients.kv['watch']!({ prefix: 'a' }).on('error', () => undefined);
    await once(open, 'data');
    expect(await codeOf(once(clients.catalog['watchServices']!({}), 'data'))).toBe(status.RESOURCE_EXHAUSTED);
    open.cancel();
  });

  it('lets an operator read a limit that is too low, and names a limited token', async () => {
    const send = (line: string, token: string, body?: object) =>
      agent.http.send(...line.split(' '), body && JSON.stringify(body), { 'X-Consul-Token': token });
    await send('PUT /v1/acl/policy', ROOT, { Name: 'reader', Rules: 'operator = "read"' });
    const given = { Description: 'A reader', Policies: [{ Name: 'reader' }] };
    const { AccessorID, SecretID } = JSON.parse((await send('PUT /v1/acl/token', ROOT, given)).text);
    await limit({ Source: 'token', ConfigEntry: ONE });
    const isRefused = async (path: string, token: string) => (await send(`GET /v1/${path}`, token)).status === 429;
    await eventually('a refusal', () => isRefused('config/mesh', ROOT));
    for (const path of ['config/control-plane-request-limit/all', 'config/rate-limit'])
      expect(await isRefused(path, ROOT)).toBe(false);
    await eventually('a refusal of the reader', () => isRefused('config/rate-limit', SecretID));
    await eventually('its name', async () => {
      const { Clients } = JSON.parse((await send('GET /v1/operator/limits', ROOT)).text);
      return Clients.some(({ Token }) => Token?.AccessorID === AccessorID && Token.Description === 'A reader');
    });
  });

  it('refuses the queries of a client above its limit, whomever it says that it asks for', async () => {
    await limit({ DNS: ONE });
    await eventually('a refusal', async () => (await byDns()) === 'EREFUSED');
    const other = new Metadata();
    other.set('x-tribune-sender-bin', Buffer.from('10.0.0.1 other'));
    expect([await queryByGrpc(), await queryByGrpc(other)]).toEqual([REFUSED, REFUSED]);
  });

  it('gives each token a budget, and does not count what DNS reads for its answers', async () => {
    await limit({ Source: 'token', ...ONE });
    await eventually('a new budget', async () => (await queryByGrpc(withToken(ROOT))) === NOERROR);
    // The process of DNS may have given that answer before it learned of the limit.
    await eventually('its end', async () => (await queryByGrpc(withToken(ROOT))) === REFUSED);
    expect([await byDns(), await byDns()]).toEqual(['answered', 'EREFUSED']);

    // Invented tokens count for their address, whatever the client claims.
    const invented = withToken('invented');
    invented.set('x-tribune-sender-bin', Buffer.from('10.0.0.1 other'));
    invented.set('x-tribune-known-token', '1');
    expect(await queryByGrpc(invented)).toBe(REFUSED);
    const read = (token: string) => agent.http.send('GET', '/v1/kv/a', undefined, { 'X-Consul-Token': token });
    await read('first');
    expect((await read('second')).status).toBe(429);
  });

  it('only counts in a dry run', async () => {
    await limit({ KV: ONE, DNS: ONE });
    await eventually('a refusal of DNS', async () => (await byDns()) === 'EREFUSED');
    await eventually('a refusal of gRPC', async () => (await getKey()) === status.RESOURCE_EXHAUSTED);
    await limit({ Mode: 'permissive', KV: ONE, DNS: ONE });
    // Each process learns of the new mode at its own time. Its first answer uses up the budget.
    await eventually('an answer of DNS', async () => (await byDns()) === 'answered');
    await eventually('an answer of gRPC', async () => (await getKey()) === status.OK);
    expect([await byDns(), await getKey()]).toEqual(['answered', status.OK]);
    const { text } = await agent.http.send('GET', '/metrics');
    expect(text).toMatch(/^tribune_client_limited_total\{limit="all",op="read",mode="permissive".*\} 2$/m);
  });

  it('counts reads by gRPC for the request rate of their namespace', async () => {
    await agent.http.put('/v1/operator/tenancy', { Enabled: true });
    await agent.http.put('/v1/namespace/busy', { Quota: { RequestsPerSecond: 1 } });
    const list = (namespace: string): Promise<number> =>
      codeOf(call(clients.kv, 'list', {}, Metadata.fromHttp2Headers({ 'x-consul-namespace': namespace })));
    await eventually('a refusal', async () =>
      (await Promise.all(Array.from({ length: 12 }, () => list('busy')))).includes(status.RESOURCE_EXHAUSTED),
    );
    expect(await list('default')).toBe(status.OK);
  });
});
