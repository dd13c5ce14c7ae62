import { TENANCY } from '@tribune/model';
import { DEFAULT_TENANT, inPartition, localName, partitionPrefix, qualify, tenant } from '@tribune/tenancy';
import { kvKeys, kvList } from '../queries/kv';
import { StateMachine } from '../state-machine';
import { frozenTables } from '../tables/tables';
import { harness } from '../testing';
import { topicSnapshot } from '../view/topic-snapshot';
import { inTenant } from './tenant-tables';

const [a, ab, eu] = [tenant('', 'a'), tenant('', 'ab'), tenant('eu', 'a')];
const ALL = [DEFAULT_TENANT, a, ab, eu];
const ANY = tenant('', '*');
const sessionOf = (own) => `${ALL.indexOf(own)}1111111-1111-1111-1111-111111111111`;

function populated() {
  const state = harness();
  state.apply({ type: 'entry-set', ...TENANCY, value: '{}' });
  for (const own of ALL) {
    const node = inPartition(own.partition, 'n1');
    // The first key sorts before the qualified names.
    for (const key of ['\x01low', 'app/color']) state.set(qualify(own, key), own.namespace);
    state.register(node, {
      service: { id: qualify(own, 'web') },
      checks: [{ checkId: 'serfHealth' }, { checkId: qualify(own, 'alive'), serviceId: qualify(own, 'web') }],
    });
    state.createSession(sessionOf(own), { node, ...(own !== DEFAULT_TENANT && { tenant: own }) });
  }
  return state;
}

test.each(ALL)('lists have only the rows of $partition/$namespace, and the checks of its nodes', (own) => {
  const { kv, services, checks, sessions, nodes } = frozenTables(inTenant(populated().tables, own));
  const node = inPartition(own.partition, 'n1');
  for (const keys of [[...kv.rows()], kv.withPrefix(qualify(own, ''))])
    expect(keys.map(({ key }) => key)).toEqual([qualify(own, '\x01low'), qualify(own, 'app/color')]);
  for (const rows of [[...services.rows()], [...services.byName()], services.onNode(node)])
    expect(rows.map(({ id }) => id)).toEqual([qualify(own, 'web')]);
  for (const rows of [[...checks.rows()], checks.withStatus('passing'), checks.onNode(node)])
    expect(rows.map(({ checkId }) => checkId)).toEqual([qualify(own, 'alive'), 'serfHealth']);
  for (const rows of [
    [...sessions.rows()],
    sessions.onNode(node),
    ALL.flatMap((one) => sessions.get(sessionOf(one)) ?? []),
  ])
    expect(rows.map(({ id }) => id)).toEqual([sessionOf(own)]);
  expect([...nodes.rows()].map((row) => row.node)).toEqual([node]);
});

test('the wildcard has all namespaces of one partition, and can go on behind any row', () => {
  const tables = inTenant(populated().tables, ANY);
  const inOrder = [a, ab, DEFAULT_TENANT];
  const prefix = qualify(ANY, 'app');
  expect(kvList(tables, prefix).value.map(({ key }) => key)).toEqual(inOrder.map((own) => qualify(own, 'app/color')));
  expect(kvKeys(tables, prefix, '/').value).toEqual(inOrder.map((own) => qualify(own, 'app/')));
  const after = { node: 'n1', serviceId: qualify(a, 'web') };
  expect([...tables.services.rows(after)].map(({ id }) => id)).toEqual([qualify(ab, 'web'), 'web']);
  expect([...tables.sessions.rows()]).toHaveLength(3);
});

test.each(ALL)('the empty prefix of $partition/$namespace reaches no other tenant', (own) => {
  const state = populated();
  const key = qualify(own, '');
  const topic = [...topicSnapshot(state.tables, { kind: 'kvPrefix', prefix: key })];
  expect(topic.filter(({ table }) => table === 'kv')).toHaveLength(2);
  expect(state.txn({ kind: 'kv', operation: { verb: 'get-tree', key } }).results).toHaveLength(2);
  const other = qualify(own === a ? ab : a, 'app/');
  const { index } = kvList(state.tables, other);
  state.kv({ verb: 'delete-tree', key });
  expect([state.tables.kv.size, state.entry(qualify(own, 'app/color'))]).toEqual([6, undefined]);
  expect(kvList(state.tables, other).index).toBe(index);
});

test.each(['\x1f', partitionPrefix('default'), '\x1fdefault\x1fa', qualify(ANY, '')])(
  'the forged prefix %j neither reads nor deletes',
  (key) => {
    const state = populated();
    expect(state.txn({ kind: 'kv', operation: { verb: 'get-tree', key } }).results).toEqual([]);
    state.kv({ verb: 'delete-tree', key });
    expect(state.tables.kv.size).toBe(8);
  },
);

test('a session locks only keys of its own tenant', () => {
  const state = populated();
  const locks = (key, own) => state.lock(qualify(key, 'lock'), sessionOf(own)).kind;
  expect([locks(a, ab), locks(a, DEFAULT_TENANT), locks(DEFAULT_TENANT, a), locks(a, eu), locks(a, a)]).toEqual([
    ...Array(4).fill('error'),
    'done',
  ]);
});

test('the checks that a session names are those of its tenant, or of the node itself', () => {
  const state = populated();
  const id = '99999999-1111-1111-1111-111111111111';
  state.createSession(id, { tenant: a, nodeChecks: ['serfHealth', 'alive'] });
  state.deregister('n1', { checkId: 'alive' });
  expect(state.tables.sessions.get(id).nodeChecks.map(localName)).toEqual(['serfHealth', 'alive']);
  state.deregister('n1', { checkId: qualify(a, 'alive') });
  expect(state.tables.sessions.get(id)).toBeUndefined();
});

test('a restored snapshot has the same tenants, also of its sessions', () => {
  const { machine } = populated();
  const restored = new StateMachine();
  const builder = restored.restore(machine.revision);
  for (const chunk of machine.snapshot().chunks()) builder.push(chunk);
  builder.finish();
  const listed = ({ view }) =>
    ALL.map((own) => inTenant(view.tables, own)).map(({ sessions, services, checks }) => [
      [...sessions.rows()].map(({ id, tenant }) => [id, tenant]),
      [...services.rows(), ...checks.rows()],
    ]);
  expect([restored.hash(), listed(restored)]).toEqual([machine.hash(), listed(machine)]);
});

test('while tenants are off, the marker is a character like any other', () => {
  const state = harness();
  state.set(qualify(a, 'x'), 'value');
  expect(inTenant(state.tables, DEFAULT_TENANT)).toBe(state.tables);
  state.kv({ verb: 'delete-tree', key: '' });
  expect(state.tables.kv.size).toBe(0);
});
