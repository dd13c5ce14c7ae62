import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  ACL_KINDS,
  ANONYMOUS_SECRET,
  BOOTSTRAP_SETTING,
  secretName,
  creation,
  initialEntries,
  managementToken,
  serverSecret,
  tokenEntry,
} from '@tribune/acl';
import { PRIMARY_STATUS } from '@tribune/model';
import { startGuarded } from './harness/access';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, textOf, type Ask } from './harness/ask';

interface Token {
  readonly AccessorID: string;
  readonly SecretID: string;
  readonly Policies?: readonly { readonly ID: string; readonly Name: string }[];
}

const folder = mkdtempSync(join(tmpdir(), 'tribune-acl-'));
const resetFile = join(folder, 'acl-bootstrap-reset');
let harness: Harness;
let ask: Ask;
let root: Token;

/** Asks with a token. */
const as =
  ({ SecretID }: Pick<Token, 'SecretID'>): Ask =>
  (line, body) =>
    ask(line, body, { 'X-Consul-Token': SecretID });

async function createToken(rules: string): Promise<Token> {
  const Name = `p${Math.random().toString(36).slice(2)}`;
  await as(root)('PUT /v1/acl/policy', { Name, Rules: rules });
  return jsonOf<Token>(await as(root)('PUT /v1/acl/token', { Policies: [{ Name }] }));
}

const isAllowed = async (): Promise<boolean> =>
  jsonOf<{ Allowed: boolean }>(await ask('GET /v1/acl/bootstrap')).Allowed;

beforeAll(async () => {
  harness = await startGuarded({ dataDir: folder });
  ask = asking(harness);
  expect(await isAllowed()).toBe(true);
  root = jsonOf<Token>(await ask('PUT /v1/acl/bootstrap'));
});
afterAll(async () => {
  await harness.stop();
  rmSync(folder, { recursive: true });
});

test('without access control every request about it is refused', async () => {
  const open = await startHarness();
  const lines = ['GET /v1/acl/tokens', 'PUT /v1/acl/bootstrap', 'GET /v1/acl/token/', 'GET /v1/acl/templated-policies'];
  for (const line of lines) {
    const answer = await asking(open)(line);
    expect([answer.status, textOf(answer)]).toEqual([401, 'ACL support disabled']);
  }
  await open.stop();
});

test('only a file with the right index allows another bootstrap, once', async () => {
  const withServersSecret = as({ SecretID: serverSecret(harness.state.view.tables)! });
  const refused = await ask('PUT /v1/acl/bootstrap');
  const index = /\(reset index: (\d+)\)$/.exec(textOf(refused))![1]!;
  expect([refused.status, await isAllowed()]).toEqual([403, false]);
  writeFileSync(resetFile, '1');
  expect(textOf(await ask('PUT /v1/acl/bootstrap'))).toBe(
    `Invalid bootstrap reset index (specified 1, reset index: ${index})`,
  );
  writeFileSync(resetFile, `${index}\n`);
  expect(await isAllowed()).toBe(true);
  expect((await withServersSecret('GET /v1/acl/tokens')).status).toBe(200);
  const second = jsonOf<Token>(await ask('PUT /v1/acl/bootstrap'));
  expect((await withServersSecret('GET /v1/acl/tokens')).status).toBe(403);
  expect([existsSync(resetFile), (await ask('PUT /v1/acl/bootstrap')).status]).toEqual([false, 403]);
  expect((await as(second)('GET /v1/acl/tokens')).status).toBe(200);
});

test('of several bootstraps at the same time one creates a token', async () => {
  const fresh = await startGuarded();
  const answers = await Promise.all(Array.from({ length: 5 }, () => asking(fresh)('PUT /v1/acl/bootstrap')));
  expect(answers.map(({ status }) => status).sort()).toEqual([200, 403, 403, 403, 403]);
  await fresh.stop();
});

const ID = '7d0c1f0e-51a6-4d5c-9a40-3c5a7f6b2e01';
const copied = (fields: object) => creation(tokenEntry({ ...managementToken(ID, ID, '', ''), ...fields }));
const withoutTokens = (status: object) => [
  { type: 'entry-delete', kind: ACL_KINDS.token, name: secretName(ANONYMOUS_SECRET) },
  { type: 'entry-set', ...PRIMARY_STATUS, value: JSON.stringify(status) },
];

test.each([
  ['only the policies of its former primary', withoutTokens({ lastSuccess: '2026-01-01T00:00:00Z' }), true],
  ['a primary that it has never reached', withoutTokens({ lastError: '2026-01-01T00:00:00Z' }), false],
  ['a management token', copied({}), true],
  ['a token with a custom policy', copied({ Policies: [{ ID }] }), true],
  ['a token with a role', copied({ Policies: [], Roles: [{ ID }] }), true],
  ['the anonymous token of its former primary', { type: 'entry-set', ...PRIMARY_STATUS, value: '{}' }, true],
  ['a token of auto_config', copied({ Policies: [], NodeIdentities: [{ NodeName: 'a', Datacenter: 'dc1' }] }), false],
] as const)('the bootstrap of a cluster that has no record of one, but %s', async (_, command, isBootstrapped) => {
  const fresh = await startGuarded({ dataDir: folder });
  const bootstrap = () => asking(fresh)('PUT /v1/acl/bootstrap');
  try {
    for (const one of [command].flat()) fresh.state.apply(one);
    expect(jsonOf(await asking(fresh)('GET /v1/acl/bootstrap'))).toEqual({ Allowed: !isBootstrapped });
    const ofLeader = initialEntries(
      { managementSecret: '', managementAccessor: ID, nowMs: 0 },
      fresh.state.view.tables,
    );
    expect(ofLeader.filter(({ type }) => type === 'setting')).toMatchObject(
      isBootstrapped ? [{ name: BOOTSTRAP_SETTING }] : [],
    );
    if (isBootstrapped) writeFileSync(resetFile, /reset index: (\d+)/.exec(textOf(await bootstrap()))![1]!);
    expect([(await bootstrap()).status, (await bootstrap()).status]).toEqual([200, 403]);
  } finally {
    await fresh.stop();
  }
});

test('who may only read the objects does not see secrets', async () => {
  const reader = await createToken('acl = "read"');
  const one = `GET /v1/acl/token/${root.AccessorID}`;
  expect(jsonOf<Token>(await as(root)(one)).SecretID).toBe(root.SecretID);
  expect(jsonOf<Token>(await as(reader)(one)).SecretID).toBe('<hidden>');
  const seen = new Set(jsonOf<Token[]>(await as(reader)('GET /v1/acl/tokens')).map(({ SecretID }) => SecretID));
  expect([...seen]).toEqual(['<hidden>']);
  expect(jsonOf<Token>(await as(reader)('GET /v1/acl/token/self')).SecretID).toBe(reader.SecretID);
});

test('a renamed policy has its new name in tokens, and a deleted one is gone', async () => {
  const token = await createToken('');
  const [policy] = token.Policies!;
  const read = async () => jsonOf<Token>(await as(root)(`GET /v1/acl/token/${token.AccessorID}`)).Policies;
  expect(await read()).toEqual([policy]);
  await as(root)(`PUT /v1/acl/policy/${policy!.ID}`, { Name: 'renamed' });
  expect(await read()).toEqual([{ ID: policy!.ID, Name: 'renamed' }]);
  await as(root)(`DELETE /v1/acl/policy/${policy!.ID}`);
  expect(await read()).toBeUndefined();
});

test('a blocking query returns when a token is created', async () => {
  const before = await as(root)('GET /v1/acl/tokens');
  const next = as(root)(`GET /v1/acl/tokens?index=${indexOf(before)}&wait=60s`);
  const { AccessorID } = jsonOf<Token>(await as(root)('PUT /v1/acl/token', {}));
  expect(jsonOf<Token[]>(await next)).toContainEqual(expect.objectContaining({ AccessorID }));
});

test('many tokens can be created and changed at the same time', async () => {
  const write = async (Description: string): Promise<string> => {
    const { AccessorID } = jsonOf<Token>(await as(root)('PUT /v1/acl/token', {}));
    const changed = await as(root)(`PUT /v1/acl/token/${AccessorID}`, { Description });
    return jsonOf<{ readonly Description: string }>(changed).Description;
  };
  const names = Array.from({ length: 60 }, (_, at) => `token ${at}`);
  expect(await Promise.all(names.map(write))).toEqual(names);
});

test('a decision is explained by the rule that makes it', async () => {
  const token = await createToken('key_prefix "a/" { policy = "read" }');
  const explain = async (who: Ask, query: string) => jsonOf(await who(`GET /v1/acl/explain?${query}`));
  const question = 'resource=key&permission=write&name=a/1';
  const refused = {
    Allowed: false,
    Resource: 'key',
    Permission: 'write',
    Name: 'a/1',
    Decision: `Line 1 of the policy ${token.Policies![0]!.Name} decides.`,
    Rule: {
      Policy: token.Policies![0]!.Name,
      PolicyID: token.Policies![0]!.ID,
      Line: 1,
      Text: 'key_prefix "a/" { policy = "read" }',
    },
    Default: 'deny',
  };
  expect(await explain(as(token), question)).toEqual(refused);
  expect(await explain(as(root), `${question}&accessor=${token.AccessorID}`)).toEqual(refused);
  expect(await explain(as(token), 'resource=operator&permission=read')).toMatchObject({
    Allowed: false,
    Rule: null,
    Decision: 'No rule is about this, so the default policy decides: deny.',
  });
  const others = await as(token)(`GET /v1/acl/explain?${question}&accessor=${root.AccessorID}`);
  expect([others.status, textOf(others)]).toEqual([403, expect.stringContaining("lacks permission 'acl:read'")]);
});

test('a token can ask what it may do', async () => {
  const token = await createToken('key_prefix "a/" { policy = "write" } key "a/x" { policy = "deny" }');
  const authorize = (body: object) => as(token)('POST /v1/internal/acl/authorize', body);
  const key = (Segment: string, Access: string) => ({ Resource: 'key', Segment, Access });
  const requests = [
    key('a/1', 'write'),
    key('a/x', 'read'),
    key('a/', 'write-prefix'),
    { Resource: 'acl', Access: 'read' },
  ];
  const allowed = jsonOf<{ readonly Allow: boolean }[]>(await authorize(requests)).map(({ Allow }) => Allow);
  expect(allowed).toEqual([true, false, false, false]);
  const readable = jsonOf<{ readonly Allow: boolean }[]>(
    await authorize([key('a/', 'read-prefix'), key('a/b', 'read-prefix')]),
  );
  expect(readable.map(({ Allow }) => Allow)).toEqual([false, true]);
  expect(textOf(await authorize([{ Resource: 'moon', Access: 'read' }]))).toBe(
    'Invalid ACL resource requested: "moon"',
  );
  expect(textOf(await authorize([key('a', 'fly')]))).toBe('Invalid access level for key resource: fly');
  expect((await authorize(Array.from({ length: 65 }, () => key('a', 'read')))).status).toBe(400);
});

test.each([
  ['GET /v1/acl/tokens?policy=x', 'failed acl token lookup: index error: UUID must be 36 characters'],
  [
    'GET /v1/acl/tokens?policy=x&role=y',
    'can only filter by one of policy, role, serviceName, or methodName at a time',
  ],
  ['DELETE /v1/acl/token/x', 'Accessor ID is missing or an invalid UUID'],
  ['PUT /v1/acl/token/x', 'AccessorID is not a valid UUID'],
])('%s: %s', async (line, sentence) => {
  const answer = await as(root)(line, line.startsWith('PUT') ? {} : undefined);
  expect([answer.status, textOf(answer)]).toEqual([500, sentence]);
});

test('a streamed list of keys has only those that the token may read, and says so', async () => {
  const reader = as(
    await createToken('key_prefix "streamed/" { policy = "read" }\nkey "streamed/secret" { policy = "deny" }'),
  );
  for (const key of ['open', 'secret']) await as(root)(`PUT /v1/kv/streamed/${key}`, 'x');
  const listed = await reader('GET /v1/kv/streamed/?recurse&stream');
  expect(jsonOf(listed)).toMatchObject([{ Key: 'streamed/open' }]);
  expect(listed.headers['x-consul-results-filtered-by-acls']).toBe('true');
  for (const one of [ask, as({ SecretID: 'b1e0c6a2-0000-4000-8000-000000000000' })])
    expect((await one('GET /v1/kv/streamed/?recurse&stream')).status).toBe(
      (await one('GET /v1/kv/streamed/?recurse')).status,
    );
});

test('the anonymous token learns what it lacks, but not whether keys are hidden', async () => {
  await as(root)('PUT /v1/kv/present/a', 'x');
  for (const prefix of ['present/', 'absent/']) {
    const [listed, streamed] = await Promise.all(
      ['&missing-permission', '&stream'].map((more) => ask(`GET /v1/kv/${prefix}?recurse${more}`)),
    );
    expect(listed.headers['x-tribune-missing-permission']).toBe('key:read');
    expect([listed, streamed].map(({ headers }) => headers['x-consul-results-filtered-by-acls'])).toEqual([
      undefined,
      'true',
    ]);
  }
  const others = [as(root)('GET /v1/kv/present/?recurse&missing-permission'), ask('GET /v1/kv/present/?recurse')];
  for (const { headers } of await Promise.all(others)) expect(headers['x-tribune-missing-permission']).toBeUndefined();
});

test.each([
  ['token', 'AccessorID', {}],
  ['policy', 'ID', { Name: 'versioned' }],
  ['role', 'ID', { Name: 'versioned' }],
])('a %s is changed and deleted only at the index in ?cas', async (kind, id, given) => {
  const first = jsonOf<Record<string, string>>(await as(root)(`PUT /v1/acl/${kind}`, given));
  const at = ({ ModifyIndex }) => `/v1/acl/${kind}/${first[id]}?cas=${ModifyIndex}`;
  const second = jsonOf(await as(root)(`PUT ${at(first)}`, { ...given, Description: 'second' }));
  for (const method of ['PUT', 'DELETE']) {
    const answer = await as(root)(`${method} ${at(first)}`, method === 'PUT' ? given : undefined);
    expect([answer.status, textOf(answer)]).toEqual([409, `Somebody else has changed this ${kind} meanwhile.`]);
  }
  expect((await as(root)(`DELETE ${at({ ModifyIndex: 'x' })}`)).status).toBe(400);
  expect((await as(root)(`DELETE ${at(second)}`)).status).toBe(200);
});
