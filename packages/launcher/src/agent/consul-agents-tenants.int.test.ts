import { consulArchiveOf, ENTERPRISE_RECORDS, ENTERPRISE_TOKENS } from '@tribune/consul-data/testing';
import { ConsulClient } from '@tribune/consul-rpc/testing';
import { qualify, tenant } from '@tribune/tenancy';
import { eventually } from '@tribune/testkit';
import { ComposedAgent } from '../testing/composed-agent';

const { root, team } = ENTERPRISE_TOKENS;
let server: ComposedAgent;
let agent: ConsulClient;

async function ask(line: string, token = root, body?: string | Buffer): Promise<any> {
  const [method, path] = line.split(' ');
  const url = `http://127.0.0.1:${server.agent.listening().http}${path}`;
  const response = await fetch(url, { method, body, headers: { 'X-Consul-Token': token } } as never);
  const text = await response.text();
  return response.ok ? text && JSON.parse(text) : `${response.status} ${text}`;
}

async function metrics(): Promise<string> {
  const url = `http://127.0.0.1:${server.agent.listening().http}/metrics`;
  return (await fetch(url, { headers: { 'X-Consul-Token': root } })).text();
}

async function call(method: string, request: object): Promise<any> {
  const { error, body } = await agent.call(method, { Datacenter: 'dc1', Token: root, ...request });
  return error || body;
}

beforeAll(async () => {
  const acl = `acl { enabled = true default_policy = "deny" tokens { initial_management = "${root}" } }`;
  server = new ComposedAgent(acl, '-dev', '-node=s1');
  await server.agent.start();
  const archive = await consulArchiveOf(ENTERPRISE_RECORDS);
  await eventually(async () => JSON.stringify(await ask('GET /v1/health/node/s1')).includes('serfHealth'));
  // A new leader raises the cluster level beside its other first writes, and tenants need that level.
  await eventually(async () => /^tribune_raft_core_cluster_level ([6-9]|\d{2,})$/m.test(await metrics()));
  expect(await ask('PUT /v1/snapshot', root, archive)).toBe('');
  const [member] = await ask('GET /v1/agent/members');
  agent = await ConsulClient.connect(Number(member.Tags.port));
});
afterAll(async () => {
  agent.close();
  await server.stop();
});

describe('an imported snapshot of Consul Enterprise', () => {
  it('serves each tenant, with its tokens and the defaults of its namespace', async () => {
    expect(await ask('GET /v1/kv/color', team)).toMatchObject([
      { Namespace: 'team', Value: btoa('blue'), LockIndex: 1 },
    ]);
    expect(await ask('GET /v1/kv/color?ns=default', team)).toMatch(/^403/);
    expect(await ask('GET /v1/health/service/web?ns=default', team)).toMatchObject([{ Service: { Port: 1 } }]);
    expect(await ask('GET /v1/health/service/web?partition=eu&ns=shop')).toMatchObject([
      { Node: { Address: '10.0.0.2' }, Service: { Port: 3 } },
    ]);
    expect(await ask('GET /v1/query/theirs/execute')).toMatchObject({ Nodes: [{ Service: { Port: 2 } }] });
    expect(await ask('GET /v1/config/service-defaults/web?ns=team')).toMatchObject({ Protocol: 'http' });
    expect(await ask('GET /v1/acl/binding-rules?ns=team&authmethod=sso')).toHaveLength(1);
  });

  it('finishes the deletion of a namespace', async () => {
    await eventually(async () => /^404/.test(await ask('GET /v1/namespace/old')));
    expect(await ask('GET /v1/kv/left?ns=old')).toMatch(/^404/);
  });
});

describe('an agent of Consul, with tenants,', () => {
  it('works in the default tenant, and sees no rows of others', async () => {
    await call('Catalog.Register', { Node: 'n1', Address: '10.0.0.1', Service: { ID: 'api', Service: 'api' } });
    await call('KVS.Apply', { Op: 'set', DirEnt: { Key: 'own', Value: Buffer.from([0x1f, 0x8b]) } });
    const { NodeServices } = await call('Catalog.NodeServiceList', { Node: 'n1' });
    expect(NodeServices.Services.map(({ ID }) => ID)).toEqual(['api', 'web']);
    expect((await call('Health.NodeChecks', { Node: 'n1' })).HealthChecks).toEqual([]);
    expect((await call('KVS.ListKeys', { Prefix: '' })).Keys).toEqual(['color', 'own']);
    const { Nodes } = await call('Internal.ServiceDump', {});
    expect(Nodes.filter(({ Service }) => Service.ID.endsWith('web'))).toMatchObject([{ Service: { Port: 1 } }]);
    const { Services } = await call('Internal.IntentionUpstreams', { ServiceName: 'api' });
    expect(JSON.stringify(Services)).not.toContain('team');
    expect((await call('ACL.TokenBatchRead', { AccessorIDs: [root, team] })).Tokens).toMatchObject([
      { AccessorID: root },
    ]);
  });

  it('gets no reference to another tenant, which it would take for its own service', async () => {
    const { Matches } = await call('Intention.Match', { Match: { Type: 'destination', Entries: [{ Name: 'db' }] } });
    expect(Matches).toMatchObject([[{ SourceName: 'api' }]]);
    const refusal = 'refers to another namespace or partition';
    expect(await call('DiscoveryChain.Get', { Name: 'api' })).toContain(refusal);
    expect(await call('ConfigEntry.Get', { Kind: 'service-resolver', Name: 'api' })).toContain(refusal);
    expect(await call('PreparedQuery.Execute', { QueryIDOrName: 'theirs' })).toContain(refusal);
  });

  it('gets the rules of a policy for the default tenant', async () => {
    const { SecretID, Policies } = await ask('PUT /v1/acl/token', root, '{"Policies":[{"Name":"discovery"}]}');
    const resolved = await call('ACL.PolicyResolve', { Token: SecretID, PolicyIDs: [Policies[0].ID] });
    expect(resolved.Policies).toMatchObject([{ Rules: expect.stringMatching(/^node_prefix/) }]);
  });

  it('can neither forge a name nor use the token of another tenant', async () => {
    const forged = qualify(tenant('', 'team'), 'web');
    const attempts = [
      call('KVS.Get', { Key: forged }),
      call('Catalog.VirtualIPForService', { ServiceName: forged }),
      call('ConfigEntry.ResolveServiceConfig', { Name: forged }),
      call('Catalog.Register', { Node: 'n1', Address: '10.0.0.1', Service: { ID: forged, Service: 'a' } }),
    ];
    expect(await Promise.all(attempts)).toEqual(attempts.map(() => expect.stringContaining('U+001F')));
    for (const method of ['KVS.Get', 'Catalog.NodeServiceList', 'ACL.PolicyResolve'])
      expect(await call(method, { Token: team, Key: 'color', Node: 'n1' })).toMatch(
        /^ACL not found: the token belongs to another tenant/,
      );
  });
});
