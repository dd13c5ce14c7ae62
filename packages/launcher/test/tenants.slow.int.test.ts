import { eventually } from '@tribune/testkit';
import { ComposedAgent } from '../src/testing/composed-agent';

const ROOT = '5e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01';
const acl = (tokens) => `acl { enabled = true default_policy = "deny" tokens { agent = "${ROOT}" ${tokens} } }`;
const TENANT_ROUTES = [
  'GET namespaces',
  'PUT namespace',
  'POST namespace/a',
  'GET partitions',
  'PUT namespace-restore',
];
let server;
let client;
/** Most tests need the switch, so these keep what the client agent has said on either side of it. */
let whileOff;
let rightAfter;

/** All requests go through the client agent, unless another agent is given. */
async function ask(line, body, token = ROOT, to = client) {
  const [method, path] = line.split(' ');
  const response = await fetch(`http://127.0.0.1:${to.agent.listening().http}/v1/${path}`, {
    method,
    headers: { 'X-Consul-Token': token },
    body: typeof body === 'object' ? JSON.stringify(body) : body,
  });
  return { status: response.status, text: await response.text() };
}

async function ok(...request) {
  const { status, text } = await ask(...request);
  if (status !== 200) throw new Error(`${request[0]}: ${status} ${text}`);
  return text && JSON.parse(text);
}

const failure = (status, text) => ({ status, text: expect.stringContaining(text) });
const teamToken = async (ns) =>
  (await ok(`PUT acl/token?ns=${ns}`, { Policies: [{ Name: 'namespace-management' }] })).SecretID;
const gone = (path) => eventually(`the end of ${path}`, async () => (await ask(`GET ${path}`)).status === 404);

async function responsesTo(lines) {
  const responses = {};
  for (const line of lines) responses[line] = await ask(line);
  return responses;
}

beforeAll(async () => {
  server = new ComposedAgent(acl(`initial_management = "${ROOT}"`), '-dev', '-node=server');
  await server.agent.start();
  // A client agent that starts before its token exists reopens its feed a second later.
  await server.whenRegistered('server', ROOT);
  const join = `-retry-join=127.0.0.1:${server.agent.listening().serfLan}`;
  client = new ComposedAgent(acl(''), '-dev', '-server=false', '-node=client', join);
  await client.agent.start();
  await eventually('the client agent is in the catalog', async () =>
    (await ask('GET health/node/client')).text.includes('serfHealth'),
  );
  whileOff = await responsesTo(['GET no-such-route', ...TENANT_ROUTES, 'GET agent/self']);
  await ok('PUT operator/tenancy', { Enabled: true }, ROOT, server);
  rightAfter = await responsesTo(['GET namespaces', 'GET agent/self', 'GET agent/version']);
  await ok('PUT namespace/neighbour', {});
});
afterAll(async () => {
  await client.stop();
  await server.stop();
});

test('while the switch is off, the routes do not exist', () => {
  for (const line of TENANT_ROUTES) expect([line, whileOff[line]]).toEqual([line, whileOff['GET no-such-route']]);
  expect(JSON.parse(whileOff['GET agent/self'].text).Config.Version).not.toContain('ent');
});

test('a client agent accepts a tenant right after the switch is turned on, and claims no licence', async () => {
  const first = (line) => JSON.parse(rightAfter[line].text);
  expect(first('GET namespaces')).toMatchObject([{ Name: 'default', Description: 'Builtin Default Namespace' }]);
  const { Config, Stats } = first('GET agent/self');
  expect(Config).toMatchObject({ Version: expect.stringMatching(/^[\d.]+\+ent$/), Partition: 'default' });
  expect(first('GET agent/version').HumanVersion).toMatch(/^[\d.]+\+ent\.tribune\./);
  expect([Stats.license, (await ask('GET operator/license')).status]).toEqual([undefined, 404]);
});

test('a namespace is written, read and listed', async () => {
  const { ID } = await ok('PUT acl/policy', { Name: 'shared' });
  const created = await ok('PUT namespace', { Name: 'A', Meta: { team: 'a' }, Quota: { Keys: 5 } });
  expect(created).toMatchObject({ Name: 'a', Partition: 'default', Meta: { team: 'a' }, Quota: { Keys: 5 } });
  expect(created).not.toHaveProperty('ACLs');
  const updated = await ok('PUT namespace/a', { ACLs: { policy_defaults: [{ Name: 'shared' }] } });
  expect(updated).toMatchObject({ ACLs: { PolicyDefaults: [{ ID, Name: 'shared' }] }, Quota: { Keys: 5 } });
  expect(updated).not.toHaveProperty('Meta');
  expect(await ok('GET namespace/a')).toEqual(updated);
  expect(await ok('PUT namespace/a', { Quota: {} })).not.toHaveProperty('Quota');
  expect(await ask('GET namespace/none')).toMatchObject({ status: 404 });
  expect(await ask('PUT namespace/a', { Name: 'b' })).toEqual(failure(400, 'do not match'));
  expect(await ask('PUT namespace', { Name: 'a_b' })).toEqual(failure(400, 'Invalid namespace "a_b"'));
  expect(await ask('PUT namespace/a', { Quota: { Key: 1 } })).toEqual(failure(400, 'unknown field "Key"'));
  expect(await ask('PUT namespace/a?partition=none', {})).toEqual(failure(500, 'Partition "none" does not exist'));
  expect(await ask('DELETE namespace/default')).toEqual(failure(400, 'cannot be deleted'));
  expect(await ask('PUT kv/k?ns=none', 'v')).toEqual(failure(500, 'Namespace "none" does not exist'));
});

test('a team manages its own namespace, but not its quota, and sees no other', async () => {
  await ok('PUT namespace/team', { Quota: { Keys: 1 } });
  const team = await teamToken('team');
  await ok('PUT namespace/team', { Description: 'ours' }, team);
  for (const [line, body] of [
    ['PUT namespace/team', { Quota: {} }],
    ['PUT namespace/team', { ACLs: { PolicyDefaults: [{ Name: 'global-management' }] } }],
    ['PUT namespace/other', {}],
    ['GET namespace/neighbour'],
    ['DELETE namespace/neighbour'],
    ['DELETE namespace/none'],
    ['PUT namespace-restore/team'],
    ['PUT partition/shop', {}],
    ['PUT operator/tenancy', { Enabled: false }],
  ])
    expect([line, (await ask(line, body, team)).status]).toEqual([line, 403]);

  const [{ Usage: before }] = await ok('GET namespace-usage', undefined, team);
  expect(before.Bytes).toBeGreaterThan(0);
  await ok('PUT kv/one', 'abc', team);
  expect(await ask('PUT kv/two', '', team)).toEqual(failure(400, 'quota exceeded: namespace "team" uses 1 of 1 keys'));
  expect(await ok('GET namespace-usage', undefined, team)).toEqual([
    {
      Name: 'team',
      Partition: 'default',
      Usage: { Keys: 1, Bytes: before.Bytes + 6, Instances: 0, Sessions: 0 },
      Quota: { Keys: 1 },
    },
  ]);
});

test('a session is renewed with a token of its namespace, and not with one of default', async () => {
  const renewals = async () => {
    const { text } = await ask('GET ../metrics', undefined, ROOT, server);
    return Number(/requests_total.*session\/renew.*"200"\} (\d+)\n/.exec(text)?.[1] ?? 0);
  };
  const before = await renewals();
  await ok('PUT namespace/locks', {});
  const team = await teamToken('locks');
  await ok('PUT acl/policy', { Name: 'sessions', Rules: 'session_prefix "" { policy = "write" }' });
  const { SecretID: other } = await ok('PUT acl/token', { Policies: [{ Name: 'sessions' }] });
  for (const agent of [client, server]) {
    const { ID } = await ok('PUT session/create', { Node: 'client', TTL: '1m' }, team, agent);
    expect(await ok(`PUT session/renew/${ID}`, undefined, team, agent)).toMatchObject([{ ID, Namespace: 'locks' }]);
    expect(await ask(`PUT session/renew/${ID}?ns=locks`, undefined, other, agent)).toEqual(
      failure(403, "lacks permission 'session:write'"),
    );
    expect(await ask(`PUT session/renew/${ID}`, undefined, ROOT, agent)).toEqual(failure(404, 'not found'));
  }
  // The server's HTTP API has got the renewal that it was sent. That of the client agent came in a batch.
  expect(await renewals()).toBe(before + 1);
});

test('a session with a TTL can be created at an agent of another partition', async () => {
  await ok('PUT partition/far', { DisableGossip: true });
  await ok('PUT namespace/team?partition=far', {});
  const team = await teamToken('team&partition=far');
  const { SecretID: nobody } = await ok('PUT acl/token?partition=far', {});
  expect(await ask('PUT session/create', { TTL: '1m' }, nobody)).toEqual(failure(403, "'session:write'"));
  expect(await ok('GET catalog/nodes?partition=far')).toEqual([]);
  for (const agent of [client, server]) {
    const { ID } = await ok('PUT session/create', { TTL: '1m' }, team, agent);
    expect(await ok(`PUT kv/${ID}?acquire=${ID}`, '', team, agent)).toBe(true);
    expect(await ok(`PUT session/renew/${ID}`, undefined, team, agent)).toMatchObject([
      { Node: 'leased', NodeChecks: [], Partition: 'far', Namespace: 'team' },
    ]);
  }
  // Nothing would end these when their holder fails.
  for (const body of [{}, { TTL: '0s' }, { TTL: '1m', NodeChecks: ['disk'] }, { TTL: '1m', Node: 'other' }])
    expect(await ask('PUT session/create', body, team)).toEqual(failure(500, 'Missing node registration'));
  await ok('DELETE partition/far');
  await gone('partition/far');
});

test('only operators see the metrics of namespaces', async () => {
  await ok('PUT namespace/measured', {});
  await ok('PUT kv/k?ns=measured', 'v');
  await ok('PUT acl/policy', { Name: 'scraper', Rules: 'agent_prefix "" { policy = "read" }' });
  const { SecretID } = await ok('PUT acl/token', { Policies: [{ Name: 'scraper' }] });
  const ofTeam = async (token) =>
    (await ok('GET agent/metrics', undefined, token, server)).Gauges.filter(
      ({ Labels }) => Labels.namespace === 'measured',
    );
  expect(await ofTeam(ROOT)).toContainEqual({
    Name: 'tribune_raft_core_namespace_usage',
    Value: (await ok('GET namespace-usage')).find(({ Name }) => Name === 'measured').Usage.Bytes,
    Labels: { partition: 'default', namespace: 'measured', resource: 'bytes' },
  });
  expect(await ofTeam(SecretID)).toEqual([]);
  const scraped = async (token) => (await ask('GET ../metrics', undefined, token, server)).text;
  expect(await scraped(ROOT)).toContain('namespace="measured"');
  expect(await scraped(SecretID)).toMatch(/^(?![^]*namespace="measured")[^]*tribune_raft_core_objects/);
});

test('the request rate limits the reads and writes of one namespace, also cached ones', async () => {
  await ok('PUT namespace/busy', {});
  const busy = await teamToken('busy');
  await ok('PUT kv/k', 'v', busy);
  await ok('GET kv/k', undefined, busy, server);
  await ok('PUT namespace/busy', { Quota: { RequestsPerSecond: 1 } });
  const stranger = await teamToken('neighbour');
  for (let count = 0; count < 20; count++) await ask('GET kv/k?ns=busy', undefined, stranger, server);
  await ok('GET kv/k', undefined, busy, server);
  for (const [line, body, to] of [['GET kv/k', undefined, server], ['GET kv/k'], ['PUT kv/k', 'w']]) {
    const refused = await eventually(`a refusal of ${line}`, async () => {
      const answers = await Promise.all(Array.from({ length: 12 }, () => ask(line, body, busy, to)));
      return answers.find(({ status }) => status !== 200);
    });
    expect(refused).toEqual(failure(429, 'rate limit exceeded for namespace "busy"'));
  }
  await ok('DELETE kv/k', undefined, busy);
  await ok('PUT kv/k', 'v', stranger);
});

test('a deletion is undone', async () => {
  const before = await ok('PUT namespace/lost', { Description: 'd', Quota: { Keys: 9, RequestsPerSecond: 50 } });
  const team = await teamToken('lost');
  await ok('PUT kv/k?flags=7', 'value', team);
  await ok('PUT kv/gone', 'value', team);
  await ok('DELETE kv/gone', undefined, team);
  const { ID } = await ok('PUT session/create', { Behavior: 'delete' }, team);
  await ok(`PUT kv/ephemeral?acquire=${ID}`, '', team);
  await ok('PUT config', { Kind: 'service-defaults', Name: 'db', Protocol: 'http' }, team);
  await ok('PUT config', { Kind: 'service-intentions', Name: 'db', Sources: [{ Name: 'web', Action: 'allow' }] }, team);
  const Check = { Name: 'up', Status: 'warning', ServiceID: 'db' };
  await ok('PUT catalog/register?ns=lost', { Node: 'far', Address: '192.0.2.1', Service: { Service: 'db' }, Check });
  expect((await ok('GET operator/usage')).Usage.dc1.PartitionNamespaceServices.default.lost).toBe(1);
  expect(await ask('PUT namespace-restore/lost')).toEqual(failure(404, 'has not been deleted'));

  await ok('DELETE namespace/lost');
  await gone('namespace/lost');
  expect(await ask('GET kv/k?ns=lost')).toMatchObject({ status: 404 });
  expect(await ok('PUT namespace-restore/lost')).toEqual({
    Namespace: { ...before, CreateIndex: expect.any(Number), ModifyIndex: expect.any(Number) },
    Restored: { Keys: 1, ConfigEntries: 2, ACLObjects: 1, Instances: 1 },
    NotRestored: [/^sessions/, /^keys that existed only/, /^ACL tokens.*\(1\)$/].map((text) =>
      expect.stringMatching(text),
    ),
  });
  expect(await ask('GET kv/k', undefined, team)).toEqual(failure(403, 'ACL not found'));
  const next = await teamToken('lost');
  expect(await ok('GET kv/?recurse', undefined, next)).toMatchObject([{ Key: 'k', Flags: 7, Value: btoa('value') }]);
  expect(await ok('GET health/service/db', undefined, next)).toMatchObject([{ Checks: [{ Status: 'warning' }] }]);
  expect(await ok('GET config/service-defaults/db', undefined, next)).toMatchObject({ Protocol: 'http' });
  expect((await ok('PUT namespace-restore/lost')).Restored.Keys).toBe(0);

  await ok('DELETE namespace/lost');
  await gone('namespace/lost');
  await ok('PUT namespace/lost', {});
  expect(await ask('PUT namespace-restore/lost')).toEqual(failure(409, 'another namespace has its name'));
});

test('a restore waits for the end of the deletion', async () => {
  const { ModifyIndex } = await ok('PUT namespace/big', {});
  for (let batch = 0; batch < 10; batch++) {
    const keys = Array.from({ length: 128 }, (_, at) => ({ KV: { Verb: 'set', Key: `${batch}/${at}` } }));
    await ok('PUT txn?ns=big', keys, ROOT, server);
  }
  const deleting = ok('DELETE namespace/big');
  await eventually('the deletion has begun', async () => {
    const { status, text } = await ask(`GET namespace/big?index=${ModifyIndex}`, undefined, ROOT, server);
    return status === 404 || text.includes('DeletedAt');
  });
  expect((await ok('PUT namespace-restore/big', undefined, ROOT, server)).Restored.Keys).toBe(1_280);
  await deleting;
});

test('a partition has a default namespace, and takes its namespaces with it', async () => {
  expect(await ok('PUT partition', { Name: 'shop', DisableGossip: true })).toMatchObject({ DisableGossip: true });
  await ok('PUT namespace', { Name: 'a', Partition: 'shop' });
  await ok('PUT kv/k?partition=shop&ns=a', 'v');
  expect((await ok('GET partitions')).map(({ Name }) => Name)).toEqual(['default', 'shop']);
  expect((await ok('GET namespaces?partition=shop')).map(({ Name }) => Name)).toEqual(['a', 'default']);
  expect(await ask('PUT operator/tenancy', { Enabled: false })).toEqual(failure(400, 'partition "shop" exists'));
  await ok('DELETE partition/shop');
  await gone('partition/shop');
  await ok('PUT partition/shop', {});
  expect((await ok('GET namespaces?partition=shop')).map(({ Name }) => Name)).toEqual(['default']);
  expect(await ask('GET kv/k?partition=shop&ns=a')).toMatchObject({ status: 404 });
  expect(await ask('PUT namespace-restore/a?partition=shop')).toEqual(failure(410, 'deleted with its partition'));
});

describe('the entries of other namespaces that lead into a deleted one', () => {
  const write = (Kind, Name, Namespace, more = {}) => ok('PUT config', { Kind, Name, Namespace, ...more });
  const http = (name, namespace, more) => write('service-defaults', name, namespace, { Protocol: 'http', ...more });
  const chainOf = async (name) => Object.keys((await ok(`GET discovery-chain/${name}`)).Chain.Targets).sort();
  async function remove(namespace) {
    await ok(`DELETE namespace/${namespace}`);
    await gone(`namespace/${namespace}`);
  }

  test('keep their chains and block no write, also when the name is used again', async () => {
    await ok('PUT namespace/shop', {});
    await http('cart', 'shop');
    await write('service-resolver', 'cart', 'shop', { Subsets: { v1: { Filter: 'Service.Meta.v == 1' } } });
    await http('front', 'default');
    const Destination = { Service: 'cart', Namespace: 'shop', ServiceSubset: 'v1' };
    const Routes = [{ Match: { HTTP: { PathPrefix: '/cart' } }, Destination }];
    await write('service-router', 'front', 'default', { Routes });
    const Services = [{ Name: 'cart', Namespace: 'shop' }];
    await write('ingress-gateway', 'edge', 'default', { Listeners: [{ Port: 80, Protocol: 'http', Services }] });
    const targets = await chainOf('front');
    for (const [round, change] of [() => remove('shop'), () => ok('PUT namespace/shop', {})].entries()) {
      await change();
      expect(await chainOf('front')).toEqual(targets);
      await write('proxy-defaults', 'global', 'default', { Config: { local_connect_timeout_ms: 900 + round } });
      await http('front', 'default', { Meta: { round: String(round) } });
    }
    const tcp = { Kind: 'service-defaults', Name: 'front', Protocol: 'tcp' };
    expect(await ask('PUT config', tcp)).toEqual(failure(500, 'does not permit advanced routing'));
  });

  test('are not broken by its restore', async () => {
    await ok('PUT namespace/back', {});
    await write('service-resolver', 'b', 'back', { Redirect: { Service: 'loop', Namespace: 'default' } });
    await http('c', 'back');
    await write('ingress-gateway', 'in', 'back', {
      Listeners: [{ Port: 80, Protocol: 'http', Services: [{ Name: 'c' }] }],
    });
    await remove('back');
    await write('service-resolver', 'loop', 'default', { Redirect: { Service: 'b', Namespace: 'back' } });
    expect(await ok('PUT namespace-restore/back')).toMatchObject({
      Restored: { ConfigEntries: 2 },
      NotRestored: ['configuration entries that no longer fit those of other namespaces (1)'],
    });
    expect(await chainOf('loop')).toEqual(['b.back.default.dc1']);
  });
});

test('a namespace above its byte quota gets its policy, stores nothing more, and still reports its health', async () => {
  await ok('PUT namespace/tiny', { Quota: { Bytes: 1 } });
  expect(await ok('GET acl/policies?ns=tiny')).toMatchObject([{ Name: 'namespace-management' }]);
  await ok('PUT namespace/tiny', { Quota: {} });
  const team = await teamToken('tiny');
  const service = { Name: 'web', Check: { TTL: '1h' } };
  const health = async () => (await ok('GET health/service/web', undefined, team))[0];
  await ok('PUT agent/service/register', service, team);
  await eventually('the registration', health);
  const { ID: Session } = await ok('PUT session/create', {}, team);
  await ok('PUT namespace/tiny', { Quota: { Bytes: 1 } });
  for (const [line, body] of [
    ['PUT acl/policy', { Name: 'p' }],
    ['PUT acl/token', {}],
    ['PUT config', { Kind: 'service-defaults', Name: 'web' }],
    ['POST query', { Session, Service: { Service: 'web' } }],
  ])
    expect([line, await ask(line, body, team)]).toEqual([line, failure(400, 'quota exceeded')]);
  expect(await ask('DELETE namespace/tiny', undefined, team)).toEqual(failure(403, 'operator:write'));
  await ok('PUT agent/service/register', { ...service, Tags: ['more'] }, team);
  await ok('PUT agent/check/pass/service:web?note=fine', undefined, team);
  await eventually('the health update', async () =>
    (await health()).Checks.every(({ Status }) => Status === 'passing'),
  );
  expect((await health()).Service.Tags).toEqual([]);
});

test('certificates count for the request rate of their namespace', async () => {
  await ok('PUT namespace/signing', { Quota: { RequestsPerSecond: 1 } });
  const team = await teamToken('signing');
  let count = 0;
  const refused = await eventually('a refusal', async () => {
    const leaves = Array.from({ length: 12 }, () => ask(`GET agent/connect/ca/leaf/s${count++}`, undefined, team));
    return (await Promise.all(leaves)).find(({ status }) => status === 429);
  });
  expect(refused).toEqual(failure(429, 'rate limit exceeded for namespace "signing"'));
  await ok('GET agent/connect/ca/leaf/web');
});
