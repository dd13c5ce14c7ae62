import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { AgentProcess, eventually, TRIBUNE } from '@tribune/testkit';

const ROOT = 'b1gs3cret-0000-4000-8000-000000000000';
const AGENT = '5ec4e700-0000-4000-8000-000000000001';
const USER = '5ec4e700-0000-4000-8000-000000000002';
const RULES = {
  [AGENT]: 'node_prefix "" { policy = "write" } service_prefix "" { policy = "write" }',
  [USER]: 'key_prefix "app/" { policy = "read" }',
};
const ACL = { enabled: true, default_policy: 'deny' };
const as = (token: string, path: string): string => `${path}${path.includes('?') ? '&' : '?'}token=${token}`;

/** dc1, which has all tokens, and a server and a client agent in dc2. */
describe('a secondary datacenter', () => {
  let primary: AgentProcess;
  let secondary: AgentProcess;
  let client: AgentProcess;

  const status = async (agent: AgentProcess, path: string): Promise<number> =>
    (await agent.http.send('GET', path)).status;

  beforeAll(async () => {
    const server = { server: true, bootstrap: true, connect: { enabled: true } };
    const tokens = { initial_management: ROOT, agent: AGENT };
    primary = await AgentProcess.create('one', { ...server, acl: { ...ACL, tokens } });
    secondary = await AgentProcess.create('two', {
      ...{ ...server, datacenter: 'dc2', primary_datacenter: 'dc1' },
      acl: { ...ACL, tokens: { replication: ROOT, agent: AGENT } },
      retry_join_wan: [`127.0.0.1:${primary.ports.serf_wan}`],
      kv_replication: { source: 'dc1', prefix: 'app/' },
    });
    client = await AgentProcess.create('three', {
      ...{ datacenter: 'dc2', primary_datacenter: 'dc1', retry_join: [`127.0.0.1:${secondary.ports.serf_lan}`] },
      acl: { ...ACL, tokens: { agent: AGENT, config_file_service_registration: AGENT } },
      service: { name: 'web', port: 80 },
    });
    await primary.start().ready();
    await primary.accepts(ROOT);
    for (const [secret, Rules] of Object.entries(RULES)) {
      const Name = `policy-${secret.at(-1)}`;
      await primary.http.put(as(ROOT, '/v1/acl/policy'), { Name, Rules });
      await primary.http.put(as(ROOT, '/v1/acl/token'), { SecretID: secret, Policies: [{ Name }] });
    }
    await primary.http.put(as(ROOT, '/v1/kv/app/color'), 'blue');
    await secondary.start().ready();
    client.start();
    await secondary.accepts(ROOT);
    await eventually('the key', async () => (await status(secondary, as(USER, '/v1/kv/app/color'))) === 200);
  });
  beforeEach(async () => {
    await primary.revive();
    await eventually('the way to the primary', () => secondary.http.json(as(ROOT, '/v1/catalog/nodes?dc=dc1')));
  });
  afterAll(() => Promise.all([primary, secondary, client].map((agent) => agent.dispose())));

  test('knows the tokens and copies the keys of the primary', async () => {
    expect(await status(secondary, as(USER, '/v1/kv/app/color'))).toBe(200);
    expect(await status(secondary, as(USER, '/v1/kv/other'))).toBe(403);
    await eventually('the client agent', async () => (await status(client, as(USER, '/v1/kv/app/color'))) === 200);
  });

  test('shows what a single pass would copy', async () => {
    await secondary.http.put(as(ROOT, '/v1/kv/more/old'), 'x');
    await primary.http.put(as(ROOT, '/v1/kv/more/new'), 'x');
    const words = [
      'kv',
      'replicate',
      '-dry-run',
      '-source=dc1',
      `-token=${ROOT}`,
      `-http-addr=127.0.0.1:${secondary.ports.http}`,
    ];
    const { stdout } = await promisify(execFile)(process.execPath, [TRIBUNE, ...words, 'more/']);
    expect(stdout.trim().split('\n')).toEqual([
      'set    dc2 more/new',
      'delete dc2 more/old',
      '2 keys would be changed',
    ]);
  });

  test('trusts the same root certificate', async () => {
    type Roots = { readonly ActiveRootID: string; readonly TrustDomain: string };
    const path = '/v1/connect/ca/roots';
    const own = await primary.http.until<Roots>(path, ({ ActiveRootID }) => Boolean(ActiveRootID));
    const copy = await secondary.http.until<Roots>(path, ({ ActiveRootID }) => ActiveRootID === own.ActiveRootID);
    expect(copy.TrustDomain).toBe(own.TrustDomain);
  });

  test('its client agents register with tokens that only the primary has had', async () => {
    await secondary.http.until<object[]>(as(ROOT, '/v1/catalog/service/web'), ({ length }) => length === 1);
  });

  test('works without the primary, also after a restart', async () => {
    // The status is written at most once a second, so it can be behind the copies.
    type Status = { readonly Enabled: boolean; readonly ReplicatedIndex: number };
    const before = await secondary.http.until<Status>('/v1/acl/replication', (one) => one.ReplicatedIndex > 0);
    await primary.kill();
    await secondary.kill();
    await secondary.start().ready();
    await eventually('the token', async () => (await status(secondary, as(USER, '/v1/kv/app/color'))) === 200);
    const replication = await secondary.http.json<Status>('/v1/acl/replication');
    expect(replication).toMatchObject({ Enabled: true, SourceDatacenter: 'dc1', ReplicationType: 'policies' });
    expect(replication.ReplicatedIndex).toBeGreaterThanOrEqual(before.ReplicatedIndex);
  });
});
