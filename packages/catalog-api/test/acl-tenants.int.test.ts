import { generateKeyPairSync } from 'node:crypto';
import { promises as dns } from 'node:dns';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { NAMESPACE, PARTITION, TENANCY } from '@tribune/model';
import { joinHostPort } from '@tribune/platform';
import { addressSpellings } from '@tribune/platform/testing';
import { SignJWT } from 'jose';
import { startGuarded } from './harness/access';
import type { Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';

let harness: Harness;
let root: Ask;
/** The administrator of the namespace `team`. */
let admin: Ask;
let old;

const as =
  ({ SecretID }): Ask =>
  (line, body) =>
    asking(harness)(line, body, { 'X-Consul-Token': SecretID });
async function ok(ask: Ask, line: string, body?: unknown): Promise<any> {
  const answer = await ask(line, body as never);
  expect(answer.status === 200 || textOf(answer)).toBe(true);
  return jsonOf(answer);
}
const refusal = async (ask: Ask, line: string, body?: unknown) => {
  const answer = await ask(line, body as never);
  return `${answer.status} ${textOf(answer)}`;
};
const set = (kind: string, name: string, value = {}) =>
  harness.state.apply({ type: 'entry-set', kind, name, value: JSON.stringify(value) });
const mayRead = async (ask: Ask, Namespace: string) =>
  (await ok(ask, 'POST /v1/internal/acl/authorize', [{ Resource: 'key', Segment: 'a', Access: 'read', Namespace }]))[0]
    .Allow;

const EVERYWHERE = 'namespace_prefix "" {\n key_prefix "" { policy = "read" }\n}';

beforeAll(async () => {
  harness = await startGuarded();
  root = as(await ok(asking(harness), 'PUT /v1/acl/bootstrap'));
  old = await ok(root, 'PUT /v1/acl/policy', { Name: 'old', Rules: EVERYWHERE });
  expect(await refusal(root, 'PUT /v1/acl/policy', { Name: 'a', Namespace: 'team' })).toContain(
    'unknown field "Namespace"',
  );
  expect((await ok(root, 'GET /v1/acl/policy/name/builtin/global-read-only')).Rules).not.toContain('namespace');
  set(TENANCY.kind, TENANCY.name);
  for (const name of ['team', 'other']) set(NAMESPACE, name);
  set(PARTITION, 'eu');
  await ok(root, 'PUT /v1/acl/policy?ns=team', { Name: 'admin', Rules: 'acl = "write"' });
  admin = as(await ok(root, 'PUT /v1/acl/token', { Namespace: 'team', Policies: [{ Name: 'admin' }] }));
});
afterAll(() => harness.stop());

test('a built-in policy shows the blocks for all tenants, and can be written back or copied as it is shown', async () => {
  const { ID, Name, Rules } = await ok(root, 'GET /v1/acl/policy/name/builtin/global-read-only');
  expect(Rules).toMatch(/^partition_prefix "" \{$.*^ {2}namespace_prefix "" \{$/ms);
  const updated = await ok(root, `PUT /v1/acl/policy/${ID}`, { Name, Description: 'ours', Rules });
  expect(updated).toMatchObject({ Description: 'ours', Rules });
  expect(harness.state.view.tables.entries.get('acl-policy', ID).value).not.toContain('namespace');
  await ok(root, 'PUT /v1/acl/policy', { Name: 'copy', Rules });
  expect(await mayRead(as(await ok(root, 'PUT /v1/acl/token', { Policies: [{ Name: 'copy' }] })), 'team')).toBe(true);
});

test('blocks from before the switch take effect only when the rules are edited', async () => {
  const holder = as(await ok(root, 'PUT /v1/acl/token', { Policies: [{ Name: 'old' }] }));
  const update = (Rules: string) =>
    ok(root, `PUT /v1/acl/policy/${old.ID}`, { Name: 'old', Description: 'new', Rules });
  expect([(await update(EVERYWHERE)).BlocksIgnored, await mayRead(holder, 'team')]).toEqual([true, false]);
  expect([(await update(`${EVERYWHERE}\n`)).BlocksIgnored, await mayRead(holder, 'team')]).toEqual([undefined, true]);
  expect(await ok(holder, 'GET /v1/acl/explain?resource=key&permission=read&name=a&ns=other')).toMatchObject({
    Allowed: true,
    Rule: { Line: 2 },
  });
  const expanded = async (more: string) =>
    (await ok(holder, `GET /v1/acl/token/self?expanded${more}`)).ExpandedPolicies[0].Rules;
  expect([await expanded(''), await expanded('&tenants')]).toEqual([
    'key_prefix "" { policy = "read" }',
    `${EVERYWHERE}\n`,
  ]);
});

test('names are unique in a tenant, and an object is found only there', async () => {
  const own = await ok(admin, 'PUT /v1/acl/role', { Name: 'shared' });
  const theirs = await ok(root, 'PUT /v1/acl/role?partition=eu', { Name: 'shared' });
  expect([own, theirs]).toMatchObject([
    { Partition: 'default', Namespace: 'team' },
    { Partition: 'eu', Namespace: 'default' },
  ]);
  expect(await refusal(admin, 'PUT /v1/acl/role', { Name: 'Shared' })).toContain('already exists');
  expect((await ok(admin, 'GET /v1/acl/role/name/shared')).ID).toBe(own.ID);
  expect(await refusal(admin, `GET /v1/acl/role/${theirs.ID}`)).toBe(
    '404 role not found in namespace team: ACL not found',
  );
  expect(await refusal(admin, `DELETE /v1/acl/role/${theirs.ID}`)).toMatch(/^404/);
  expect(await refusal(admin, `PUT /v1/acl/role/${theirs.ID}`, { Name: 'mine' })).toContain('cannot find role');
});

test('acl = "write" in a namespace reaches nothing outside of it', async () => {
  const { AccessorID } = await ok(root, 'GET /v1/acl/token/self');
  const attempts: [string, unknown, string][] = [
    ['PUT /v1/acl/token', { Policies: [{ ID: '00000000-0000-0000-0000-000000000001' }] }, 'No such ACL policy'],
    ['PUT /v1/acl/token', { Policies: [{ Name: 'global-management' }] }, 'No such ACL policy'],
    ['PUT /v1/acl/token', { Namespace: 'default' }, `'acl:write' in partition "default" in namespace "default"`],
    ['PUT /v1/acl/token', { NodeIdentities: [{ NodeName: 'n', Datacenter: 'dc1' }] }, 'only in the default namespace'],
    ['PUT /v1/acl/policy', { Name: 'wide', Rules: EVERYWHERE }, 'rules for other namespaces'],
    ['PUT /v1/acl/policy', { Name: 'wide', Rules: 'operator = "write"' }, 'not allowed in a namespace'],
    [`GET /v1/acl/token/${AccessorID}`, undefined, 'token not found in namespace team'],
    [`PUT /v1/acl/token/${AccessorID}/clone`, {}, 'token not found in namespace team'],
    [`PUT /v1/acl/token/${AccessorID}`, {}, 'Cannot find token'],
    [`DELETE /v1/acl/token/${AccessorID}`, undefined, 'Cannot find token'],
    [`GET /v1/acl/explain?resource=acl&permission=read&accessor=${AccessorID}`, undefined, 'token not found'],
    ['GET /v1/acl/tokens?ns=other', undefined, 'Permission denied'],
    ['GET /v1/snapshot', undefined, 'Permission denied'],
    ['GET /v1/acl/token/self?expanded', undefined, 'needs an agent that supports tenancy'],
  ];
  for (const [line, body, problem] of attempts) expect(await refusal(admin, line, body)).toContain(problem);
});

test('lists have one namespace, or with ns=* those that the token may read', async () => {
  const namespaces = async (ask: Ask, query: string) =>
    [...new Set((await ok(ask, `GET /v1/acl/tokens${query}`)).map(({ Namespace }) => Namespace))].sort();
  expect([await namespaces(root, ''), await namespaces(root, '?ns=*'), await namespaces(admin, '?ns=*')]).toEqual([
    ['default'],
    ['default', 'team'],
    ['team'],
  ]);
  expect(await refusal(as({ SecretID: '' }), 'GET /v1/acl/policies?ns=*')).toMatch(/^403/);
  expect(await refusal(root, 'GET /v1/acl/policy/name/admin?ns=*')).toMatch(/^400 Cannot use a wildcard/);
});

test('the defaults of a namespace apply to its tokens, and show in the expanded token', async () => {
  const { ID } = await ok(root, 'PUT /v1/acl/policy', { Name: 'discovery', Rules: EVERYWHERE });
  const token = await ok(root, 'PUT /v1/acl/token?ns=other', {});
  expect(await mayRead(as(token), 'team')).toBe(false);
  set(NAMESPACE, 'other', { ACLs: { PolicyDefaults: [ID] } });
  expect(await mayRead(as(token), 'team')).toBe(true);
  expect(await ok(root, `GET /v1/acl/token/${token.AccessorID}?ns=other&expanded`)).toMatchObject({
    NamespaceDefaultPolicyIDs: [ID],
    ExpandedPolicies: [{ ID }],
    OwnPolicyIDs: [],
  });
  await ok(root, `DELETE /v1/acl/token/${token.AccessorID}?ns=other`);
});

describe('logins', () => {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const Config = {
    JWTValidationPubKeys: [publicKey.export({ type: 'spki', format: 'pem' })],
    JWTSupportedAlgs: ['ES256'],
    ClaimMappings: { group: 'group' },
  };
  const NamespaceRules = [{ Selector: 'value.group != none', BindNamespace: '${value.group}' }];
  const request = async (group: string, more = {}) => ({
    AuthMethod: 'sso',
    BearerToken: await new SignJWT({ group })
      .setProtectedHeader({ alg: 'ES256' })
      .setIssuedAt()
      .setExpirationTime('1h')
      .sign(privateKey),
    ...more,
  });
  const login = async (group: string, more = {}) =>
    ok(as({ SecretID: 'expired' }), 'POST /v1/acl/login', await request(group, more));

  beforeEach(async () => {
    await ok(root, 'PUT /v1/acl/auth-method', { Name: 'sso', Type: 'jwt', Config, NamespaceRules });
    await ok(root, 'PUT /v1/acl/binding-rule', { AuthMethod: 'sso', BindType: 'policy', BindName: 'admin' });
    await ok(root, 'PUT /v1/acl/binding-rule', { AuthMethod: 'sso', BindType: 'service', BindName: 'web' });
  });
  afterEach(async () => {
    for (const ask of [root, admin]) await ask('DELETE /v1/acl/auth-method/sso');
  });

  test('namespace rules choose the namespace of the token, in which its policies are found', async () => {
    const token = await login('Team');
    expect(token).toMatchObject({ Namespace: 'team', AuthMethodNamespace: 'default', Policies: [{ Name: 'admin' }] });
    expect((await login('none')).Namespace).toBe('default');
    expect(await refusal(root, 'POST /v1/acl/login', await request('a b'))).toContain('invalid namespace "a b"');
    expect(await ok(root, 'GET /v1/acl/tokens?ns=team&authmethod=sso&authmethod-ns=default')).toHaveLength(1);
    expect(await ok(root, 'GET /v1/acl/tokens?ns=team&authmethod=sso&authmethod-ns=team')).toHaveLength(0);
  });

  test('a method of a namespace is separate from one of the same name, and cannot leave its namespace', async () => {
    expect(
      await refusal(admin, 'PUT /v1/acl/auth-method', { Name: 'sso', Type: 'jwt', Config, NamespaceRules }),
    ).toContain('only in the default namespace');
    await ok(admin, 'PUT /v1/acl/auth-method', { Name: 'sso', Type: 'jwt', Config });
    await ok(admin, 'PUT /v1/acl/binding-rule', { AuthMethod: 'sso', BindType: 'service', BindName: 'db' });
    expect(await ok(admin, 'GET /v1/acl/binding-rules?authmethod=sso')).toMatchObject([
      { BindName: 'db', Namespace: 'team' },
    ]);
    const [ofTeam, ofDefault] = [await login('other', { Namespace: 'team' }), await login('team')];
    expect(ofTeam).toMatchObject({
      Namespace: 'team',
      AuthMethodNamespace: 'team',
      ServiceIdentities: [{ ServiceName: 'db' }],
    });
    await ok(root, 'DELETE /v1/acl/auth-method/sso');
    const statuses = await Promise.all(
      [ofTeam, ofDefault].map(async (one) => (await as(one)('GET /v1/acl/token/self')).status),
    );
    expect(statuses).toEqual([200, 403]);
    expect(await ok(root, 'GET /v1/acl/auth-methods?ns=*')).toMatchObject([{ Name: 'sso', Namespace: 'team' }]);
  });
});

describe("the addresses in a namespace's auth method", () => {
  let requests = 0;
  const mock = createServer((_request, response) => response.end(`{"keys": [], "count": ${++requests}}`));
  const urlOf = (host: string) => `http://${joinHostPort(host, (mock.address() as { port: number }).port)}`;
  beforeAll(() => once(mock.listen(0, '127.0.0.1'), 'listening'));
  afterAll(() => mock.close());

  test.each([
    ['jwt', 'JWKSURL'],
    ['jwt', 'jwksurl'],
    ['oidc', 'OIDCDiscoveryURL'],
    ['kubernetes', 'Host'],
    ['aws-iam', 'STSEndpoint'],
    ['aws-iam', 'IAMEndpoint'],
  ])('its administrator cannot aim %s with %s at any spelling of loopback', async (Type, setting) => {
    requests = 0;
    for (const host of [...addressSpellings('127.0.0.1'), 'LOCALHOST']) {
      const method = { Name: 'aimed', Type, Config: { [setting]: urlOf(host) } };
      expect(await refusal(admin, 'PUT /v1/acl/auth-method', method)).toMatch(/^403 .*acl:write/);
    }
    expect(requests).toBe(0);
  });

  test("the cluster's administrator can, and the namespace's may then keep them", async () => {
    const method = { Name: 'local', Namespace: 'team', Type: 'jwt', Config: { JWKSURL: urlOf('127.0.0.1') } };
    await ok(root, 'PUT /v1/acl/auth-method', method);
    await ok(admin, 'PUT /v1/acl/auth-method', { ...method, Description: 'changed' });
    const moved = { ...method, Config: { JWKSURL: `${method.Config.JWKSURL}/other` } };
    expect(await refusal(admin, 'PUT /v1/acl/auth-method', moved)).toMatch(/^403/);
    await ok(admin, 'DELETE /v1/acl/auth-method/local');
  });

  test('a name that resolves to loopback is refused when the server connects', async () => {
    requests = 0;
    const lookup = jest.spyOn(dns, 'lookup').mockResolvedValue([{ address: '127.0.0.1', family: 4 }] as never);
    const method = { Name: 'aimed', Type: 'jwt', Config: { JWKSURL: urlOf('rebound.test') } };
    const answer = await refusal(admin, 'PUT /v1/acl/auth-method', method);
    lookup.mockRestore();
    expect([answer, requests]).toEqual([expect.stringContaining('not one that servers may connect to'), 0]);
  });
});
