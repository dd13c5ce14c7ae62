import { randomUUID } from 'node:crypto';
import { eventually, ProcessCluster, textOf, TOKENS } from '@tribune/testkit';

const ROOT = TOKENS.operator;
const ALL = 'service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }';
const AS_ROOT = { 'X-Consul-Token': ROOT };

let cluster, client, servers;

async function manage(method, path, body, agent = servers[0]) {
  const text = textOf(path, await agent.http.send(method, `/v1${path}`, body && JSON.stringify(body), AS_ROOT));
  return text && JSON.parse(text);
}

const register = (Service, n) =>
  manage('PUT', '/catalog/register', { Node: `n${n}`, Address: `127.0.9.${n}`, Service: { Service } });

/** Returns the addresses, or the code of the error. */
function lookUp(name) {
  return client.dns.resolve4(`${name}.consul`).then(
    (addresses) => addresses.sort().join(),
    ({ code }) => code,
  );
}

const resolves = (name, wanted) => eventually(`${name} gives ${wanted}`, async () => (await lookUp(name)) === wanted);

/** Gives the client agent a new DNS token. */
async function useToken(Rules) {
  const policy = await manage('PUT', '/acl/policy', { Name: randomUUID(), Rules });
  const token = await manage('PUT', '/acl/token', { Policies: [{ ID: policy.ID }] });
  for (const { http } of servers) await http.serves();
  await manage('PUT', '/agent/token/dns', { Token: token.SecretID }, client);
  return { token, change: (rules) => manage('PUT', `/acl/policy/${policy.ID}`, { ...policy, Rules: rules }) };
}

/** Counts the gRPC streams that watch the catalog at the servers. */
async function serverWatches() {
  const texts = await Promise.all(servers.map(({ http }) => http.send('GET', '/metrics', undefined, AS_ROOT)));
  const counts = texts.map(({ text }) => /^tribune_catalog_api_watches{.*kind="watchers".*} (\d+)/m.exec(text)[1]);
  return counts.reduce((sum, count) => sum + Number(count), 0);
}

beforeAll(async () => {
  cluster = await ProcessCluster.start({ clientAgents: 1, hasTenants: false });
  [client, servers] = [cluster.clientAgents[0], [...cluster.servers]];
  await cluster.registered();
});
beforeEach(() => cluster.revive());
afterAll(() => cluster.dispose());

test('a client agent follows services and nodes without a stream for each', async () => {
  await useToken(ALL);
  await register('web', 1);
  const before = await serverWatches();
  await resolves('web.service', '127.0.9.1');
  await resolves('n1.node', '127.0.9.1');
  await resolves('late.service', 'ENOTFOUND');
  await Promise.all([register('web', 2), register('late', 2)]);
  await resolves('WEB.service', '127.0.9.1,127.0.9.2');
  await resolves('late.service', '127.0.9.2');
  expect(await serverWatches()).toBe(before);
});

test('the ingress name of a service needs the permission to read that service', async () => {
  const { change } = await useToken(ALL);
  await manage('PUT', '/config', {
    Kind: 'ingress-gateway',
    Name: 'in',
    Listeners: [{ Port: 80, Services: [{ Name: 'shop' }] }],
  });
  await register('in', 9);
  await resolves('shop.ingress', '127.0.9.9');
  await change(`${ALL} service "shop" { policy = "deny" }`);
  expect(await resolves('shop.ingress', 'ENOTFOUND')).toBe(true);
});

test('responses follow the policy of the token, also where it hides some instances', async () => {
  const { change } = await useToken(ALL);
  await Promise.all([register('db', 3), register('db', 4)]);
  await resolves('db.service', '127.0.9.3,127.0.9.4');
  await change(`${ALL} node "n3" { policy = "deny" } node "n5" { policy = "deny" }`);
  await resolves('db.service', '127.0.9.4');
  await change(`${ALL} service "db" { policy = "deny" }`);
  await resolves('db.service', 'ENOTFOUND');
});

test('an instance on a hidden node never appears in a service that the agent follows', async () => {
  await useToken(`${ALL} node "n6" { policy = "deny" }`);
  await register('cache', 5);
  await resolves('cache.service', '127.0.9.5');
  await register('cache', 6);
  await register('cache', 7);
  const seen = new Set();
  await eventually('the later instance appears', async () =>
    seen.add(await lookUp('cache.service')).has('127.0.9.5,127.0.9.7'),
  );
  expect([...seen].filter((addresses) => addresses !== '127.0.9.5')).toEqual(['127.0.9.5,127.0.9.7']);
});

test('a deleted token gets SERVFAIL until another one is set', async () => {
  const { token } = await useToken(ALL);
  await register('api', 8);
  await resolves('api.service', '127.0.9.8');
  await manage('DELETE', `/acl/token/${token.AccessorID}`);
  await resolves('api.service', 'ESERVFAIL');
  await useToken(ALL);
  await resolves('api.service', '127.0.9.8');
  expect(await lookUp('n8.node')).toBe('127.0.9.8');
});

test('with tenants, it follows the namespaces that the token may read without a stream, and shows no other', async () => {
  await manage('PUT', '/operator/tenancy', { Enabled: true });
  const registerIn = (Namespace, n) =>
    manage('PUT', '/catalog/register', {
      Node: `n${n}`,
      Address: `127.0.9.${n}`,
      Service: { Service: 'cart', Namespace },
    });
  for (const name of ['shop', 'bank']) await manage('PUT', `/namespace/${name}`, {});
  await Promise.all([registerIn('default', 20), registerIn('shop', 21), registerIn('bank', 22)]);
  const { change } = await useToken(`${ALL} namespace "shop" { service_prefix "" { policy = "read" } }`);
  await resolves('cart.service', '127.0.9.20');
  const before = await serverWatches();
  await resolves('n21.node', '127.0.9.21');
  await resolves('cart.service.shop.ns', '127.0.9.21');
  await registerIn('shop', 23);
  await resolves('cart.service.shop.ns', '127.0.9.21,127.0.9.23');
  expect(await serverWatches()).toBeLessThanOrEqual(before);
  expect(await lookUp('cart.service.bank.ns')).toBe('ENOTFOUND');
  await change(ALL);
  await resolves('cart.service.shop.ns', 'ENOTFOUND');
});

test('responses follow changes after the loss of each server, and go on without any', async () => {
  await useToken(ALL);
  const addresses = [];
  for (const [place, lost] of [...servers].entries()) {
    await lost.kill();
    servers = cluster.servers.filter((one) => one !== lost);
    await cluster.ready();
    await register('queue', 10 + place);
    addresses.push(`127.0.9.${10 + place}`);
    await resolves('queue.service', addresses.join());
    await lost.start().ready();
  }
  await Promise.all(cluster.servers.map((one) => one.kill()));
  expect(await lookUp('queue.service')).toBe(addresses.join());
});
