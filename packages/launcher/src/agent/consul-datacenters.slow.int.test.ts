import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { ConsulTunnel } from '@tribune/consul-rpc';
import { JsonCatalog } from '@tribune/federation';
import { keyLimitHeaders, TunnelAgent } from '@tribune/protocol';
import { WAIT_MAX_MS } from '@tribune/testkit';
import { ComposedAgent } from '../testing/composed-agent';

/** Answers agents of Consul as Consul's servers do, so it can be asked as one of them. */
describe('a datacenter that is run by Consul', () => {
  let server: ComposedAgent;
  let tunnel: ConsulTunnel;
  let connections: TunnelAgent;
  const refused: string[] = [];
  const ask = async (path: string, method = 'GET', body = '', headers = {}) => {
    const sent = request({ agent: connections, path: `/v1/${path}`, method, headers });
    sent.end(body);
    const [answer] = (await once(sent, 'response')) as [IncomingMessage];
    return { status: answer.statusCode, headers: answer.headers, body: await text(answer) };
  };

  beforeAll(async () => {
    server = new ComposedAgent('', '-dev', '-node=s1');
    await server.agent.start();
    await server.whenRegistered('s1');
    const [member] = await server.read<{ Tags: Record<string, string> }[]>('/v1/agent/members');
    const servers = ['127.0.0.1:1', `127.0.0.1:${member!.Tags['port']}`];
    const options = { datacenter: 'dc1', servers: () => servers, security: 'plain', acceptMs: WAIT_MAX_MS } as const;
    tunnel = new ConsulTunnel({ ...options, refused: (one) => void refused.push(one) });
    connections = new TunnelAgent(tunnel);
    const check = { Name: 'up', Status: 'passing', Definition: { HTTP: 'http://x', Interval: '10s' } };
    const service = { Service: 'web', Port: 80, Tags: ['a'], Meta: { m: '1' }, Weights: { Passing: 3, Warning: 1 } };
    const node = { Node: 'n1', Address: '10.0.0.1', Check: { ...check, ServiceID: 'web' } };
    await server.put('/v1/catalog/register', JSON.stringify({ ...node, Service: service }));
    await server.put('/v1/kv/a/b?flags=18446744073709551615', '\0value');
  });
  afterAll(async () => {
    connections.destroy();
    tunnel.close();
    await server.stop();
  });

  test.each([
    ...['health/service/web', 'health/service/web?passing', 'health/service/web?tag=b', 'health/connect/web'],
    ...['health/node/n1', 'health/checks/web', 'health/state/any', 'catalog/nodes', 'catalog/services'],
    ...['catalog/service/web', 'catalog/service/web?filter=ServicePort==1', 'catalog/node/n1', 'catalog/node/none'],
    ...['catalog/node-services/n1', 'kv/a/b', 'kv/?recurse', 'kv/?keys', 'kv/?keys&separator=/'],
  ])('answers %s as its own HTTP API does', async (path) => {
    const { body, status } = await ask(path);
    expect([status, JSON.parse(body)]).toEqual([200, await server.read(`/v1/${path}`)]);
  });

  it('gives the gRPC API one node by its name', async () => {
    const catalog = new JsonCatalog(connections, () => '');
    const [n1] = (await catalog.listNodes()).value;
    expect((await catalog.listNodes({ node: 'N1' })).value).toEqual([{ ...n1, node: 'n1' }]);
    for (const node of ['none', 'a/b?c']) expect((await catalog.listNodes({ node })).value).toEqual([]);
  });

  it('answers with values, and says what is missing or not offered', async () => {
    expect(await ask('kv/a/b?raw')).toMatchObject({ status: 200, body: '\0value' });
    expect((await ask('kv/none')).status).toBe(404);
    const refusal = await ask('coordinate/nodes');
    expect([refusal.status, refusal.body]).toEqual([501, expect.stringContaining('"dc1" is run by Consul')]);
    expect(refused).toEqual(['127.0.0.1:1']);
  });

  it('applies the value limit of the agent that received the write', async () => {
    const value = 'x'.repeat(600 << 10);
    const limits = { kvMaxValueSize: 1 << 20, txnMaxReqLen: 1 << 20, allowsAnyKey: false, allowsUnprintable: false };
    expect((await ask('kv/large', 'PUT', value)).status).toBe(413);
    expect((await ask('kv/large', 'PUT', value, keyLimitHeaders(limits))).body).toBe('true');
    expect((await ask('kv/large?raw')).body).toHaveLength(value.length);
  });

  it('writes keys with their conditions, and refuses parameters that ask for something else', async () => {
    const { ID } = JSON.parse((await ask('session/create', 'PUT', '{"node":"s1","NodeChecks":[]}')).body);
    expect((await ask(`kv/w?acquire=${ID}&flags=18446744073709551615`, 'PUT', 'one')).body).toBe('true');
    expect((await ask('kv/w?cas=1', 'PUT', 'two')).body).toBe('false');
    expect((await ask('kv/w?dry-run', 'PUT', 'two')).status).toBe(400);
    expect((await ask('kv/w', 'PUT', 'x'.repeat(2 << 20))).status).toBe(413);
    expect(await server.read('/v1/kv/w')).toMatchObject([{ Value: 'b25l', Session: ID }]);
    expect(JSON.parse((await ask('session/list')).body)).toEqual(await server.read('/v1/session/list'));
    const failing = await ask('txn', 'PUT', '[{"KV":{"Verb":"check-not-exists","Key":"w"}}]');
    expect([failing.status, JSON.parse(failing.body).Errors]).toMatchObject([409, [{ OpIndex: 0 }]]);
    expect((await ask('kv/w', 'DELETE')).body).toBe('true');
    expect((await ask('kv/w')).status).toBe(404);
  });

  it('writes configuration entries and intentions, and lists them for a secondary datacenter', async () => {
    const put = (entry: object) => ask('config', 'PUT', JSON.stringify({ Kind: 'service-defaults', ...entry }));
    expect((await put({ Name: 'web', Protocol: 'http' })).body).toBe('true');
    expect((await put({ Name: 'db', ProtectionThreshold: 0.5 })).body).toContain('no setting ProtectionThreshold');
    await ask('connect/intentions/exact?source=api&destination=web', 'PUT', '{"Action":"deny"}');
    const { body } = await ask('internal/replication/config?kind=service-defaults&kind=service-intentions');
    expect(JSON.parse(body).map(({ row }) => JSON.parse(row.value))).toMatchObject([
      { Kind: 'service-defaults', Protocol: 'http' },
      { Kind: 'service-intentions', Sources: [{ Name: 'api', Action: 'deny' }] },
    ]);
  });

  it('tells of changes, and executes queries that it does not have', async () => {
    const { headers } = await ask('health/service/web');
    const waiting = ask(`health/service/web?index=${String(headers['x-consul-index'])}&wait=60s`);
    await server.put('/v1/catalog/deregister', JSON.stringify({ Node: 'n1', CheckID: 'up' }));
    expect(JSON.parse((await waiting).body)).toMatchObject([{ Checks: [] }]);
    const found = await ask('internal/query', 'POST', JSON.stringify({ Service: 'web', Tags: ['a'] }));
    expect(JSON.parse(found.body)).toMatchObject({ Datacenter: 'dc1', Nodes: [{ Service: { Port: 80 } }] });
  });
});
