import { X509Certificate } from 'node:crypto';
import { AgentProcess, eventually } from '@tribune/testkit';
import { Machine, MANAGEMENT } from '../../src/migration/machine';

let primary;
let secondary;
let rehearsal;

beforeAll(async () => {
  const ports = await AgentProcess.choosePorts();
  const create = async (datacenter, address, acl, more = {}) => {
    const own = { datacenter, bind_addr: address, client_addr: address, server: true, bootstrap_expect: 1 };
    const shared = { primary_datacenter: 'dc1', connect: { enabled: true }, performance: { raft_multiplier: 1 } };
    const settings = { ...own, ...shared, acl: { enabled: true, default_policy: 'deny', ...acl }, ...more };
    return new Machine(await AgentProcess.create(`s-${datacenter}`, settings, ports)).startConsul();
  };
  primary = await create('dc1', '127.0.0.31', { tokens: { initial_management: MANAGEMENT, agent: MANAGEMENT } });
  await eventually('the primary', () => primary.api('GET', '/v1/acl/tokens'));
  const acl = { enable_token_replication: true, tokens: { agent: MANAGEMENT, replication: MANAGEMENT } };
  const joined = { retry_join_wan: [`127.0.0.31:${ports.serf_wan}`], retry_interval_wan: '1s' };
  secondary = await create('dc2', '127.0.0.32', acl, joined);
  await eventually('the secondary', () => secondary.api('GET', '/v1/agent/connect/ca/leaf/web'));
  await primary.api('PUT', '/v1/catalog/register', { Node: 'far', Address: '192.0.2.1', Service: { Service: 'far' } });
  await secondary.api('POST', '/v1/query', { Name: 'far', Service: { Service: 'far', Failover: { NearestN: 1 } } });
  rehearsal = await secondary.tribuneCommand('migrate', 'rehearse', '-values').catch(({ message }) => message);
  await secondary.stop('SIGTERM');
  await secondary.startTribune().isReady();
  await eventually('the primary is known', () => secondary.api('GET', '/v1/catalog/nodes?dc=dc1'));
});
afterAll(async () => {
  for (const machine of [primary, secondary]) await machine?.stop().then(() => machine.agent.dispose());
});

const statusWith = async (token, key) =>
  (await secondary.agent.http.send('PUT', `/v1/kv/${key}`, 'x', { 'X-Consul-Token': token })).status;
const withoutIndexes = (value) =>
  JSON.parse(
    JSON.stringify(value, (name, member) => (/^(Create|Modify)Index$|^Hash$/.test(name) ? undefined : member)),
  );
const sameInBoth = (path) =>
  eventually(`the same ${path}`, async () => {
    expect(withoutIndexes(await secondary.api('GET', path))).toEqual(withoutIndexes(await primary.api('GET', path)));
    return true;
  });

describe('a secondary datacenter of a primary that Consul runs', () => {
  test('was rehearsed without the primary', () => {
    expect(rehearsal).toMatch(/results from other datacenters or peers: .*far.*no unexplained differences/s);
  });

  test('follows its tokens, roles and policies', async () => {
    const policy = await primary.api('PUT', '/v1/acl/policy', {
      Name: 'app',
      Rules: 'key_prefix "a/" { policy = "write" }',
    });
    await primary.api('PUT', '/v1/acl/role', { Name: 'app', Policies: [{ Name: 'app' }] });
    const { AccessorID, SecretID } = await primary.api('PUT', '/v1/acl/token', { Roles: [{ Name: 'app' }] });
    await eventually('the token', async () => (await statusWith(SecretID, 'a/1')) === 200);
    expect(await statusWith(SecretID, 'b/1')).toBe(403);
    await primary.api('PUT', `/v1/acl/policy/${policy.ID}`, {
      Name: 'app',
      Rules: 'key_prefix "b/" { policy = "write" }',
    });
    await eventually('the new rules', async () => (await statusWith(SecretID, 'b/1')) === 200);
    await primary.api('DELETE', `/v1/acl/token/${AccessorID}`);
    await eventually('the deletion', async () => (await statusWith(SecretID, 'b/1')) === 403);
    expect(await secondary.api('GET', '/v1/acl/replication')).toMatchObject({ Running: true, SourceDatacenter: 'dc1' });
  });

  test('writes ACL objects, entries and intentions in the primary, and gets them back', async () => {
    const { ID } = await secondary.api('PUT', '/v1/acl/policy', { name: 'from-dc2', rules: 'operator = "read"' });
    const TemplatedPolicies = [{ TemplateName: 'builtin/service', TemplateVariables: { Name: 'web' } }];
    const role = await secondary.api('PUT', '/v1/acl/role', {
      Name: 'from-dc2',
      Policies: [{ ID }],
      TemplatedPolicies,
    });
    const token = await secondary.api('PUT', '/v1/acl/token', { Roles: [{ ID: role.ID }], ExpirationTTL: '1h' });
    expect(await primary.api('GET', `/v1/acl/role/${role.ID}`)).toEqual(role);
    expect(role.TemplatedPolicies).toMatchObject([{ TemplateVariables: { name: 'web' } }]);
    expect(await primary.api('GET', `/v1/acl/token/${token.AccessorID}`)).toEqual(token);
    await sameInBoth(`/v1/acl/token/${token.AccessorID}`);
    await secondary.api('PUT', `/v1/acl/token/${token.AccessorID}`, { ...token, Description: 'changed' });
    await secondary.api('PUT', `/v1/acl/token/${token.AccessorID}/clone`, {});
    for (const path of [`token/${token.AccessorID}`, `role/${role.ID}`, `policy/${ID}`])
      expect(await secondary.api('DELETE', `/v1/acl/${path}`)).toBe(true);

    const entries = [
      { Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http', local_connect_timeout_ms: 500 } },
      {
        Kind: 'service-resolver',
        Name: 'web',
        ConnectTimeout: '3s',
        Subsets: { v1: { Filter: 'Service.Meta.v == 1' } },
      },
      { Kind: 'mesh', TransparentProxy: { MeshDestinationsOnly: true } },
    ];
    for (const entry of entries) {
      expect(await secondary.api('PUT', '/v1/config', entry)).toBe(true);
      const path = `/v1/config/${entry.Kind}/${entry.Name ?? 'mesh'}`;
      expect(await primary.api('GET', path)).toMatchObject(entry);
      await sameInBoth(path);
    }
    expect(await secondary.api('PUT', '/v1/config?cas=1', { ...entries[1], ConnectTimeout: '4s' })).toBe(false);
    const unknown = { Kind: 'service-defaults', Name: 'web', ProtectionThreshold: 0.5 };
    await expect(secondary.api('PUT', '/v1/config', unknown)).rejects.toThrow('no setting ProtectionThreshold');
    await secondary.api('DELETE', '/v1/config/service-resolver/web');
    await sameInBoth('/v1/config/service-resolver');
    const exact = '/v1/connect/intentions/exact?source=api&destination=web';
    await secondary.api('PUT', exact, { Action: 'deny' });
    await eventually('the intention', async () => (await secondary.api('GET', exact)).Action === 'deny');
    await secondary.api('DELETE', exact);
    expect(await primary.api('GET', '/v1/connect/intentions')).toEqual([]);
  });

  test('writes keys, sessions, registrations and queries there with ?dc=', async () => {
    const there = (method, path, body) => secondary.api(method, `${path}${path.includes('?') ? '&' : '?'}dc=dc1`, body);
    const Service = { Service: 'db', Port: 5432, Tags: ['a'], Meta: { m: '1' } };
    const Check = { Name: 'up', Status: 'passing', ServiceID: 'db', Definition: { TCP: 'db:1', Interval: '10s' } };
    const node = { Datacenter: 'dc1', Address: '10.0.0.1', Service, Check };
    await secondary.api('PUT', '/v1/catalog/register', { ...node, Node: 'far' });
    await primary.api('PUT', '/v1/catalog/register', { ...node, Node: 'near' });
    const [far, near] = withoutIndexes(await primary.api('GET', '/v1/health/service/db'));
    expect(JSON.stringify(far).replaceAll('"far"', '"near"')).toBe(JSON.stringify(near));

    const { ID } = await there('PUT', '/v1/session/create', { Node: 'far', NodeChecks: ['up'], TTL: '30s' });
    expect(await there('PUT', `/v1/session/renew/${ID}`)).toEqual(await primary.api('GET', `/v1/session/info/${ID}`));
    expect(await there('PUT', `/v1/kv/k?acquire=${ID}&flags=7`, 'one')).toBe(true);
    expect(await there('PUT', '/v1/kv/k?cas=1', 'two')).toBe(false);
    expect(await primary.api('GET', '/v1/kv/k')).toMatchObject([{ Value: 'b25l', Flags: 7, Session: ID }]);
    const { Results } = await there('PUT', '/v1/txn', [{ KV: { Verb: 'set', Key: 't', Value: 'b25l' } }]);
    expect(Results).toMatchObject([{ KV: { Key: 't' } }]);
    await expect(there('PUT', '/v1/txn', [{ KV: { Verb: 'check-not-exists', Key: 't' } }])).rejects.toThrow('409');
    await there('PUT', `/v1/session/destroy/${ID}`);
    await there('DELETE', '/v1/kv/?recurse');
    await expect(primary.api('GET', '/v1/kv/k')).rejects.toThrow('404');

    const query = await there('POST', '/v1/query', { Name: 'q', Service: { Service: 'db' } });
    expect(await there('GET', '/v1/query')).toMatchObject([{ ID: query.ID, Name: 'q' }]);
    await there('DELETE', `/v1/query/${query.ID}`);
    await secondary.api('PUT', '/v1/catalog/deregister', { Datacenter: 'dc1', Node: 'far' });
    expect(await primary.api('GET', '/v1/health/service/db')).toHaveLength(1);
  });

  test('gets a new certificate for its authority when the primary rotates its root, and tells of its gateways', async () => {
    await primary.api('PUT', '/v1/connect/ca/configuration', { Provider: 'consul', Config: { PrivateKeyBits: 384 } });
    const { Roots } = await primary.api('GET', '/v1/connect/ca/roots');
    const root = new X509Certificate(Roots.find(({ Active }) => Active).RootCert);
    let attempt = 0;
    await eventually('a certificate under the new root', async () => {
      const { CertPEM } = await secondary.api('GET', `/v1/agent/connect/ca/leaf/service-${attempt++}`);
      const [leaf, authority] = CertPEM.split(/(?=-----BEGIN)/).map((pem) => new X509Certificate(pem));
      return authority && leaf.verify(authority.publicKey) && authority.verify(root.publicKey);
    });
    await secondary.api('PUT', '/v1/agent/service/register', { Kind: 'mesh-gateway', Name: 'gateway', Port: 8443 });
    await eventually('the gateway', async () => {
      const { State } = await primary.api('GET', '/v1/internal/federation-state/dc2');
      return State?.MeshGateways?.[0]?.Service.Port === 8443;
    });
  });

  test('does not leave a local token its former rights while replication is broken', async () => {
    const rules = (prefix) => ({ Name: 'local', Rules: `key_prefix "${prefix}" { policy = "write" }` });
    const { ID } = await primary.api('PUT', '/v1/acl/policy', rules('a/'));
    await sameInBoth(`/v1/acl/policy/${ID}`);
    const { SecretID } = await secondary.api('PUT', '/v1/acl/token', { Local: true, Policies: [{ ID }] });
    expect(await statusWith(SecretID, 'a/1')).toBe(200);
    await secondary.api('PUT', '/v1/agent/token/replication', { Token: '' });
    await eventually('the failure', async () =>
      (await secondary.api('GET', '/v1/acl/replication')).LastErrorMessage.includes('needs a token'),
    );
    await primary.api('PUT', `/v1/acl/policy/${ID}`, rules('b/'));
    await eventually('the refusal', async () => (await statusWith(SecretID, 'a/1')) === 403, 90_000);
    await secondary.api('PUT', '/v1/agent/token/replication', { Token: MANAGEMENT });
    await eventually('the new rules', async () => (await statusWith(SecretID, 'b/1')) === 200, 90_000);
  });

  test('goes on when the primary is migrated, too', async () => {
    await primary.stop('SIGTERM');
    await primary.startTribune().isReady();
    await primary.api('PUT', '/v1/config', { Kind: 'service-defaults', Name: 'afterwards' });
    await sameInBoth('/v1/config/service-defaults/afterwards');
  });
});
