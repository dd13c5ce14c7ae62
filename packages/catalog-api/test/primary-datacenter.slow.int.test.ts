import { createPrivateKey, X509Certificate } from 'node:crypto';
import { newPrivateKey, selfSign } from '@tribune/formats/x509';
import { AUTHORITY_CONFIGURATION, CERTIFICATE_ROOT, SIGNING_AUTHORITY, type SigningAuthority } from '@tribune/model';
import { eventually } from '@tribune/testkit';
import { jsonOf, textOf } from './harness/ask';
import { FederatedDatacenter, MANAGEMENT } from './harness/federated-datacenter';

const SECRET = '99999999-1111-2222-3333-444444444444';
const REPLICATED = { source: 'dc1', lastSuccess: '2020-01-01T00:00:00Z' };

interface Token {
  readonly AccessorID: string;
  readonly SecretID: string;
}

/** dc2 follows dc1. */
let primary: FederatedDatacenter;
let secondary: FederatedDatacenter;
/** Of a single test. */
let third: FederatedDatacenter | undefined;

beforeAll(async () => {
  primary = await new FederatedDatacenter('dc1', { managementToken: SECRET }).start();
  const options = { primaryDatacenter: 'dc1', managementToken: SECRET, replicationToken: SECRET };
  secondary = await new FederatedDatacenter('dc2', options).start();
  primary.knows(secondary);
  secondary.knows(primary);
  await arrived(`GET /v1/acl/token/${MANAGEMENT}`);
});
afterAll(async () => {
  await secondary.stop();
  await primary.stop();
});

afterEach(async () => {
  await third?.stop();
  third = undefined;
});

const arrived = (line: string, token?: string) =>
  eventually(`${line} in the secondary datacenter`, async () => {
    const answer = await secondary.ask(line, undefined, token);
    return answer.status === 200 && answer;
  });
const gone = (line: string) => eventually(`the end of ${line}`, async () => (await secondary.ask(line)).status === 404);

test('policies, roles, tokens and configuration entries arrive, and disappear', async () => {
  const policy = jsonOf<{ ID: string }>(
    await primary.ask('PUT /v1/acl/policy', { Name: 'p', Rules: 'key "a" { policy = "read" }' }),
  );
  await primary.ask('PUT /v1/acl/role', { Name: 'r', Policies: [{ ID: policy.ID }] });
  await primary.ask('PUT /v1/config', { Kind: 'service-defaults', Name: 'web', Protocol: 'http' });
  const token = jsonOf<Token>(await primary.ask('PUT /v1/acl/token', { Roles: [{ Name: 'r' }] }));
  await secondary.ask('PUT /v1/kv/a', 'x');
  await arrived(`GET /v1/acl/policy/${policy.ID}`);
  await arrived('GET /v1/config/service-defaults/web');
  await arrived('GET /v1/kv/a', token.SecretID);
  await primary.ask('DELETE /v1/config/service-defaults/web');
  await gone('GET /v1/config/service-defaults/web');
});

test('both datacenters know the mesh gateways of the secondary one', async () => {
  const Service = { Service: 'gateway', Kind: 'mesh-gateway', Port: 8443, Meta: { 'consul-wan-federation': '1' } };
  await secondary.ask('PUT /v1/catalog/register', { Node: 'g', Address: '10.0.0.1', Service });
  const gateways = [{ Node: { Node: 'g' }, Service: { Kind: 'mesh-gateway', Port: 8443 }, Checks: [] }];
  const State = { Datacenter: 'dc2', MeshGateways: gateways, UpdatedAt: expect.stringMatching(/^2/) };
  for (const datacenter of [primary, secondary]) {
    const read = (path: string) => datacenter.ask(`GET /v1/internal/federation-state${path}`);
    await eventually('the gateway', async () => textOf(await read('/dc2')).includes('8443'));
    expect(jsonOf(await read('/dc2'))).toMatchObject({ State });
    expect(jsonOf(await read('s'))).toEqual(expect.arrayContaining([expect.objectContaining({ Datacenter: 'dc2' })]));
    expect(jsonOf(await read('s/mesh-gateways'))).toMatchObject({ dc2: gateways });
    expect((await read('/dc9')).status).toBe(404);
    expect(textOf(await read('/'))).toBe('Missing datacenter name');
  }
});

test('what all datacenters share is written by the primary, whichever was asked', async () => {
  const created = await secondary.ask('PUT /v1/acl/policy', { Name: 'asked-dc2', Rules: '' });
  const { ID } = jsonOf<{ ID: string }>(created);
  expect((await primary.ask(`GET /v1/acl/policy/${ID}`)).status).toBe(200);
  expect(textOf(await primary.ask('PUT /v1/config?dc=dc2', { Kind: 'service-defaults', Name: 'api' }))).toMatch(
    /^true/,
  );
  expect((await primary.ask('GET /v1/config/service-defaults/api')).status).toBe(200);
  const named = jsonOf<{ ID: string }>(
    await primary.ask('PUT /v1/acl/policy?dc=dc2', { Name: 'named-dc2', Rules: '' }),
  );
  expect((await primary.ask(`GET /v1/acl/policy/${named.ID}`)).status).toBe(200);
  const intention = { SourceName: 'web', DestinationName: 'api', Action: 'allow' };
  expect((await secondary.ask('PUT /v1/connect/intentions/exact?source=web&destination=api', intention)).status).toBe(
    200,
  );
  await arrived('GET /v1/connect/intentions/exact?source=web&destination=api');
  const exported = { Kind: 'exported-services', Name: 'default', Services: [] };
  expect(textOf(await secondary.ask('PUT /v1/config', exported))).toContain(
    'must target the primary datacenter explicitly',
  );
  expect((await secondary.ask('PUT /v1/config?dc=dc1', exported)).status).toBe(200);
});

test('every datacenter tells and restores the versions of the primary', async () => {
  const path = '/v1/config/service-defaults/past';
  for (const Protocol of ['http', 'grpc'])
    await primary.ask('PUT /v1/config', { Kind: 'service-defaults', Name: 'past', Protocol });
  const [there, here] = await Promise.all([primary, secondary].map((one) => one.ask(`GET ${path}?history`)));
  expect(jsonOf<{ Versions: readonly object[] }>(there!).Versions).toHaveLength(2);
  expect(jsonOf(here!)).toEqual(jsonOf(there!));
  expect(jsonOf(await secondary.ask(`PUT ${path}?undo=last`))).toBe(true);
  expect(jsonOf(await primary.ask(`GET ${path}`))).toMatchObject({ Protocol: 'http' });
});

test('a datacenter without a primary names the one that gets a policy', async () => {
  const dc3 = (third = await new FederatedDatacenter('dc3', { managementToken: SECRET }).start());
  dc3.knows(primary);
  await eventually('dc1 is known', async () => (await dc3.ask('GET /v1/acl/policies?dc=dc1')).status === 200);
  const created = await dc3.ask('PUT /v1/acl/policy?dc=dc1', { Name: 'from-dc3', Rules: '' });
  const { ID } = jsonOf<{ ID: string }>(created);
  expect((await primary.ask(`GET /v1/acl/policy/${ID}`)).status).toBe(200);
  expect((await dc3.ask(`GET /v1/acl/policy/${ID}`)).status).toBe(404);
});

test('global tokens belong to the primary, local ones to the datacenter that was asked', async () => {
  const global = jsonOf<Token>(await secondary.ask('PUT /v1/acl/token', { Description: 'global' }));
  const local = jsonOf<Token>(await secondary.ask('PUT /v1/acl/token', { Description: 'local', Local: true }));
  expect((await primary.ask(`GET /v1/acl/token/${global.AccessorID}`)).status).toBe(200);
  expect((await primary.ask(`GET /v1/acl/token/${local.AccessorID}`)).status).toBe(403);
  await arrived(`GET /v1/acl/token/${global.AccessorID}`);
  await arrived(`GET /v1/acl/token/${local.AccessorID}`);
  // Named by another datacenter, which is not the one for global tokens.
  const named = await primary.ask('PUT /v1/acl/token?dc=dc2', { Description: 'asked dc2 by dc1' });
  expect((await primary.ask(`GET /v1/acl/token/${jsonOf<Token>(named).AccessorID}`)).status).toBe(200);
  const clone = jsonOf<Token>(await secondary.ask(`PUT /v1/acl/token/${global.AccessorID}/clone`, {}));
  expect((await primary.ask(`GET /v1/acl/token/${clone.AccessorID}`)).status).toBe(200);
  for (const { AccessorID } of [global, local]) {
    expect(textOf(await secondary.ask(`DELETE /v1/acl/token/${AccessorID}`))).toMatch(/^true/);
    await eventually(
      'the end of the token',
      async () => (await secondary.ask(`GET /v1/acl/token/${AccessorID}`)).status === 403,
    );
  }
});

test('without token replication, a token is copied when it is used, and changed and deleted with the original', async () => {
  const options = { primaryDatacenter: 'dc1', managementToken: SECRET, replicationToken: SECRET };
  const dc3 = (third = await new FederatedDatacenter('dc3', { ...options, api: { replicatesTokens: false } }).start());
  dc3.knows(primary);
  const reads = (token: Token) => dc3.ask('GET /v1/kv/a', undefined, token.SecretID);
  await eventually('the first token', async () => (await dc3.ask('GET /v1/kv/a')).status === 404);
  expect((await dc3.ask('PUT /v1/kv/a', 'x')).status).toBe(200);
  const create = () => primary.ask('PUT /v1/acl/token', { Policies: [{ Name: 'global-management' }] });
  const [used, unused] = [jsonOf<Token>(await create()), jsonOf<Token>(await create())];
  expect((await reads(used)).status).toBe(200);
  const known = () =>
    dc3.state.view.tables.entries.ofKind('acl-token').map(({ value }) => JSON.parse(value).AccessorID);
  expect(known()).toContain(used.AccessorID);
  expect(known()).not.toContain(unused.AccessorID);
  expect(textOf(await dc3.ask('PUT /v1/acl/token', { Local: true }))).toBe('Local tokens are disabled');
  expect(jsonOf<Token[]>(await dc3.ask('GET /v1/acl/tokens')).map(({ AccessorID }) => AccessorID)).toContain(
    unused.AccessorID,
  );
  await primary.ask(`DELETE /v1/acl/token/${used.AccessorID}`);
  await eventually('the end of the token', async () => (await reads(used)).status === 403);
});

test('without the primary, everything that was copied works; then both catch up', async () => {
  const token = jsonOf<Token>(await primary.ask('PUT /v1/acl/token', { Description: 'before' }));
  await arrived('GET /v1/acl/token/self', token.SecretID);
  await primary.ask('PUT /v1/config', { Kind: 'service-defaults', Name: 'earlier' });
  await arrived('GET /v1/config/service-defaults/earlier');
  await primary.cut();
  expect((await secondary.ask('GET /v1/acl/token/self', undefined, token.SecretID)).status).toBe(200);
  const written = secondary.ask('PUT /v1/acl/policy', { Name: 'waits', Rules: '' });
  await primary.ask('PUT /v1/config', { Kind: 'service-defaults', Name: 'later' });
  await primary.ask('DELETE /v1/config/service-defaults/earlier');
  await primary.listen();
  expect((await written).status).toBe(200);
  await arrived('GET /v1/config/service-defaults/later');
  await gone('GET /v1/config/service-defaults/earlier');
});

test('the certificate authority of the secondary datacenter belongs to that of the primary', async () => {
  const privateKey = newPrivateKey();
  const [clusterId, nowMs] = ['11111111-2222-3333-4444-555555555555', Date.now()];
  const times = { notBefore: new Date(nowMs - 1_000), notAfter: new Date(nowMs + 86_400_000) };
  const root = await selfSign({ ...times, commonName: 'root', serialNumber: '01', isAuthority: true }, privateKey);
  const value = JSON.stringify({ clusterId, privateKey, certificate: root });
  primary.state.apply({ type: 'entry-set', ...SIGNING_AUTHORITY, value });
  const shown = JSON.stringify({ id: 'r', clusterId, certificate: root, isActive: true });
  primary.state.apply({ type: 'entry-set', kind: CERTIFICATE_ROOT, name: 'r', value: shown });
  const configure = (config: object, generation: number): void => {
    const value = JSON.stringify({ config, generation });
    secondary.state.apply({ type: 'entry-set', ...AUTHORITY_CONFIGURATION, value });
  };
  const authority = (generation: number) =>
    eventually('the authority', async () => {
      const row = secondary.state.view.tables.entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name);
      const stored = row && (JSON.parse(row.value) as SigningAuthority);
      return stored?.generation === generation && stored;
    });
  configure({}, 0);
  const own = await authority(0);
  expect(own.clusterId).toBe(clusterId);
  expect(own.privateKey).not.toBe(privateKey);
  const certificate = new X509Certificate(own.certificate);
  expect(certificate.ca && certificate.verify(new X509Certificate(root).publicKey)).toBe(true);
  expect(certificate.checkPrivateKey(createPrivateKey(own.privateKey))).toBe(true);
  configure({ PrivateKeyBits: 384 }, 1);
  const next = new X509Certificate((await authority(1)).certificate);
  expect(next.publicKey.asymmetricKeyDetails?.namedCurve).toBe('secp384r1');
});

test('the status tells how far it is', async () => {
  const status = await eventually('the end of the first round', async () => {
    const answer = jsonOf<Record<string, unknown>>(await secondary.ask('GET /v1/acl/replication', undefined, ''));
    return answer.ReplicatedIndex !== 0 && answer;
  });
  expect(status).toMatchObject({ Enabled: true, Running: true, SourceDatacenter: 'dc1', ReplicationType: 'tokens' });
  expect(status.ReplicatedIndex).toBeGreaterThan(1);
  expect(Date.parse(status.LastSuccess as string)).toBeGreaterThan(Date.now() - 600_000);
  expect(jsonOf(await primary.ask('GET /v1/acl/replication'))).toMatchObject({ Enabled: false, SourceDatacenter: '' });
});

const OWN_ENTRY = { kind: 'service-defaults', name: 'own', value: '{"Kind":"service-defaults","Name":"own"}' };
const entry = (kind, name, value) => ({ kind, name, value: JSON.stringify(value) });

test.each([
  ['nothing', false, () => []],
  ['an entry', true, () => [OWN_ENTRY]],
  ['a namespace', true, () => [entry('namespace', 'shop', { ID: '1', Name: 'shop' })]],
  ['the status of 0.6.0', false, () => [OWN_ENTRY, entry('replication-status', 'primary', REPLICATED)]],
  ['copies from Consul', false, () => [OWN_ENTRY, ...primary.state.view.tables.entries.ofKind('acl-policy')]],
])('a new secondary that has %s pauses: %s', async (_what, isPaused, entries) => {
  await primary.ask('PUT /v1/acl/policy', { Name: `for-${crypto.randomUUID()}` });
  const options = { primaryDatacenter: 'dc1', managementToken: SECRET, replicationToken: SECRET, entries: entries() };
  const dc3 = (third = await new FederatedDatacenter('dc3', options).start());
  dc3.knows(primary);
  const { Paused } = await eventually('the first attempt', async () => {
    const [status] = jsonOf(await dc3.ask('GET /v1/internal/replication'));
    return (status?.Paused || status?.LastSuccess > REPLICATED.lastSuccess) && status;
  });
  expect([Paused, dc3.state.view.tables.entries.get('service-defaults', 'own') !== undefined]).toEqual([
    isPaused,
    isPaused && options.entries[0] === OWN_ENTRY,
  ]);
});

test('a replication token that may not read everything deletes nothing', async () => {
  const options = { primaryDatacenter: 'dc1', managementToken: SECRET, replicationToken: 'unknown' };
  const dc3 = (third = await new FederatedDatacenter('dc3', options).start());
  dc3.state.apply({
    type: 'entry-set',
    kind: 'service-defaults',
    name: 'own',
    value: '{"Kind":"service-defaults","Name":"own"}',
  });
  dc3.knows(primary);
  const status = await eventually('an error in the status', async () => {
    const answer = jsonOf<{ LastErrorMessage: string }>(await dc3.ask('GET /v1/acl/replication'));
    return answer.LastErrorMessage !== '' && answer;
  });
  expect(status).toMatchObject({ LastErrorMessage: expect.stringContaining('ACL not found'), ReplicatedIndex: 0 });
  expect(dc3.state.view.tables.entries.ofKind('service-defaults')).toHaveLength(1);
});
