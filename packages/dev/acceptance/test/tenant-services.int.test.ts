import { Metadata } from '@grpc/grpc-js';
import { type AgentProcess, eventually, ProcessCluster, textOf, TOKENS } from '@tribune/testkit';
import { call, plainClient } from '../src/plain-grpc';

const ROOT = TOKENS.operator;
const TEAM =
  'service_prefix "" { policy = "write" } key_prefix "" { policy = "write" } node_prefix "" { policy = "read" }';

let cluster: ProcessCluster;
/** A client agent in the partition `default`, and one in `eu`. */
let agent: AgentProcess;
let inEu: AgentProcess;
const tokens: Record<string, string> = {};

async function ask(at: AgentProcess, token: string, line: string, body?: object) {
  const [method, path] = line.split(' ');
  const headers = { 'X-Consul-Token': token };
  const text = textOf(line, await at.http.send(method, `/v1/${path}`, body && JSON.stringify(body), headers));
  expect(text).not.toContain('u001f');
  return text === '' ? undefined : JSON.parse(text);
}

const manage = (line: string, body?: object) => ask(cluster.servers[0], ROOT, line, body);

/** A deleted tenant keeps its name until its objects are gone. */
const isGone = (path: string) =>
  eventually(
    `${path} is gone`,
    async () => (await cluster.servers[0].http.read(`/v1/${path}?token=${ROOT}`)).status === 404,
  );

async function teamToken(tenant: object): Promise<string> {
  const { ID } = await manage('PUT acl/policy', { Name: 'team', Rules: TEAM, ...tenant });
  return (await manage('PUT acl/token', { Policies: [{ ID }], ...tenant })).SecretID;
}

function portsInDns(at: AgentProcess, name: string): Promise<number[]> {
  return at.dns.resolveSrv(`${name}.consul`).then(
    (records) => records.map(({ port }) => port),
    () => [],
  );
}

const resolves = (at: AgentProcess, name: string, ...ports: number[]) =>
  eventually(
    `${name} has the ports [${ports.join()}]`,
    async () => (await portsInDns(at, name)).join() === ports.join(),
  );

const register = (at: AgentProcess, token: string, Port: number) =>
  ask(at, token, 'PUT agent/service/register', { Name: 'web', Port, Check: { TTL: '1h', Status: 'passing' } });

beforeAll(async () => {
  // The configuration enables tenancy here, instead of a request.
  cluster = await ProcessCluster.start({
    clientAgents: 0,
    tokens: { agent: ROOT, dns: ROOT, config_file_service_registration: ROOT },
    hasTenants: false,
    settings: { tenancy: { enabled: true } },
  });
  await eventually('tenants are enabled', () => manage('GET partitions'));
  await manage('PUT partition', { Name: 'eu' });
  const tenants = { a: { Namespace: 'a' }, b: { Namespace: 'b' }, eu: { Namespace: 'a', Partition: 'eu' } };
  for (const [name, tenant] of Object.entries<any>(tenants)) {
    await manage('PUT namespace', { Name: tenant.Namespace, Partition: tenant.Partition });
    tokens[name] = await teamToken(tenant);
  }
  const services = [
    { name: 'early', port: 8, namespace: 'later' },
    { name: 'plain', port: 9 },
  ];
  agent = await cluster.addClientAgent({ services });
  inEu = await cluster.addClientAgent({ partition: 'eu' });
  await cluster.revive();
});
beforeEach(async () => {
  await register(agent, tokens.a, 1);
  await register(agent, tokens.b, 2);
  await register(inEu, tokens.eu, 3);
  await ask(inEu, tokens.eu, 'PUT agent/check/pass/service:web');
  for (const tenant of ['ns=a', 'ns=b', 'ns=a&partition=eu'])
    await agent.http.until(`/v1/health/service/web?passing&${tenant}&token=${ROOT}`, ({ length }) => length > 0);
});
afterAll(() => cluster.dispose());

test('teams that know nothing of namespaces use one name, and see only their own service', async () => {
  await resolves(agent, 'web.service.a.ns', 1);
  await resolves(agent, 'web.service.b.ns', 2);
  await resolves(inEu, 'web.service.a.ns', 3);
  expect(await portsInDns(agent, 'web.service')).toEqual([]);
  expect(await ask(agent, tokens.b, 'GET agent/services')).toEqual({
    web: expect.objectContaining({ Port: 2, Namespace: 'b' }),
  });
  expect(await ask(agent, tokens.b, 'GET catalog/services')).toEqual({ web: [] });
  expect(await ask(inEu, tokens.eu, 'GET health/service/web')).toMatchObject([
    { Node: { Node: 'c1', Partition: 'eu' } },
  ]);
  expect(await ask(agent, tokens.b, 'GET health/service/web?ns=a')).toEqual([]);
  await expect(ask(agent, tokens.b, 'PUT agent/check/fail/service:web?ns=a')).rejects.toThrow(/403/);
});

test('a service in a missing namespace delays no other, and arrives with its namespace', async () => {
  await resolves(agent, 'plain.service', 9);
  await agent.process.prints(/registration postponed.*later\/early.*does not exist/);
  await manage('PUT namespace', { Name: 'later' });
  await ask(agent, ROOT, 'PUT agent/reload');
  await resolves(agent, 'early.service.later.ns', 8);
});

test('gRPC through the agent is in the namespace of the token, or of the metadata', async () => {
  const kv = plainClient('tribune/kv/v1/kv.proto', 'tribune.kv.v1.KV', agent.ports.grpc);
  const catalog = plainClient('tribune/catalog/v1/catalog.proto', 'tribune.catalog.v1.Catalog', agent.ports.grpc);
  try {
    await call(
      kv,
      'put',
      { key: 'color', value: Buffer.from('red') },
      Metadata.fromHttp2Headers({ 'x-consul-token': tokens.a }),
    );
    expect(await manage('GET kv/color?ns=a')).toMatchObject([{ Key: 'color', Namespace: 'a' }]);
    const inB = Metadata.fromHttp2Headers({ 'x-consul-token': ROOT, 'x-consul-namespace': 'b' });
    expect(await call(catalog, 'instances', { service: 'web' }, inB)).toMatchObject({
      instances: [{ service: { id: 'web', port: 2, namespace: 'b' } }],
    });
  } finally {
    kv.close();
    catalog.close();
  }
});

test('DNS finds what another partition exports, and fails over to it in a sameness group', async () => {
  expect(await portsInDns(inEu, 'web.service.a.ns.default.ap')).toEqual([]);
  const Services = [{ Name: 'web', Namespace: 'a', Consumers: [{ Partition: 'eu' }] }];
  await manage('PUT config', { Kind: 'exported-services', Name: 'default', Services });
  const Members = [{ Partition: 'eu' }, { Partition: 'default' }];
  await manage('PUT config?partition=eu', { Kind: 'sameness-group', Name: 'all', DefaultForFailover: true, Members });
  await resolves(inEu, 'web.service.a.ns.default.ap', 1);
  await resolves(inEu, 'web.service.all.sg.a.ns', 3);
  await ask(inEu, tokens.eu, 'PUT agent/check/fail/service:web');
  await resolves(inEu, 'web.service.all.sg.a.ns', 1);
  expect(await ask(inEu, tokens.eu, 'GET health/service/web?sg=all&passing')).toMatchObject([{ Service: { Port: 1 } }]);
  expect(await ask(inEu, tokens.eu, 'GET health/service/web?partition=default')).toHaveLength(1);
});

test('registrations and maintenance keep their namespaces across a crash of the agent', async () => {
  await ask(agent, tokens.b, 'PUT agent/service/maintenance/web?enable=true');
  await resolves(agent, 'web.service.b.ns');
  await resolves(agent, 'plain.service', 9);
  const before = await manage('GET catalog/node-services/c0?ns=*');
  expect(JSON.stringify(agent.process.output)).not.toContain('u001f');
  await agent.kill();
  await agent.start().ready();
  expect(Object.keys(await ask(agent, tokens.b, 'GET agent/checks'))).toEqual([
    '_service_maintenance:web',
    'service:web',
  ]);
  await resolves(agent, 'web.service.a.ns', 1);
  await ask(agent, tokens.b, 'PUT agent/service/maintenance/web?enable=false');
  await resolves(agent, 'web.service.b.ns', 2);
  expect((await manage('GET catalog/node-services/c0?ns=*')).Services).toEqual(before.Services);
  await ask(agent, tokens.a, 'PUT agent/service/deregister/web');
  await resolves(agent, 'web.service.a.ns');
  expect(await portsInDns(agent, 'web.service.b.ns')).toEqual([2]);
});

test('a new namespace gets neither the services nor the private keys of a deleted one with its name', async () => {
  const privateKey = async (at: AgentProcess, token: string): Promise<string> =>
    (await ask(at, token, 'GET agent/connect/ca/leaf/web')).PrivateKeyPEM;
  const create = async (): Promise<string> => {
    await isGone('namespace/again');
    await manage('PUT namespace', { Name: 'again' });
    return teamToken({ Namespace: 'again' });
  };
  const identity = { NodeIdentities: [{ NodeName: 'c0', Datacenter: 'dc1' }] };
  await ask(agent, ROOT, 'PUT agent/token/agent', { Token: (await manage('PUT acl/token', identity)).SecretID });
  let team = await create();
  for (const isDown of [false, true]) {
    await register(agent, team, 4);
    const keys = [await privateKey(agent, team), await privateKey(cluster.servers[0], team)];
    expect(await privateKey(agent, team)).toBe(keys[0]);
    if (isDown) await agent.kill();
    await manage('DELETE namespace/again');
    team = await create();
    if (isDown) await agent.start().ready();
    expect([await ask(agent, team, 'GET agent/services'), await ask(agent, team, 'GET agent/checks')]).toEqual([
      {},
      {},
    ]);
    for (const at of [agent, cluster.servers[0]]) expect(keys).not.toContain(await privateKey(at, team));
  }
});

test('a new partition gets neither of them from a deleted one', async () => {
  const agentToken = async (): Promise<void> => {
    const identity = { Partition: 'eu', NodeIdentities: [{ NodeName: 'c1', Datacenter: 'dc1' }] };
    await ask(inEu, ROOT, 'PUT agent/token/agent', { Token: (await manage('PUT acl/token', identity)).SecretID });
  };
  await agentToken();
  await register(inEu, ROOT, 5);
  const { PrivateKeyPEM } = await ask(inEu, ROOT, 'GET agent/connect/ca/leaf/web');
  await manage('DELETE partition/eu');
  await isGone('partition/eu');
  await manage('PUT partition', { Name: 'eu' });
  await agentToken();
  const team = await teamToken({ Partition: 'eu' });
  expect(await ask(inEu, team, 'GET agent/services')).toEqual({});
  expect((await ask(inEu, team, 'GET agent/connect/ca/leaf/web')).PrivateKeyPEM).not.toBe(PrivateKeyPEM);
  // The other tests need the namespace that was deleted with the partition.
  await manage('PUT namespace', { Name: 'a', Partition: 'eu' });
  tokens.eu = await teamToken({ Namespace: 'a', Partition: 'eu' });
  await ask(inEu, ROOT, 'PUT agent/token/agent', { Token: ROOT });
});
