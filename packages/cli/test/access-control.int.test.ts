import { generateKeyPairSync, sign, type KeyObject } from 'node:crypto';
import { statSync, writeFileSync } from 'node:fs';
import { CliAgent } from './cli-agent';

const MANAGEMENT = '7a1e0000-0000-4000-8000-0000000000aa';
let agent: CliAgent;

beforeAll(async () => {
  const access = `acl { enabled = true default_policy = "deny" tokens { initial_management = "${MANAGEMENT}" } }`;
  agent = await CliAgent.start(access, MANAGEMENT);
});
afterAll(() => agent.stop());

/** Runs a command that must succeed, and gives its JSON. */
async function created<T>(...argv: string[]): Promise<T> {
  const { code, stdout, stderr } = await agent.run(...argv, '-format=json');
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  return JSON.parse(stdout) as T;
}

interface Token {
  readonly AccessorID: string;
  readonly SecretID: string;
}

test('a token may do what its policy says, and the explanation names the rule', async () => {
  await created('acl', 'policy', 'create', '-name=app', '-rules=key_prefix "app/" { policy = "write" }');
  const { AccessorID, SecretID } = await created<Token>('acl', 'token', 'create', '-policy-name=app');
  expect(await agent.run('kv', 'put', `-token=${SecretID}`, 'app/x', '1')).toMatchObject({ code: 0 });
  const refused = await agent.run('kv', 'put', `-token=${SecretID}`, 'other', '1');
  expect(refused.code).toBe(1);
  expect(refused.stderr).toContain(`token with AccessorID '${AccessorID}' lacks permission 'key:write' on "other"`);
  expect(refused.stderr).not.toContain(SecretID);

  const allowed = await agent.run('acl', 'explain', `-token-id=${AccessorID.slice(0, 13)}`, 'key:write', 'app/x');
  expect(allowed).toMatchObject({ code: 0, stderr: '' });
  expect(allowed.stdout).toMatch(
    /^Allowed: key:write on "app\/x"\n.*\n\nPolicy: {2}app \(.*\)\nRule: {4}key_prefix "app\/"/,
  );
  const denied = await agent.run('acl', 'explain', `-token=${SecretID}`, 'key:write', 'other');
  expect(denied).toMatchObject({ code: 2, stderr: '' });
  expect(denied.stdout).toMatch(/^Denied: key:write on "other"\n.*\n\nDefault policy: {2}deny\n$/);
});

test('roles and identities, with everything that they allow', async () => {
  await created('acl', 'role', 'create', '-name=ops', '-service-identity=web', '-templated-policy=builtin/dns');
  const { AccessorID } = await created<Token>('acl', 'token', 'create', '-role-name=ops', '-node-identity=n1:dc1');
  const { stdout } = await agent.run('acl', 'token', 'read', `-accessor-id=${AccessorID}`, '-expanded');
  expect(stdout).toContain('\t\t\t\t\tservice "web" {\n');
  expect(stdout).toContain('\t\t\tnode "n1" {\n');
  expect(stdout).toContain('Default Policy: deny');
  const update = ['acl', 'token', 'update', `-accessor-id=${AccessorID}`];
  expect(await agent.run(...update, '-append-service-identity=db', '-description=d')).toMatchObject({ code: 0 });
  expect((await agent.run('acl', 'token', 'list')).stdout).toMatch(
    /Description: {6}d\n[^]*Service Identities:\n {3}db/,
  );
  expect(await agent.run('acl', 'token', 'delete', `-accessor-id=${AccessorID}`)).toMatchObject({ code: 0 });
  expect((await agent.run('acl', 'token', 'read', `-accessor-id=${AccessorID}`)).stderr).toContain('ACL not found');
});

test('every listing works without a single object of its own', async () => {
  for (const kind of ['policy', 'token', 'role', 'auth-method', 'binding-rule', 'templated-policy'])
    for (const format of ['pretty', 'json'])
      expect([kind, await agent.run('acl', kind, 'list', `-format=${format}`)]).toEqual([
        kind,
        expect.objectContaining({ code: 0, stderr: '' }),
      ]);
});

test('the agent gets its own token', async () => {
  const { SecretID } = await created<Token>('acl', 'token', 'create', '-node-identity=here:dc1');
  expect(await agent.run('acl', 'set-agent-token', 'agent', SecretID)).toMatchObject({ code: 0, stderr: '' });
});

test('the second bootstrap is refused', async () => {
  expect((await agent.run('acl', 'bootstrap')).stderr).toContain('ACL bootstrap no longer allowed');
});

test('login with a JSON Web Token, and logout', async () => {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const config = {
    JWTValidationPubKeys: [publicKey.export({ type: 'spki', format: 'pem' })],
    BoundIssuer: 'ci',
    ClaimMappings: { sub: 'name' },
  };
  await created('acl', 'auth-method', 'create', '-type=jwt', '-name=ci', `-config=${JSON.stringify(config)}`);
  await created('acl', 'binding-rule', 'create', '-method=ci', '-bind-name=job-${value.name}');
  const [jwt, sink] = [agent.path('jwt'), agent.path('token')];
  const now = Math.floor(Date.now() / 1000);
  writeFileSync(jwt, signed({ iss: 'ci', sub: 'build', iat: now, exp: now + 600 }, privateKey));
  const login = ['login', '-method=ci', `-bearer-token-file=${jwt}`, `-token-sink-file=${sink}`];
  expect(await agent.run(...login)).toEqual({ code: 0, stdout: '', stderr: '' });
  expect(statSync(sink).mode & 0o777).toBe(0o600);
  expect((await agent.run('acl', 'token', 'read', '-self', `-token-file=${sink}`)).stdout).toContain('job-build');
  expect(await agent.run('logout', `-token-file=${sink}`)).toEqual({ code: 0, stdout: '', stderr: '' });
  expect((await agent.run('logout', `-token-file=${sink}`)).stderr).toContain('ACL not found');
});

function signed(claims: object, key: KeyObject): string {
  const parts = [{ alg: 'RS256', typ: 'JWT' }, claims].map((one) =>
    Buffer.from(JSON.stringify(one)).toString('base64url'),
  );
  return `${parts.join('.')}.${sign('sha256', Buffer.from(parts.join('.')), key).toString('base64url')}`;
}
