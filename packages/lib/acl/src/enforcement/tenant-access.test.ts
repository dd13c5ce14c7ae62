import { NAMESPACE, namespaceEntryName, PARTITION, TENANCY } from '@tribune/model';
import { encodeCommand, StateMachine } from '@tribune/state-store';
import { DEFAULT_TENANT, qualify, tenant } from '@tribune/tenancy';
import { ACL_KINDS } from '../kinds';
import { MANAGEMENT_POLICY } from '../objects/builtin-policies';
import { policyEntry, tokenEntry } from '../objects/entries';
import { namespaceManagementEntry } from '../objects/namespace-objects';
import { ownedBy } from '../objects/ownership';
import { decodeTerms } from '../resolution/grant-terms';
import { TokenResolver } from '../resolution/token-resolver';
import { vetCommand } from './command-access';
import { visibleChange } from './history-access';
import { canReadRow } from './row-access';

const [team, other] = [tenant('', 'team'), tenant('', 'other')];
const id = (digit: number) => `${String(digit).repeat(8)}-1111-1111-1111-111111111111`;
const policy = (ID, Rules, more = {}) => policyEntry({ ID, Name: 'p', Description: '', Rules, ...more });
const token = (digit, policies, owner = DEFAULT_TENANT, more = {}) =>
  tokenEntry({
    AccessorID: id(digit),
    SecretID: id(digit),
    Description: '',
    Local: false,
    CreateTime: '',
    Policies: policies.map((ID) => ({ ID })),
    ...ownedBy(owner),
    ...more,
  });
const namespace = (of, value) => ({ kind: NAMESPACE, name: namespaceEntryName(of), value: JSON.stringify(value) });
const SWITCH = { ...TENANCY, value: '{}' };
const TEAM = namespace(team, {});
const WRITE_ALL = 'key_prefix "" { policy = "write" }';

/** Token 1 manages the namespace `team` with policy 9. */
function scene(...entries) {
  const machine = new StateMachine();
  const resolver = new TokenResolver(
    machine.view,
    { defaultPolicy: 'deny', enableKeyListPolicy: false, datacenter: 'dc1' },
    () => 0,
  );
  const set = (...some) =>
    some.forEach((entry) => machine.apply(machine.revision + 1, encodeCommand({ type: 'entry-set', ...entry })));
  set(namespaceManagementEntry(team, id(9)), token(1, [id(9)], team), ...entries);
  const grant = (digit = 1) => resolver.resolve(id(digit));
  const vet =
    (command, digit = 1) =>
    () =>
      vetCommand(grant(digit), command, machine.view.tables);
  return { set, grant, vet, tables: machine.view.tables };
}

test('the switch ends all grants, and old policies stay in the default tenant', () => {
  const { set, grant } = scene(policy(id(8), `${WRITE_ALL} namespace_prefix "" { ${WRITE_ALL} }`), token(2, [id(8)]));
  const before = grant(2);
  expect(() => grant(1)).toThrow('ACL not found');
  set(SWITCH);
  expect(() => grant(1)).toThrow('ACL not found');
  set(TEAM);
  expect([before.isCurrent, before.tenant, grant(2).tenant, grant(1).tenant]).toEqual([
    false,
    DEFAULT_TENANT,
    DEFAULT_TENANT,
    team,
  ]);
  expect(['a', qualify(team, 'a')].map((key) => grant(2).authorizer.allows('key', 'write', key))).toEqual([
    true,
    false,
  ]);
});

test('links to other tenants and node identities give a token of a namespace nothing', () => {
  const more = {
    NodeIdentities: [{ NodeName: 'n1', Datacenter: 'dc1' }],
    TemplatedPolicies: [{ TemplateName: 'builtin/nomad-server' }],
  };
  const { authorizer } = scene(
    SWITCH,
    TEAM,
    policy(id(8), WRITE_ALL),
    token(2, [id(8), MANAGEMENT_POLICY.ID], team, more),
  ).grant(2);
  const asked = [
    ['key', 'write', 'a'],
    ['node', 'write', 'n1'],
    ['acl', 'write', ''],
    ['agent', 'read', 'n1'],
    ['service', 'read', qualify(other, 'a')],
  ];
  expect(asked.filter((question) => authorizer.allows(...(question as [never, never, string])))).toEqual([]);
  expect(authorizer.allows('acl', 'write', qualify(team, ''))).toBe(true);
});

test('a change of the defaults of a namespace reaches its tokens at once, and its terms', () => {
  const { set, grant } = scene(SWITCH, TEAM, policy(id(8), `namespace "other" { ${WRITE_ALL} }`, { HasBlocks: true }));
  const before = grant();
  set(namespace(team, { ACLs: { PolicyDefaults: [id(8)] } }));
  const decoded = decodeTerms(grant().terms!()!);
  const writes = ({ authorizer }) => authorizer.allows('key', 'write', qualify(other, 'a'));
  expect([before.isCurrent, writes(before), writes(grant()), writes(decoded)]).toEqual([false, false, true, true]);
  expect([decoded.tenant, decoded.authorizer.id]).toEqual([team, grant().authorizer.id]);
});

test('earlier agents find policies only in terms that they read correctly', () => {
  const blocks = policy(id(7), 'namespace "default" { key "a" { policy = "deny" } }', { HasBlocks: true });
  const { grant } = scene(
    SWITCH,
    TEAM,
    policy(id(8), WRITE_ALL),
    blocks,
    token(2, [id(8)]),
    token(3, [id(8), id(7)]),
    token(4, [], team),
  );
  expect([1, 2, 3, 4].map((digit) => 'policies' in JSON.parse(grant(digit).terms!()!))).toEqual([
    false,
    true,
    false,
    false,
  ]);
});

describe("commands of a namespace's administrator", () => {
  const { vet, grant, tables } = scene(
    SWITCH,
    TEAM,
    policy(id(8), WRITE_ALL),
    token(2, []),
    namespace(team, { Quota: { Keys: 5 } }),
  );
  const set = (entry) => ({ type: 'entry-set', ...entry });
  const own = ownedBy(team);
  const registration = (id, service, more = {}) => ({
    type: 'txn',
    operations: [{ kind: 'service', verb: 'set', node: 'n1', index: 0, service: { id, service, kind: '', ...more } }],
  });
  const resolver = (Redirect) =>
    set({
      kind: 'service-resolver',
      name: qualify(team, 'web'),
      value: JSON.stringify({ Redirect, Meta: { Namespace: 'x' } }),
    });

  test.each([
    ['an own token', set(token(5, [], team))],
    ['an own policy', set(policy(id(5), '', own))],
    ['a description', set(namespace(team, { Description: 'ours', Quota: { Keys: 5, Version: 1 } }))],
    ['a tree of keys', { type: 'kv', operation: { verb: 'delete-tree', key: qualify(team, '') } }],
    ['a session', { type: 'session-create', session: { id: 's', node: 'n1', tenant: team } }],
    ['a redirect', resolver({ Service: 'db' })],
    ['an instance', registration(qualify(team, 'web'), qualify(team, 'web'))],
  ])('can write %s', (_, command) => expect(vet(command)()).toBeUndefined());

  test.each([
    ['a token of default', set(token(5, []))],
    ['over a token of default', set(token(2, [], team))],
    ['a token with the accessor of another', set(token(5, [], team, { AccessorID: id(2) }))],
    [
      'a token with the secret of another',
      set({ ...token(2, [], team, { AccessorID: id(5) }), name: token(5, []).name }),
    ],
    ['over a policy of default', set(policy(id(8), '', own))],
    ['a built-in policy', set(policy(MANAGEMENT_POLICY.ID, '', own))],
    [
      'an auth method under a name of default',
      set({ kind: ACL_KINDS.authMethod, name: 'm', value: JSON.stringify({ Name: 'm', ...own }) }),
    ],
    ['the deletion of a policy of default', { type: 'entry-delete', kind: ACL_KINDS.policy, name: id(8) }],
    ['defaults', set(namespace(team, { Quota: { Keys: 5 }, ACLs: { PolicyDefaults: [id(8)] } }))],
    ['a quota', set(namespace(team, {}))],
    ['the deletion of a quota with its namespace', set(namespace(team, { Quota: { Keys: 5 }, DeletedAt: 'now' }))],
    ['another namespace', set(namespace(other, {}))],
    ['a partition', set({ kind: PARTITION, name: 'eu', value: '{}' })],
    ['the switch', { type: 'entry-delete', ...TENANCY }],
    ['all keys of default', { type: 'kv', operation: { verb: 'delete-tree', key: '' } }],
    ['a session of default', { type: 'session-create', session: { id: 's', node: 'n1' } }],
    ['a redirect to another namespace', resolver({ Namespace: 'other' })],
    ['a backup', { type: 'restore-begin' }],
  ])('cannot write %s', (_, command) => expect(vet(command)).toThrow('Permission denied'));

  test('cannot take an instance id of another tenant', () => {
    expect(vet(registration('web', qualify(team, 'web')))()).toMatchObject({ errors: [{ what: 'Permission denied' }] });
  });

  test('are denied with the partition and the namespace', () => {
    expect(vet({ type: 'kv', operation: { verb: 'delete', key: qualify(other, 'a') } })).toThrow(
      `lacks permission 'key:write' on "a" in partition "default" in namespace "other"`,
    );
  });

  test('the history and the feed show only its own objects', () => {
    const { authorizer } = grant();
    const rows = tables.entries.ofKind(ACL_KINDS.policy);
    expect(
      rows
        .filter((row) => visibleChange(authorizer, { table: 'entries', op: 'put', row } as never))
        .map(({ name }) => name),
    ).toEqual([id(9)]);
    expect([team, other].map((of) => canReadRow(authorizer, 'entries', namespace(of, {}) as never))).toEqual([
      true,
      false,
    ]);
  });
});
