import { policyEntry, tokenEntry, TokenResolver, UNLIMITED_GRANT } from '@tribune/acl';
import { printJson, type Json } from '@tribune/http-api/exact-json';
import { NAMESPACE, namespaceEntryName, TENANCY } from '@tribune/model';
import { encodeCommand, StateMachine, type Command } from '@tribune/state-store';
import { aNode, aSession } from '@tribune/state-store/testing';
import { DEFAULT_TENANT } from '@tribune/tenancy';
import { directorySteps } from './directory-steps';
import { Draft, type Surroundings } from './draft';
import { exportId } from './export-id';
import { finished, planOf } from './plan';
import { planJson } from './plan.json';

const inspect = (value: unknown): string => printJson(value as Json);

function cluster() {
  const machine = new StateMachine();
  const write = (command: object) => machine.apply(machine.revision + 1, encodeCommand(command as Command)).outcome;
  function plan(directory: unknown, more: Partial<Surroundings> = {}, prunes = true) {
    const draft = new Draft({
      ...{ tables: machine.snapshot().tables, grant: UNLIMITED_GRANT, name: 'd', tenant: DEFAULT_TENANT },
      ...{ datacenter: 'dc1', primaryDatacenter: 'dc1', hasAcls: true, byDefault: 'deny', limitsChanges: true },
      ...{ keyLimits: { kvMaxValueSize: 100, allowsAnyKey: false }, tenantExists: () => true },
      id: '',
      secrets: [],
      history: { isEnabled: true, excludedPrefixes: [] },
      newId: () => crypto.randomUUID(),
      ...more,
    });
    return finished(planOf(draft, directorySteps(draft, directory, prunes), []));
  }
  /** Applies a directory unless it has problems, and returns its plan. */
  function apply(...given: Parameters<typeof plan>) {
    const made = plan(...given);
    if (made.batch) expect(write(made.batch)).toEqual({ kind: 'done', ok: true });
    return planJson(made);
  }
  function grantOf(Rules: string) {
    const ID = crypto.randomUUID();
    const token = { AccessorID: ID, SecretID: ID, Description: '', CreateTime: '', Local: false, Policies: [{ ID }] };
    for (const entry of [policyEntry({ ID, Name: ID, Description: '', Rules }), tokenEntry(token)])
      write({ type: 'entry-set', ...entry });
    const rules = { defaultPolicy: 'deny', enableKeyListPolicy: false, datacenter: 'dc1' } as const;
    return new TokenResolver(machine.view, rules, () => 0).resolve(ID);
  }
  const valueOf = (key: string) => machine.view.tables.kv.get(key)?.value.toString();
  return { write, plan, apply, grantOf, valueOf };
}

const Keys = [{ Key: 'same', Value: '' }];
const ConfigEntries = [{ Kind: 'service-defaults', Name: 'web' }];
const setKey = (key: string, text = 'x') => ({
  type: 'kv',
  operation: { verb: 'set', key, value: Buffer.from(text), flags: 0n },
});
const setEntry = (kind: string) => ({ type: 'entry-set', kind, name: 'other', value: '{"Name":"other"}' });

test.each([
  ['a key that it leaves as it is', setKey('same'), false],
  ['a key that it creates', setKey('new'), false],
  ['a key that it prunes', setKey('pruned'), false],
  ['its record', setKey('tribune/apply/d'), false],
  ['another configuration entry', setEntry('service-router'), false],
  ['another policy', setEntry('acl-policy'), false],
  ['a canary', setEntry('staged-key'), false],
  ['a proposal', setEntry('key-proposal'), false],
  ['another key', setKey('other'), true],
  ['a query', setEntry('prepared-query'), true],
])('the log decides about a plan after a write of %s', (_, between, ok) => {
  const { write, plan } = cluster();
  write(plan({ Keys: [...Keys, { Key: 'pruned' }] }).batch!);
  const { batch } = plan({ Keys: [...Keys, { Key: 'new' }], ConfigEntries, Roles: [{ Name: 'r' }] });
  write(between);
  expect(write(batch!)).toEqual({ kind: 'done', ok });
});

test.each<[string, unknown, Partial<Surroundings>?]>([
  ['only the primary datacenter "dc1" can write it', { Keys, ConfigEntries }, { datacenter: 'dc2' }],
  ['ACL support disabled', { Policies: [{ Name: 'p' }] }, { hasAcls: false }],
  ['unknown field "Tokens"', { Tokens: [] }],
  ['Keys must be a list of objects', { Keys: [null] }],
  ['Value is not in base64', { Keys: [{ Key: 'k', Value: 'plain text' }] }],
  ['at most 5000 objects', { Keys: Array(5_001).fill({}) }],
])('a plan has the problem: %s', (...[message, directory, more]) => {
  const { draft, batch } = cluster().plan(directory, more);
  expect([draft.problems, batch]).toMatchObject([[{ message: expect.stringContaining(message) }], undefined]);
});

test('a key that is no record stops the plan, so that nothing is pruned by a guess', () => {
  const { write, plan } = cluster();
  write(setKey('tribune/apply/d'));
  expect(plan({ Keys }).draft.problems).toMatchObject([{ message: expect.stringContaining('is not the record') }]);
});

const keys = (values: Record<string, string>) => ({
  Keys: Object.entries(values).map(([Key, value]) => ({ Key, Value: btoa(value) })),
});
const problem = (text: string) => ({ Problems: [{ Message: expect.stringContaining(text) }] });
/** A record as version 0.3.0 writes it. */
const earlierRecord = (name: string, ...key: string[]) =>
  setKey(`tribune/apply/${name}`, JSON.stringify({ Serial: 1, Managed: { key }, Changed: {}, Final: {} }));

const ofExport = (prefix: string, part = 'kv'): string => exportId([part], prefix);
const RANDOM = '11111111-2222-4333-8444-555555555555';

describe('two directories with one name', () => {
  test.each([
    ['one', 'two', { 'a/x': '1' }],
    ['one', '', { 'a/x': '1' }],
    ['', 'two', { 'a/x': '1' }],
    ['', 'two', {}],
    ['', '', { 'b/x': '1' }],
    ['', '', { 'b/x': '1', 'b/y': '2' }],
    ['', ofExport('a/x'), { 'a/x': '1' }],
    ['', ofExport('', 'config'), {}],
    [ofExport('a/'), '', { 'a/x': '1' }],
    [ofExport('a/'), ofExport('a/x'), { 'a/x': '1' }],
    [ofExport(''), ofExport(''), { 'b/x': '1' }],
    [RANDOM, ofExport('a/'), { 'a/x': '1' }],
    [RANDOM, ofExport(''), { 'a/x': '1', 'a/y': '1', more: '1' }],
  ])('do not share a record, with the IDs %j and %j and the keys %j', (first, second, values) => {
    const { apply, valueOf } = cluster();
    apply(keys({ 'a/x': '1', 'a/y': '1' }), { id: first });
    for (const prunes of [false, true])
      expect(apply(keys(values), { id: second }, prunes)).toMatchObject(problem('another directory has the name "d"'));
    expect(valueOf('a/y')).toBe('1');
  });

  test.each([
    ['', '', { 'b/x': '1', 'b/y': '1' }],
    ['', ofExport('a/'), { 'a/x': '2' }],
    [ofExport('a/'), ofExport('a/'), { 'a/z': '2' }],
    [ofExport('a/'), '', { 'a/x': '2', 'a/y': '1' }],
    [RANDOM, ofExport('a/'), { 'a/x': '2', 'a/y': '1' }],
  ])('are one directory, with the IDs %j and %j and the keys %j', (first, second, values: Record<string, string>) => {
    const { apply, valueOf } = cluster();
    const original = keys({ 'a/x': '1', 'a/y': '1' });
    apply(original, { id: first });
    expect(apply(keys(values), { id: second }).Problems).toEqual([]);
    for (const key of ['a/x', 'a/y', ...Object.keys(values)]) expect(valueOf(key)).toBe(values[key]);
    expect(apply(original, { id: first }).Problems).toEqual([]);
  });

  test('do not prune what a larger export has added to the record', () => {
    const { apply } = cluster();
    apply(keys({ 'a/x': '1' }));
    apply(keys({ 'a/x': '1', 'b/x': '1' }), { id: ofExport('') });
    expect(apply(keys({ 'a/x': '1' }))).toMatchObject(problem('another directory has the name'));
  });

  test('an earlier directory renames its keys, and then gets an ID', () => {
    const { write, apply, valueOf } = cluster();
    write(setKey('a/x'));
    write(earlierRecord('d', 'a/x'));
    apply(keys({ 'a/y': '1' }));
    expect([valueOf('a/x'), valueOf('a/y')]).toEqual([undefined, '1']);
    expect(apply(keys({ 'a/y': '1' }), { id: 'one' })).toMatchObject({ Problems: [], Changes: [] });
    expect(apply(keys({ 'a/y': '1' }))).toMatchObject(problem('set its id'));
    expect(apply(keys({ other: '1' }), { id: 'one' }).Changes).toHaveLength(2);
  });
});

test.each([
  ['an export', exportId(['kv', 'queries'], ''), ['a/z', 'plain']],
  ['any other directory', 'one', ['a/locked', 'a/z', 'plain', 'secret']],
])('a prune of %s deletes only what that could have held', (_, id, deleted) => {
  const { write, apply } = cluster();
  const query = (Name: string, Token = '') => ({ Name, Token, Service: { Service: 'web' } });
  const Queries = [query('plain'), query('secret', RANDOM)];
  apply({ ...keys({ 'a/x': '1', 'a/z': '1', 'a/locked': '1' }), Queries }, { id });
  write({ type: 'register', node: aNode(), skipNodeUpdate: false, checks: [] });
  write({ type: 'session-create', session: aSession({ id: RANDOM, node: 'n1', nodeChecks: [] }) });
  write({ type: 'kv', operation: { ...setKey('a/locked').operation, verb: 'lock', session: RANDOM } });
  const { Changes } = apply(keys({ 'a/x': '1' }), { id });
  expect(Changes.map(({ Name }) => Name).toSorted()).toEqual(deleted);
});

describe('an object of another directory', () => {
  const [FIRST, SECOND] = [{ name: 'first' }, { name: 'second' }];

  test('is a conflict, and changes its owner only when that lets go of it', () => {
    const { apply, valueOf } = cluster();
    apply(keys({ k: '1' }), FIRST);
    expect(apply(keys({ k: '2' }), SECOND)).toMatchObject(problem('belongs to the directory "first"'));
    expect(apply(keys({ k: '1' }), SECOND)).toMatchObject({ Conflicts: [{ Name: 'k', Directory: 'first' }] });
    expect(apply(keys({ k: '2' }), SECOND)).toMatchObject(problem('conflict'));
    expect(apply(keys({ k: '3' }), FIRST)).toMatchObject({ Problems: [], Conflicts: [] });
    expect(apply({}, FIRST)).toMatchObject({ Changes: [], HandedOver: [{ Name: 'k', Directory: 'second' }] });
    apply(keys({ k: '2' }), SECOND);
    expect(apply(keys({ k: '3' }), FIRST)).toMatchObject(problem('belongs to the directory "second"'));
    expect(valueOf('k')).toBe('2');
  });

  test('is not pruned by a directory that has only borrowed it', () => {
    const { apply, valueOf } = cluster();
    for (const directory of [FIRST, SECOND]) apply(keys({ k: '1' }), directory);
    apply({}, SECOND);
    expect(valueOf('k')).toBe('1');
    apply({}, FIRST);
    expect(valueOf('k')).toBeUndefined();
  });

  test('can be brought back after a deletion, and keeps its owner', () => {
    const { write, apply, valueOf } = cluster();
    apply(keys({ k: '1' }), FIRST);
    write({ type: 'kv', operation: { verb: 'delete', key: 'k' } });
    apply(keys({ k: '1' }), SECOND);
    expect(apply(keys({ k: '2' }), SECOND)).toMatchObject(problem('conflict'));
    apply({}, SECOND);
    expect(valueOf('k')).toBe('1');
  });

  test('is found in another tenant', () => {
    const { write, apply } = cluster();
    write({ type: 'entry-set', ...TENANCY, value: '{}' });
    const tenant = { partition: 'default', namespace: 'team' };
    write({ type: 'entry-set', kind: NAMESPACE, name: namespaceEntryName(tenant), value: '{}' });
    apply({ Keys: [{ Key: 'k', Namespace: 'default' }] }, { ...FIRST, tenant });
    expect(apply(keys({ k: '2' }), SECOND)).toMatchObject(problem('belongs to the directory "team/first"'));
  });

  test('still belongs to both if version 0.3.0 has recorded that', () => {
    const { write, apply } = cluster();
    for (const command of [setKey('k'), earlierRecord('first', 'k'), earlierRecord('second', 'k')]) write(command);
    expect(apply(keys({ k: '2' }), SECOND)).toMatchObject({ Changes: [{}], Conflicts: [{ Directory: 'first' }] });
  });

  test('does not name a directory whose record the token may not read', () => {
    const { apply, grantOf } = cluster();
    apply(keys({ k: '1' }), FIRST);
    const grant = grantOf('key "k" { policy = "read" }');
    for (const k of ['1', '2']) expect(inspect(apply(keys({ k }), { ...SECOND, grant }))).not.toContain('first');
  });
});

test("a tenant's built-in policy is not pruned, but an ordinary one with that name is", () => {
  const { write, apply } = cluster();
  write({ type: 'entry-set', ...TENANCY, value: '{}' });
  apply({ Policies: ['team', 'default'].map((Namespace) => ({ Name: 'namespace-management', Namespace })) });
  expect(apply({}).Changes).toMatchObject([{ Namespace: 'default', After: null }]);
});

describe('an entry that does not fit one that the token may not read', () => {
  const defaults = (Name: string, Protocol: string) => ({ Kind: 'service-defaults', Name, Protocol });
  const router = (Name: string, Service: string) => ({
    Kind: 'service-router',
    Name,
    Routes: [{ Destination: { Service } }],
  });
  function problemsFor(policy: string, entry: object): readonly string[] {
    const { write, plan, grantOf } = cluster();
    const ConfigEntries = [
      defaults('web', 'http'),
      defaults('vault', 'http'),
      defaults('db', 'grpc'),
      router('vault', 'web'),
    ];
    for (const command of plan({ ConfigEntries }).batch!.entries) write(command);
    const grant = grantOf(`service_prefix "web" { policy = "${policy}" }`);
    return plan({ ConfigEntries: [entry] }, { grant }).draft.problems.map(({ message }) => message);
  }

  test('is refused without details if the token may write it', () => {
    expect(problemsFor('write', defaults('web', 'tcp'))).toEqual([
      'it does not fit a configuration entry that the token may not read',
    ]);
  });

  test('looks like one that fits if the token may not write it', () => {
    for (const entry of [defaults('web', 'tcp'), router('web', 'db'), router('web', 'vault'), router('web', 'none')])
      expect(problemsFor('read', entry)).toEqual([]);
  });

  test.each(['read', 'write'])('does not hide the problems of the entries that the token may %s', (policy) => {
    expect(problemsFor(policy, router('web', 'web-tcp'))).toEqual([expect.stringContaining('"web-tcp" has "tcp"')]);
  });
});

describe('a plan masks', () => {
  const shows = (plan: object, value: string): boolean =>
    [value, btoa(value)].some((text) => inspect(plan).includes(text));

  test('the keys that the history excludes, and says that it cannot be undone', () => {
    const history = { isEnabled: true, excludedPrefixes: ['vault/'] };
    const plan = cluster().apply(keys({ 'vault/a': 'hunter2', color: 'blue' }), { history });
    expect([shows(plan, 'hunter2'), shows(plan, 'blue')]).toEqual([false, true]);
    expect(plan.Changes.map(({ IsMasked, IsFinal }) => [IsMasked, IsFinal])).toEqual([
      [true, true],
      [false, false],
    ]);
  });

  test('what the directory marks, until the last value is pruned', () => {
    const { apply } = cluster();
    const directory = (value: string) => ({
      ...keys({ 'db/password': value }),
      ConfigEntries: [{ Kind: 'service-defaults', Name: 'Web', Meta: { password: value } }],
    });
    const secrets = ['kv/db/', 'service-defaults/web'];
    const plans = [
      apply(directory('hunter2'), { secrets }),
      apply(directory('hunter3'), { secrets }),
      apply({}, {}, false),
      apply({}),
    ];
    expect(plans.map(({ Changes }) => Changes.length)).toEqual([2, 2, 0, 2]);
    expect(['hunter2', 'hunter3'].filter((value) => shows(plans, value))).toEqual([]);
    expect(plans[1]!.Changes[1]!.After).toMatchObject({ Name: 'Web', Meta: '<hidden, changed>' });
    expect(shows(apply(directory('public')), 'public')).toBe(true);
  });

  test('nothing by a misspelt mark, but refuses it', () => {
    expect(cluster().apply(keys({ password: '1' }), { secrets: ['kv/pasword'] })).toMatchObject(
      problem('matches no object'),
    );
  });
});

test.each([
  ['is disabled', { isEnabled: false, excludedPrefixes: [] }],
  ['excludes the record', { isEnabled: true, excludedPrefixes: ['tribune/'] }],
])('no change can be undone if the history %s', (_, history) => {
  expect(cluster().apply({ ConfigEntries }, { history }).Changes).toMatchObject([
    { IsFinal: true, IsUnrecorded: true },
  ]);
});
