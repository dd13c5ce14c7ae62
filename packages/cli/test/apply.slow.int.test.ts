import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { eventually } from '@tribune/testkit';
import { run } from '../src/run';
import { CliAgent } from './cli-agent';
import { FakeTerminal } from './fake-terminal';

const ROOT = '11111111-2222-3333-4444-555555555555';
const SECOND = '22222222-2222-3333-4444-555555555555';
const ACCESS = `acl { enabled = true default_policy = "deny" tokens { initial_management = "${ROOT}" agent = "${ROOT}" } }`;

let agent: CliAgent;
beforeAll(async () => {
  agent = await CliAgent.start(`${ACCESS}\njournal { exclude_prefixes = ["unrecorded/"] }`, ROOT);
  await agent.run('acl', 'token', 'create', '-policy-name=global-management', `-secret=${SECOND}`);
});
// An intention for all services would change the plans of other tests.
afterEach(() => agent.run('config', 'delete', '-kind=service-intentions', '-name=*'));
afterAll(() => agent.stop());

type Contents = Record<string, string | object | undefined>;

/** Writes files into the directory with this name, and deletes those that are undefined. */
function directory(name: string, contents: Contents): string {
  for (const [file, content] of Object.entries({ 'tribune.hcl': `name = "${name}"`, ...contents })) {
    const path = join(agent.path(name), file);
    mkdirSync(dirname(path), { recursive: true });
    if (content === undefined) rmSync(path);
    else
      writeFileSync(path, typeof content === 'string' || Buffer.isBuffer(content) ? content : JSON.stringify(content));
  }
  return agent.path(name);
}

/** Returns all output of a command that must end with this exit code. */
async function tribune(code: number, ...words: string[]): Promise<string> {
  const outcome = await agent.run(...words);
  expect(outcome).toEqual({ ...outcome, code });
  return outcome.stdout + outcome.stderr;
}

const valueOf = (key: string, query = ''): Promise<string> => agent.get(`/v1/kv/${key}?raw${query}`);
const read = async (path: string) => JSON.parse(await agent.get(`/v1/${path}`));
const http = (Name: string) => ({ Kind: 'service-defaults', Name, Protocol: 'http' });
const router = (Name: string) => ({
  Kind: 'service-router',
  Name,
  Routes: [{ Match: { HTTP: { PathPrefix: '/a' } } }],
});
const intentions = (Name: string, actions: Record<string, string>) => ({
  ...{ Kind: 'service-intentions', Name },
  Sources: Object.entries(actions).map(([source, Action]) => ({ Name: source, Action })),
});

async function tokenWith(Name: string, Rules: string): Promise<string> {
  await agent.put('/v1/acl/policy', JSON.stringify({ Name, Rules }));
  return `-token=${JSON.parse(await agent.put('/v1/acl/token', JSON.stringify({ Policies: [{ Name }] }))).SecretID}`;
}

test('the examples of the guide do what it says', async () => {
  const guide = readFileSync(join(__dirname, '../../../docs/guides/apply.md'), 'utf8');
  const [files, ...commands] = [...guide.matchAll(/```sh\n(.*?)\n```/gs)].map(([, code]) => code!);
  execFileSync('sh', ['-ec', files!], { cwd: agent.path('') });
  const outcomes = [];
  for (const line of commands.join('\n').split('\n')) {
    const words = line.split(/ +#/)[0]!.replace(/cluster|exported|plan\.id/g, (name) => agent.path(name));
    outcomes.push({ ...(await agent.run(...words.split(' ').slice(1))), color: await valueOf('shop/color') });
  }
  expect(outcomes.map(({ code, stderr, color }) => `${code}${stderr}${color}`)).toEqual([
    '2',
    '0blue',
    '0',
    '0',
    '0',
    '0',
    '2',
  ]);
  expect(outcomes[0]!.stdout).toContain(/```text\n(.*?)```/s.exec(guide)![1]);
  expect(outcomes.at(-1)!.stdout).toContain('shop => db: allowed (before: default policy)');
  expect(await tribune(0, 'kv', 'history', 'shop/color')).toMatch(/undo of revision \d+.*launch/s);
});

test('objects of all kinds that need each other are written at one revision, and pruned and restored', async () => {
  const all = {
    'kv/all/key': 'one',
    'config/a-router.json': router('all'),
    'config/defaults.hcl': '\uFEFFKind = "service-defaults"\r\nName = "all"\r\nProtocol = "http"\r\n',
    'policies/all.hcl': 'node_prefix "" {\r\n policy = "read"\r\n}',
    'policies/all.json': { Description: 'reads nodes' },
    'roles/all.json': { ID: 'of another cluster', Name: 'all', Policies: [{ ID: 'the same', Name: 'all' }] },
    'queries/all.json': { Name: 'all', Service: { Service: 'all' } },
  };
  const root = directory('all', { ...all, 'README.md': '', '.git/config': '', 'kv/.gitkeep': '' });
  const revision = Number(/6 changes at revision (\d+)/.exec(await tribune(0, 'apply', root))![1]);
  const paths = [
    'kv/all/key',
    'config/service-router/all',
    'config/service-defaults/all',
    'acl/policy/name/all',
    'acl/role/name/all',
  ];
  const queries = async () => (await read('query')).filter(({ Name }: { Name: string }) => Name === 'all');
  const stored = async () => (await Promise.all([...paths.map(read), queries()])).flat();
  const written = await stored();
  expect(written.map(({ ModifyIndex }) => ModifyIndex)).toEqual(Array(6).fill(revision));
  expect(written[3]).toMatchObject({ Description: 'reads nodes', Rules: 'node_prefix "" {\n policy = "read"\n}' });
  expect(await tribune(0, 'plan', root)).toBe('No changes.\n');

  await agent.put('/v1/kv/all/foreign', 'stays');
  directory('all', { 'policies/all.hcl': undefined, 'policies/all.json': undefined });
  expect(await tribune(0, 'plan', root)).toContain('-prune deletes them:\n  acl-policy all');
  expect(await tribune(3, 'plan', '-prune', root)).toContain('roles/all.json: No such ACL policy with name "all"');
  rmSync(root, { recursive: true });
  expect(await tribune(0, 'apply', '-prune', directory('all', {}))).toContain('0 to update, 6 to delete');
  expect([await valueOf('all/key'), await valueOf('all/foreign'), await queries()]).toEqual(['', 'stays', []]);

  expect(await tribune(2, 'plan', '-undo=last', root)).toContain('6 to create');
  await tribune(0, 'apply', '-undo=last', root);
  const withoutIndexes = (objects: object[]) => objects.map((one) => ({ ...one, CreateIndex: 0, ModifyIndex: 0 }));
  expect(withoutIndexes(await stored())).toEqual(withoutIndexes(written));
  expect(await tribune(2, 'plan', '-prune', root)).toContain('6 to delete');
  await tribune(0, 'apply', `-undo=${revision}`, root);
  expect(await tribune(0, 'plan', '-prune', root)).toBe('No changes.\n');
});

test('an object that has moved to another directory is not pruned', async () => {
  for (const name of ['from', 'to']) await tribune(0, 'apply', directory(name, { 'kv/moved': 'here' }));
  await tribune(0, 'apply', '-prune', directory('from', { 'kv/moved': undefined }));
  expect(await valueOf('moved')).toBe('here');
});

test('an apply is refused if the directory, one of its objects, or its effect on calls has changed', async () => {
  const root = directory('stale', { 'kv/stale/same': 'same', 'config/same.json': http('stale') });
  await tribune(0, 'apply', root);
  directory('stale', { 'kv/stale/new': 'new', 'intentions/a.json': intentions('stale', { web: 'allow' }) });
  const applyAfter = async (code: number, change: () => unknown): Promise<string> => {
    const plan = /-plan=\S+/.exec(await tribune(2, 'plan', root))![0];
    await change();
    return tribune(code, 'apply', plan, root);
  };
  const write = (entry: object) => () => agent.put('/v1/config', JSON.stringify(entry));
  for (const change of [
    () => agent.put('/v1/kv/stale/same', 'other'),
    write({ ...http('stale'), Protocol: 'grpc' }),
    write(intentions('*', { web: 'allow' })),
  ])
    expect(await applyAfter(1, change)).toContain('the cluster has changed since the plan');
  expect(await applyAfter(1, () => directory('stale', { 'kv/stale/new': 'newer' }))).toContain(
    'the directory or the options have changed',
  );
  expect(await tribune(1, 'apply', '-plan=', root)).toBe('-plan is empty\n');
  expect(await valueOf('stale/new')).toBe('');
  await applyAfter(0, write(http('unrelated')));
});

test('a plan names the calls that it allows or denies, also those that only a proxy names', async () => {
  const root = directory('calls', {
    'intentions/db.json': intentions('calls-db', { '*': 'allow', old: 'deny', same: 'allow' }),
  });
  await tribune(0, 'apply', root);
  const Proxy = { DestinationServiceName: 'billing', Upstreams: [{ DestinationName: 'calls-db', LocalBindPort: 1 }] };
  const Service = { Kind: 'connect-proxy', Service: 'billing-proxy', Port: 1, Proxy };
  await agent.put('/v1/catalog/register', JSON.stringify({ Node: 'n', Address: '192.0.2.1', Service }));
  const single = (SourceName: string, more: object) => ({
    SourceName,
    SourceNS: 'default',
    DestinationName: 'calls-db',
    ...more,
  });
  directory('calls', {
    'intentions/db.json': undefined,
    'config/db.json': http('calls-db'),
    'intentions/old.json': single('old', { Action: 'allow' }),
    'intentions/same.json': single('same', { Action: 'allow' }),
    'intentions/web.json': single('web', { Permissions: [{ Action: 'allow', HTTP: { Methods: ['GET'] } }] }),
  });
  expect((await tribune(2, 'plan', root)).match(/\S+ => .*/g)).toEqual([
    'billing => calls-db: denied (before: allowed)',
    'old => calls-db: allowed (before: denied)',
    '* => calls-db: denied (before: allowed)',
    'web => calls-db: depends on the request (before: allowed)',
  ]);
});

test.each<[string, Contents]>([
  ['tribune.hcl: unknown key "nmae"', { 'tribune.hcl': 'nmae = "x"' }],
  ['polices: unknown name; did you mean policies?', { 'polices/a.hcl': '' }],
  ['config/a.yaml: the name must end with .hcl or .json', { 'config/a.yaml': '' }],
  ['invalid HCL: line 2', { 'config/a.hcl': 'Kind = "mesh"\nName = ' }],
  ['invalid config key "Protocl"', { 'config/a.json': { Kind: 'service-defaults', Name: 'a', Protocl: 'http' } }],
  ['config/a.json: discovery chain "a" uses a protocol "tcp"', { 'config/a.json': router('a') }],
  [
    'config/b.json: service-defaults "A" is also declared in config/a.json',
    { 'config/a.json': http('a'), 'config/b.json': http('A') },
  ],
  ['roles/a.json: invalid JSON: line 2', { 'roles/a.json': '{\n"Name" "a"}' }],
  ['roles/a.json: line 1, column 1: the text is not UTF-8', { 'roles/a.json': Buffer.from('\uFEFF{}', 'utf16le') }],
  ['unknown field "Polices"', { 'roles/a.json': { Name: 'a', Polices: [] } }],
  ['policies/a.hcl: ', { 'policies/a.hcl': 'key "a" { policy = "sudo" }' }],
  ['queries/a.json: Must provide a Service name', { 'queries/a.json': { Name: 'a' } }],
  ['cannot have the field "Acton"', { 'intentions/a.json': { SourceName: 'a', DestinationName: 'b', Acton: 'deny' } }],
  ['kv.json: "/a": invalid key name', { 'kv.json': [{ key: '/a' }] }],
  ['are the records of directories', { 'kv/tribune/apply/other': '{}' }],
  ['secrets must be a list', { 'tribune.hcl': 'name = "x"\nsecrets = "kv/"' }],
  ['trim_final_newlines must be true or false', { 'tribune.hcl': 'name = "x"\ntrim_final_newlines = "kv/"' }],
  ['at most 4 MiB as JSON', { 'kv/a': 'x'.repeat(3_500_000) }],
  ['kv/large: the value is too large', { 'kv/large': 'x'.repeat(524_289) }],
])('a directory is not valid, with or without a cluster: %s', async (problem, contents) => {
  rmSync(agent.path('invalid'), { recursive: true, force: true });
  const root = directory('invalid', { 'kv/invalid': 'never', ...contents });
  for (const words of [['plan'], ['plan', '-offline'], ['apply']])
    expect(await tribune(3, ...words, root)).toContain(problem);
  expect(await valueOf('invalid')).toBe('');
});

test.each([
  [true, ['EUR', 'a\r\nb', '']],
  [false, ['EUR\n', 'a\r\nb\r\n\r\n', '\n']],
])('with trim_final_newlines = %s, files give the values %j', async (trims, values) => {
  const root = directory('lines', {
    'tribune.hcl': `name = "lines"\ntrim_final_newlines = ${trims}`,
    ...{ 'kv/lines/0': 'EUR\n', 'kv/lines/1': 'a\r\nb\r\n\r\n', 'kv/lines/2': '\n' },
  });
  await tribune(0, 'apply', root);
  expect(await Promise.all(values.map((_, at) => valueOf(`lines/${at}`)))).toEqual(values);
});

test('a link, and changes that do not fit into one log entry, are refused', async () => {
  const large = (letter: string, ...names: string[]) =>
    Object.fromEntries(names.map((name) => [`kv/large/${name}`, letter.repeat(500_000)]));
  const root = directory('large', large('a', '1', '2', '3', '4'));
  expect(await tribune(3, 'apply', root)).toContain('exceed 1520 KiB: apply the changes in steps');
  symlinkSync(join(root, 'tribune.hcl'), join(root, 'kv/link'));
  expect(await tribune(3, 'plan', '-offline', root)).toContain('kv/link: it is a symbolic link');
});

test('a plan needs to read, and an apply to write, each object', async () => {
  const root = directory('rights', { 'kv/rights/a': 'a', 'config/a.json': http('rights') });
  const rules = (key: string, service: string) =>
    `key_prefix "" { policy = "${key}" } service "rights" { policy = "${service}" }`;
  expect(await tribune(1, 'plan', await tokenWith('blind', rules('write', 'deny')), root)).toContain("'service:read'");
  const reader = await tokenWith('reader', rules('read', 'read'));
  const plan = /-plan=\S+/.exec(await tribune(2, 'plan', reader, root))![0];
  expect(await tribune(1, 'apply', reader, root)).toContain("'key:write'");
  expect(await tribune(1, 'apply', await tokenWith('half', rules('write', 'read')), root)).toContain("'service:write'");
  expect(await valueOf('rights/a')).toBe('');
  await tribune(0, 'apply', await tokenWith('writer', rules('write', 'write')), plan, root);
});

test('a schema changes together with its values, and no value gets around it', async () => {
  const rule = (type: string) => ({
    'config/rule.json': { Kind: 'key-rules', Name: 'typed', Keys: 'typed/', Schema: { type } },
  });
  const root = directory('typed', { ...rule('number'), 'kv/typed/a': '1' });
  await tribune(0, 'apply', root);
  directory('typed', rule('array'));
  expect(await tribune(3, 'plan', '-offline', root)).toContain('kv/typed/a: the value breaks the rule "typed"');
  await tribune(0, 'apply', directory('typed', { 'kv/typed/a': '[1]' }));
  const body = JSON.stringify({ Keys: [{ Key: 'typed/b', Value: btoa('1') }] });
  expect(await agent.put('/v1/apply/direct', body)).toMatch(/^Nothing was applied: .* breaks the rule "typed"/);
});

test('an apply with keys that need approval is proposed by one token, and written by a second', async () => {
  const rule = { Kind: 'key-rules', Name: 'guarded', Keys: 'guarded/', NeedsApproval: true };
  const root = directory('guarded', { 'config/rule.json': rule, 'kv/guarded/a': '1', 'kv/guarded/b': '1' });
  await tribune(0, 'apply', root);
  directory('guarded', { 'kv/guarded/a': '2', 'kv/guarded/c': '2', 'kv/free': '2' });
  const plan = await tribune(2, 'plan', '-prune', root);
  expect(plan).toContain('update key guarded/a (needs approval)\n  -1\n  +2\n');
  const words = ['-prune', /-plan=\S+/.exec(plan)![0], root];
  for (const _ of ['proposes', 'repeats'])
    expect(await tribune(1, 'apply', ...words)).toContain('2 keys need approval');
  expect([await valueOf('free'), (await read('key-changes')).length]).toEqual(['', 2]);
  await tribune(0, 'apply', `-token=${SECOND}`, ...words);
  expect(await Promise.all(['free', 'guarded/a', 'guarded/c'].map((key) => valueOf(key)))).toEqual(['2', '2', '2']);
  expect(await read('key-changes')).toEqual([]);
  expect(await tribune(1, 'apply', '-undo=last', root)).toContain('2 keys need approval');
  await tribune(0, 'apply', `-token=${SECOND}`, '-undo=last', root);
  expect(await valueOf('guarded/c')).toBe('');
});

test('a prune neither proposes nor approves a deletion', async () => {
  const rule = { Kind: 'key-rules', Name: 'kept', Keys: 'kept/', NeedsApproval: true };
  await tribune(0, 'apply', directory('kept', { 'config/rule.json': rule, 'kv/kept/a': '1' }));
  const root = directory('kept', { 'kv/kept/a': undefined });
  expect(await tribune(1, 'apply', '-prune', root)).toMatch(/fails until the key is deleted.*cannot delete "kept\/a"/s);
  expect(await read('key-changes')).toEqual([]);
  await tribune(0, 'kv', 'propose', `-token=${SECOND}`, '-delete', 'kept/a');
  expect(await tribune(1, 'apply', '-prune', root)).toContain('keeps the waiting proposal');
  expect(await valueOf('kept/a')).toBe('1');
  await tribune(0, 'kv', 'approve', 'kept/a');
  expect(await tribune(0, 'apply', '-prune', root)).toBe('No changes.\n');
});

test('no export has the token of a query, or silently lacks what the token may not read', async () => {
  await agent.put('/v1/kv/part/seen', '1');
  await agent.put('/v1/kv/part/unseen', '2');
  const token = await tokenWith('partial', 'key "part/seen" { policy = "read" }');
  expect(await tribune(1, 'kv', 'export', token, 'part/')).toMatch(/^Error.*-allow-partial\n$/);
  const anonymous = new FakeTerminal({ env: { CONSUL_HTTP_ADDR: agent.address } });
  expect([await run(['kv', 'export'], anonymous), anonymous.stdout]).toEqual([1, '']);
  await run(['health', 'explain', 'any'], anonymous);
  expect(anonymous.stdout).toMatch(/^This service may have instances.* lacks service:read/);
  expect(JSON.parse(await tribune(0, 'kv', 'export', token, '-allow-partial', 'part/'))).toHaveLength(1);
  const query = { Name: 'with-token', Token: SECOND, Service: { Service: 'a' } };
  await tribune(0, 'apply', directory('tokened', { 'queries/a.json': query }));
  expect(await tribune(0, 'export', '-only=queries', agent.path('no-token'))).toContain('with-token, because it has');
  expect(readdirSync(agent.path('no-token'), { recursive: true }).join()).not.toContain('with-token');
});

test('an undo changes nothing if it cannot revert everything', async () => {
  const query = (Token: string) => ({ 'queries/a.json': { Name: 'secret', Token, Service: { Service: 'a' } } });
  const root = directory('undo', { 'kv/undo/a': '1', 'kv/undo/b': '1', ...query(SECOND) });
  expect(await tribune(1, 'apply', '-undo=last', root)).toContain('has not been applied');
  expect(await tribune(0, 'apply', root)).not.toContain(SECOND);
  await agent.put('/v1/kv/undo/b', 'by hand');
  expect(await tribune(1, 'apply', '-undo=last', root)).toContain('key "undo/b" was changed again since');
  expect(await tribune(1, 'apply', '-undo=1', root)).toContain('no apply of this directory with the revision 1');
  expect(await tribune(0, 'apply', directory('undo', query(ROOT)))).toMatch(/cannot be undone.*<hidden, changed>/s);
  expect(await tribune(1, 'apply', '-undo=last', root)).toContain('had a secret');
  expect(await tribune(0, 'apply', directory('undo', { 'kv/unrecorded/a': '1', 'kv/undo/a': '2' }))).toMatch(
    /unrecorded\/a \(has no history, so the apply cannot be undone\)\n {2}\+<hidden>\n.*It cannot be undone.\n$/s,
  );
  expect(await tribune(1, 'apply', '-undo=last', root)).toContain('key "unrecorded/a" is not in the history');
  expect(await valueOf('undo/a')).toBe('2');
});

test('two exports with one name do not prune each other, and a restore of their keys keeps their record', async () => {
  for (const team of ['a', 'b']) {
    await agent.put(`/v1/kv/team-${team}/setting`, '1');
    await tribune(0, 'export', '-only=kv', `-prefix=team-${team}/`, agent.path(`${team}/same`));
  }
  await tribune(0, 'apply', '-prune', agent.path('a/same'));
  expect(await tribune(3, 'apply', '-prune', agent.path('b/same'))).toContain('another directory has the name "same"');
  expect(await tribune(1, 'apply', '-undo=last', agent.path('b/same'))).toContain('another directory has the name');

  const key = 'tribune/apply/same';
  const [{ ModifyIndex: first }] = await read(`kv/${key}`);
  writeFileSync(agent.path('a/same/kv/team-a/setting'), '2');
  await tribune(0, 'apply', agent.path('a/same'));
  const record = await read(`kv/${key}`);
  await agent.put(`/v1/kv/t?recurse&restore=${first}`);
  expect([await valueOf('team-a/setting'), await read(`kv/${key}`)]).toEqual(['1', record]);

  await tribune(0, 'kv', 'delete', key);
  await tribune(0, 'apply', '-prune', agent.path('b/same'));
  expect(await valueOf('team-a/setting')).toBe('1');
});

test('a forged record steers no prune, undo, conflict or identity, even after an apply', async () => {
  const root = directory('forged', { 'kv/forged/own': '1' });
  await agent.put('/v1/kv/forged/victim', '1');
  const listed = { key: ['forged/own', 'forged/victim'] };
  const record = JSON.stringify({ Serial: 1, ID: 'other', Managed: listed, Changed: listed, Final: {} });
  for (const name of ['forged', 'rival']) await tribune(0, 'kv', 'put', `tribune/apply/${name}`, record);
  expect(await tribune(1, 'apply', '-undo=last', root)).toContain('written as an ordinary key');
  expect(await tribune(0, 'apply', '-prune', root)).toContain('ordinary key lists them:\n  key forged/victim\n');
  await tribune(0, 'apply', '-undo=last', root);
  await tribune(0, 'apply', '-prune', root);
  await tribune(0, 'apply', '-prune', directory('forged', { 'kv/forged/own': undefined }));
  expect(await read('kv/forged/?keys')).toEqual(['forged/victim']);
});

test('an imported record holds for the keys that were restored with it, and not for those that its deletion released', async () => {
  await tribune(0, 'apply', directory('wiped', { 'kv/tribune/wiped': '1', 'kv/released': '1' }));
  const token = await tokenWith('wiper', 'key_prefix "" { policy = "write" }');
  const backup = await tribune(0, 'kv', 'export', token, 'tribune/');
  await tribune(0, 'kv', 'delete', token, '-recurse', 'tribune/');
  await tribune(0, 'kv', 'import', token, backup);
  expect(await tribune(0, 'kv', 'export', token, 'tribune/')).toBe(backup);
  await tribune(0, 'apply', '-prune', directory('wiped', { 'kv/tribune/wiped': undefined, 'kv/released': undefined }));
  expect([await valueOf('tribune/wiped'), await valueOf('released')]).toEqual(['', '1']);
});

test('a token cannot make a directory manage an object that it may not write', async () => {
  await agent.put('/v1/config', JSON.stringify(http('not-mine')));
  const token = await tokenWith('keys', 'key_prefix "" { policy = "write" } service_prefix "" { policy = "read" }');
  expect(await tribune(1, 'apply', token, directory('claims', { 'config/a.json': http('not-mine') }))).toContain(
    "'service:write'",
  );
  expect(await valueOf('tribune/apply/claims')).toBe('');
});

test('a plan names the canaries, locks and proposals of its keys, and is out of date when one begins', async () => {
  const root = directory('busy', { 'kv/busy/pool': '1', 'kv/busy/job': '1', 'kv/busy/ruled': '1' });
  await tribune(0, 'apply', root);
  directory('busy', { 'kv/busy/pool': '2' });
  const reviewed = /-plan=\S+/.exec(await tribune(2, 'plan', root))![0];
  await tribune(0, 'kv', 'propose', '-first=node=other', 'busy/pool', '80');
  expect(await tribune(1, 'apply', reviewed, root)).toMatch(
    /busy\/pool \(ends the running canary rollout\).*has changed since/s,
  );

  const { ID } = JSON.parse(await agent.put('/v1/session/create'));
  await agent.put(`/v1/kv/busy/job?acquire=${ID}`, '1');
  await agent.put(
    '/v1/config',
    JSON.stringify({ Kind: 'key-rules', Name: 'busy', Keys: 'busy/ruled', NeedsApproval: true }),
  );
  await tribune(0, 'kv', 'propose', 'busy/ruled', '2');
  const planWith = (ruled: string) => tribune(2, 'plan', '-prune', directory('busy', { 'kv/busy/ruled': ruled }));
  directory('busy', { 'kv/busy/job': undefined });
  expect(await planWith('2')).toContain('(completes the waiting proposal)');
  expect(await planWith('3')).toContain('(fails until the waiting proposal is withdrawn');
  await tribune(0, 'config', 'delete', '-kind=key-rules', '-name=busy');
  expect(await planWith('3')).toMatch(
    new RegExp(`ends the waiting proposal.*busy/job \\(ends the lock of session ${ID}\\)`, 's'),
  );
  for (const key of ['busy/pool', 'busy/ruled']) await tribune(0, 'kv', 'withdraw', key);
  await agent.put(`/v1/session/destroy/${ID}`);
});

test('a pipeline gets JSON without secrets, and can repeat an undo', async () => {
  const json = async (code: number, command: string, ...words: string[]) => {
    const { stdout, stderr, ...outcome } = await agent.run(command, '-format=json', ...words);
    expect([outcome.code, stdout + stderr]).toEqual([code, expect.not.stringMatching(/hunter|aHVudGVy/)]);
    return JSON.parse(stdout);
  };
  const version = (n: number) =>
    directory('ci', {
      'tribune.hcl': 'name = "ci"\nid = "ci-1"\nsecrets = ["kv/ci/pass"]',
      'kv/ci/password': `hunter${n}`,
    });
  const root = version(1);
  expect(await json(0, 'plan', '-offline', root)).toEqual({ Problems: [], Objects: 1, Ignored: [] });
  const { ID } = await json(2, 'plan', root);
  expect(await json(0, 'apply', `-plan=${ID}`, root)).toMatchObject({ Changed: 1, Changes: [{ IsMasked: true }] });
  const { Revision } = await json(0, 'apply', version(2));
  const undo = `-plan=${(await json(2, 'plan', '-undo=last', root)).ID}`;
  expect(await json(0, 'apply', '-undo=last', undo, root)).toMatchObject({ Changed: 1, Undoes: Revision });
  for (const words of [['-undo=last', undo], ['-undo=last'], [`-undo=${Revision}`]])
    expect(await json(0, 'apply', ...words, root)).toMatchObject({ Changed: 0, Undoes: Revision });
  expect(await valueOf('ci/password')).toBe('hunter1');
  expect(await json(1, 'apply', `-plan=${ID}`, root)).toMatchObject({
    Error: expect.stringContaining('changed since'),
  });

  const rule = { Kind: 'key-rules', Name: 'ci', Keys: 'ci/', Schema: { type: 'object' } };
  directory('ci', { 'config/rule.json': rule });
  version(3);
  expect((await json(3, 'plan', root)).Problems).toEqual([
    { File: 'kv/ci/password', Message: expect.stringContaining('is not JSON') },
  ]);
});

test('ignored files declare nothing, but a backup that was applied earlier stays a key', async () => {
  await agent.put('/v1/apply/tidy', JSON.stringify({ Keys: [{ Key: 'tidy/old.bak', Value: btoa('1') }] }));
  const root = directory('tidy', {
    '.tribuneignore': '\uFEFF/scripts/\r\nrenovate.json\r\n',
    'scripts/deploy.sh': '',
    'renovate.json': '{}',
    'config/a.hcl~': '',
    'kv/tidy/color': 'blue',
    'kv/tidy/color~': 'red',
    'kv/tidy/old.bak': '1',
  });
  for (const words of [['plan', '-offline'], ['apply', '-prune'], ['plan']])
    expect(await tribune(0, ...words, root)).toMatch(
      /Ignored as backups.*\n {2}config\/a.hcl~\n {2}kv\/tidy\/color~\n/,
    );
  expect(await read('kv/tidy/?keys')).toEqual(['tidy/color', 'tidy/old.bak']);
  await tribune(0, 'export', '-only=kv', '-prefix=tidy/', agent.path('tidy-again'));
  expect(await tribune(0, 'plan', '-offline', agent.path('tidy-again'))).toContain('2 objects');
});

test('an agent without the routes is named as the reason', async () => {
  const earlier = createServer((_, response) => response.writeHead(404).end());
  await once(earlier.listen(0, '127.0.0.1'), 'listening');
  const address = `-http-addr=127.0.0.1:${(earlier.address() as AddressInfo).port}`;
  const output = await tribune(1, 'apply', address, directory('earlier', {})).finally(() => earlier.close());
  expect(output).toContain('cannot apply directories yet: upgrade them');
});

async function expectEmptyPlanOfExport(name: string, ...flags: string[]): Promise<string> {
  await tribune(0, 'export', ...flags, agent.path(name));
  expect(await tribune(0, 'plan', '-prune', agent.path(name))).toMatch(/\nNo changes.\n$/);
  return agent.path(name);
}

let oddObjects: Promise<void> | undefined;
const withOddObjects = (): Promise<void> => (oddObjects ??= storeOddObjects());
const denyAll = () => agent.put('/v1/config', JSON.stringify(intentions('*', { '*': 'deny' })));

async function storeOddObjects(): Promise<void> {
  const keys = [
    'odd',
    'odd/below',
    'odd/Below',
    'Odd/x',
    'odd/',
    'odd/.hidden',
    'odd/a b',
    'odd//c',
    'odd/ü',
    `odd/${'x'.repeat(300)}`,
  ];
  const operations = keys.map((Key) => ({
    KV: { Verb: 'set', Key, Value: Buffer.from([0, 255, 13, 10]).toString('base64') },
  }));
  await agent.put('/v1/txn', JSON.stringify(operations));
  await agent.put('/v1/kv/flagged?flags=18446744073709551615', 'x');
  await tribune(0, 'intention', 'create', '-meta=a=b', 'legacy', 'destination');
  const listeners = [{ Name: 'l', Port: 80, Protocol: 'tcp' }];
  const entries = [
    { Kind: 'proxy-defaults', Name: 'global', Config: { a: 1.5, large: 2 ** 60, b: '', c: [{}] } },
    { Kind: 'mesh', TransparentProxy: { MeshDestinationsOnly: true } },
    { Kind: 'api-gateway', Name: 'gateway', Listeners: listeners },
    { Kind: 'tcp-route', Name: 'route', Parents: [{ Name: 'gateway' }], Services: [{ Name: 'a' }] },
    { Kind: 'service-resolver', Name: 'a', ConnectTimeout: '3s', Failover: { '*': { Service: 'b' } } },
    http('split'),
    http('share'),
    { Kind: 'service-splitter', Name: 'split', Splits: [{ Weight: 33.33 }, { Weight: 66.67, Service: 'share' }] },
  ];
  for (const entry of entries) expect(await agent.put('/v1/config', JSON.stringify(entry))).toMatch(/^true/);
  await agent.put(
    '/v1/acl/policy',
    JSON.stringify({ Name: 'team/a', Rules: 'acl = "read"\r\n', Datacenters: ['dc1'] }),
  );
  await agent.put('/v1/acl/policy', JSON.stringify({ Name: 'json', Rules: '{"acl": "read"}' }));
  await tribune(
    0,
    'acl',
    'role',
    'create',
    '-name=odd',
    '-policy-name=global-management',
    '-service-identity=a:dc1',
    '-templated-policy=builtin/dns',
  );
  const query = {
    Template: { Type: 'name_prefix_match' },
    Service: { Service: '${name.full}', Tags: [], NodeMeta: { a: '' } },
  };
  await fetch(`http://${agent.address}/v1/query?token=${ROOT}`, { method: 'POST', body: JSON.stringify(query) });
}

test('a plan of an export is empty, whatever the objects are', async () => {
  await withOddObjects();
  expect(await denyAll()).toMatch(/^true/);
  await agent.put('/v1/kv/plain/a', '2');
  const root = await expectEmptyPlanOfExport('everything-again');
  expect(readFileSync(join(root, 'kv/plain/a'), 'utf8')).toBe('2');
  await tribune(0, 'plan', '-offline', root);
  expect(await tribune(1, 'export', root)).toContain('is not empty');
});

describe('with namespaces', () => {
  beforeAll(withOddObjects);
  beforeEach(async () => {
    await denyAll();
    await tribune(0, 'operator', 'tenancy', 'enable');
    await agent.put('/v1/namespace', JSON.stringify({ Name: 'team', Quota: { Keys: 3 } }));
  });
  afterEach(async () => {
    await agent.run('config', 'delete', '-kind=service-intentions', '-namespace=*', '-name=*');
    await tribune(0, 'namespace', 'delete', 'team');
    await eventually(async () => (await read('namespaces')).length === 1);
    await tribune(0, 'operator', 'tenancy', 'disable');
  });

  test('a directory is applied in its namespace, within the quota', async () => {
    const root = directory('team', {
      'tribune.hcl': 'name = "team"\nnamespace = "team"',
      'kv/own': 'team',
      'policies/own.hcl': 'key "own" { policy = "read" }',
      'roles/own.json': { Name: 'own', Policies: [{ Name: 'own' }] },
      'intentions/a.json': { SourceName: 'web', SourceNS: 'default', DestinationName: 'db', Action: 'allow' },
    });
    await tribune(0, 'plan', '-offline', root);
    expect(await tribune(0, 'apply', root)).toMatch(/create key team\/own.*\n {2}web => team\/db: allowed/s);
    expect([await valueOf('own'), await valueOf('own', '&ns=team')]).toEqual(['', 'team']);
    await expectEmptyPlanOfExport('of-team', '-namespace=team');
    expect(await tribune(1, 'plan', '-namespace=default', root)).toContain('tribune.hcl names the namespace "team"');
    writeFileSync(join(root, 'kv/second'), '');
    writeFileSync(join(root, 'kv/third'), '');
    expect(await tribune(1, 'apply', root)).toContain('quota exceeded');
    await tribune(0, 'apply', '-undo=last', root);
    expect(await valueOf('own', '&ns=team')).toBe('');
  });

  test("the export of a team's token names its namespace, and leaves the built-in policy out", async () => {
    const link = { Policies: [{ Name: 'namespace-management' }] };
    const token = `-token=${JSON.parse(await agent.put('/v1/acl/token?ns=team', JSON.stringify(link))).SecretID}`;
    await agent.put('/v1/acl/role?ns=team', JSON.stringify({ Name: 'admin', ...link }));
    const root = await expectEmptyPlanOfExport('by-team', token);
    expect(readdirSync(root)).toEqual(['roles', 'tribune.hcl']);
    await tribune(0, 'plan', '-offline', root);
  });

  test('a restored namespace has the records of its directories, and a forged one gains no claim', async () => {
    const root = directory('back', { 'tribune.hcl': 'name = "back"\nnamespace = "team"', 'kv/own': '1' });
    await tribune(0, 'apply', root);
    await agent.put('/v1/kv/tribune/apply/copy?ns=team', await valueOf('tribune/apply/back', '&ns=team'));
    await tribune(0, 'namespace', 'delete', 'team');
    await tribune(0, 'namespace', 'restore', 'team');
    rmSync(join(root, 'kv/own'));
    expect(await tribune(2, 'plan', '-prune', root)).toContain('delete key team/own');
  });

  test('two entries with the same mistake do not hide each other, and a namespace must exist', async () => {
    const splitter = { Kind: 'service-splitter', Name: 'tcp', Splits: [{ Weight: 100 }] };
    const root = directory('twice', {
      'config/a.json': router('tcp'),
      'config/b.json': splitter,
      'kv.json': [{ key: 'a', namespace: 'none' }],
    });
    expect(await tribune(3, 'plan', root)).toMatch(/a.json: discovery chain.*the namespace "none" .* does not exist/s);
  });

  test('a plan of an export is empty for objects from before the switch', async () => {
    await agent.put(
      '/v1/config',
      JSON.stringify({
        ...intentions('*', {}),
        Namespace: '*',
        Sources: [{ Name: '*', Namespace: '*', Action: 'deny' }],
      }),
    );
    const root = await expectEmptyPlanOfExport('after-switch');
    expect(readFileSync(join(root, 'intentions/all-2.json'), 'utf8')).toContain('"Namespace": "*"');
  });
});
