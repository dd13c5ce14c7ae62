import { AgentProcess, eventually, TRIBUNE } from '@tribune/testkit';
import { isFirstRelease, PREVIOUS } from '../../src/previous-release';

const ROOT = '11111111-1111-4111-8111-111111111111';
const ROUNDS = 100;

/** Objects of every kind that the first release knows. */
const ORIGINAL: readonly (readonly [path: string, body: unknown])[] = [
  ['/v1/kv/flags?flags=18446744073709551615', 'x'],
  ['/v1/kv/empty', ''],
  ['/v1/kv/%C3%BC/a%20b', Buffer.from([0, 255, 128])],
  ['/v1/kv/large', 'x'.repeat(500_000)],
  [
    '/v1/catalog/register',
    {
      ...{ Node: 'db1', Address: '10.0.0.7', NodeMeta: { rack: 'a' }, TaggedAddresses: { wan: '192.0.2.7' } },
      Service: {
        ID: 'db-1',
        Service: 'db',
        Port: 5432,
        Tags: ['a', 'b'],
        Meta: { v: '1' },
        Weights: { Passing: 5, Warning: 1 },
      },
      Checks: [{ CheckID: 'db-1', ServiceID: 'db-1', Name: 'alive', Status: 'warning', Output: 'slow\n' }],
    },
  ],
  ['/v1/session/create', { Name: 'kept', Node: 'db1', Checks: [], Behavior: 'delete', LockDelay: '20s' }],
];

/** What came with the second release. */
const LATER: typeof ORIGINAL = [
  ['/v1/config', { Kind: 'service-defaults', Name: 'Web', Protocol: 'http', Meta: { a: 'b' } }],
  ['/v1/config', { Kind: 'service-resolver', Name: 'web', ConnectTimeout: '15s' }],
  ['/v1/config', { Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } }],
  ['/v1/config', { Kind: 'service-intentions', Name: 'db', Sources: [{ Name: 'web', Action: 'allow' }] }],
  ['/v1/acl/policy', { Name: 'reader', Rules: 'key_prefix "" { policy = "read" }' }],
  ['/v1/acl/role', { Name: 'app', Policies: [{ Name: 'reader' }] }],
  ['/v1/acl/token', { SecretID: '22222222-2222-4222-8222-222222222222', Roles: [{ Name: 'app' }], Description: 'd' }],
  ['/v1/kv/flags', 'y'],
];

const READS = [
  ...['/v1/kv/?recurse', '/v1/session/list', '/v1/catalog/node/db1', '/v1/catalog/services', '/v1/catalog/service/db'],
  ...['/v1/health/node/db1', '/v1/health/service/db', '/v1/operator/autopilot/configuration'],
];
const LATER_READS = [
  ...['service-defaults', 'service-resolver', 'proxy-defaults', 'service-intentions'].map(
    (kind) => `/v1/config/${kind}`,
  ),
  ...['tokens', 'policies', 'roles'].map((kind) => `/v1/acl/${kind}`),
  ...['/v1/query', '/v1/connect/ca/roots', '/v1/connect/intentions', '/v1/kv/flags?history'],
];

const acl = { enabled: true, default_policy: 'deny', tokens: { initial_management: ROOT, default: ROOT } };
const LATER_SETTINGS = { acl, connect: { enabled: true } };

async function startPrevious(server: AgentProcess): Promise<void> {
  await server.run(PREVIOUS).start().ready();
  if (!isFirstRelease) await server.accepts(ROOT);
}

/** Part of it is in a snapshot, the rest in the log. */
test('the data of a stopped server is the same in this version', async () => {
  const server = await AgentProcess.create('stored', {
    ...{ server: true, bootstrap_expect: 1, raft_snapshot_threshold: ROUNDS, ...(!isFirstRelease && LATER_SETTINGS) },
  });
  try {
    const { http } = server;
    const writes = (): Promise<unknown> => http.put('/v1/kv/first', 'x');
    await startPrevious(server);
    await writes();
    for (const [path, body] of isFirstRelease ? ORIGINAL : [...ORIGINAL, ...LATER]) await http.put(path, body);
    if (!isFirstRelease) {
      const query = { Name: 'db', Service: { Service: 'db', Failover: { Datacenters: ['dc2'] } } };
      expect(await http.send('POST', '/v1/query', JSON.stringify(query))).toMatchObject({ status: 200 });
    }
    for (let i = 0; i < 1.5 * ROUNDS; i++) await http.put(`/v1/kv/many/${i}`, `${i}`);
    const paths = isFirstRelease ? READS : [...READS, ...LATER_READS];
    const all = (): Promise<object[]> => Promise.all(paths.map((path) => http.json<object>(path)));
    const before = await all();

    await server.process.stop('SIGTERM');
    await server.run(TRIBUNE).start().ready();
    // Answers may have more fields than in the previous release.
    expect(await all()).toMatchObject(before);
    await writes();
  } finally {
    await server.dispose();
  }
});

const IN_TENANTS: typeof ORIGINAL = [
  ['/v1/partition', { Name: 'eu' }],
  ['/v1/namespace', { Name: 'shop', Partition: 'eu', Quota: { Keys: 10 } }],
  ['/v1/kv/color?partition=eu&ns=shop', 'blue'],
  ['/v1/catalog/register?partition=eu&ns=shop', { Node: 'db1', Address: '10.0.0.8', Service: { Service: 'db' } }],
  ['/v1/session/create?partition=eu&ns=shop', { Node: 'db1', Checks: [] }],
  ['/v1/acl/policy?partition=eu&ns=shop', { Name: 'reader', Rules: 'key_prefix "" { policy = "read" }' }],
  ['/v1/config?partition=eu&ns=shop', { Kind: 'service-defaults', Name: 'db', Protocol: 'http' }],
];
const TENANT_READS = ['kv/color', 'catalog/service/db', 'session/list', 'acl/policies', 'config/service-defaults']
  .concat('namespaces', 'partitions')
  .map((path) => `/v1/${path}?partition=eu&ns=shop`);

test('tenants survive the upgrade, or can be enabled after it with all earlier data in the default one', async () => {
  const settings = { server: true, bootstrap_expect: 1, ...(!isFirstRelease && LATER_SETTINGS) };
  const server = await AgentProcess.create('tenants', settings);
  try {
    const { http } = server;
    const enable = () => http.send('PUT', '/v1/operator/tenancy', '{"Enabled":true}');
    const read = () => Promise.all(TENANT_READS.map((path) => http.json<object[]>(path)));
    const fill = async () => {
      await eventually('the switch', async () => (await enable()).status === 200);
      for (const [path, body] of IN_TENANTS) if (!isFirstRelease || !path.includes('/acl/')) await http.put(path, body);
    };
    await startPrevious(server);
    await http.put('/v1/kv/color', 'red');
    const knowsTenants = (await enable()).status !== 404;
    if (knowsTenants) await fill();
    const before = knowsTenants ? await read() : undefined;

    await server.process.stop('SIGTERM');
    await server.run(TRIBUNE).start().ready();
    if (before) expect(await read()).toMatchObject(before);
    else await fill();
    expect(await http.json('/v1/kv/?recurse')).toMatchObject([
      { Key: 'color', Namespace: 'default', Value: btoa('red') },
    ]);
    expect(await http.json(TENANT_READS[0]!)).toMatchObject([{ Key: 'color', Namespace: 'shop', Value: btoa('blue') }]);
  } finally {
    await server.dispose();
  }
});
