import { TENANCY } from '@tribune/model';
import { DEFAULT_TENANT, qualify } from '@tribune/tenancy';
import { bytesOfRow } from '../tenancy/row-usage';
import { usageIn } from '../tenancy/tenant-usage';
import { TABLE_NAMES } from '../tables/tables';
import { harness, type Harness } from '../testing/harness';
import { LISTED_ROWS_MAX, Transaction } from '../transaction/transaction';
import { withCutKeys } from '../view/delta';
import { forecast } from './forecast';

const TEAM = { partition: 'default', namespace: 'team' };
const SESSIONS = ['6ccf5ab6-6d5b-4b5c-8a6e-0d9c6dd3f001', '6ccf5ab6-6d5b-4b5c-8a6e-0d9c6dd3f002'];
const op = (verb: string, key: string, more = {}) => ({ kind: 'kv', operation: { verb, key, ...more } });
const set = (key: string, value = 'x') => op('set', key, { value: Buffer.from(value), flags: 0n });

/** Has a tree below `m/` that is too large to be listed, with locks and tombstones in it and around it. */
function filled(others = 0): Harness {
  const state = harness();
  state.apply({ type: 'entry-set', ...TENANCY, value: '{}' });
  state.register('n');
  for (const id of SESSIONS) state.createSession(id, { node: 'n' });
  const keys = Array.from({ length: LISTED_ROWS_MAX + 100 + others }, (_, i) =>
    i < others ? `o/${i}` : `m/${i % 9}/${i}`,
  );
  state.txn(
    ...[...keys, 'l', 'm', 'm0', 'm/gone', 'm/sub/gone', 'n/gone', qualify(TEAM, 'm/1')].map((key) => set(key)),
  );
  state.txn(op('delete', 'm/gone'), op('delete-tree', 'm/sub/'), op('delete', 'n/gone'));
  for (const id of SESSIONS) for (const folder of 'amz') state.lock(`${folder}/${id}`, id);
  return state;
}

function observed(state: Harness, operations: readonly object[]) {
  const { view } = state.machine;
  const woken: string[] = [];
  const watches = [
    'kv',
    'kv/m/1/1',
    'kv/m/none',
    'kv/l',
    'kv-prefix/m',
    'kv-prefix/m/2/',
    'kv-prefix/m/x',
    'kv-prefix/l',
  ];
  for (const key of watches) view.park([key], () => woken.push(key));
  usageIn(view, DEFAULT_TENANT);
  const outcome = state.txn(...operations);
  return {
    outcome,
    woken: woken.sort(),
    hash: state.machine.hash(),
    held: SESSIONS.map((id) => state.tables.kv.heldBy(id).map(({ key }) => key)),
    above: state.tables.tombstones.treesAbove('m/sub/x'),
    usage: [DEFAULT_TENANT, TEAM].map((tenant) => usageIn(view, tenant)),
    history: [...withCutKeys(state.last.deltas)]
      .flatMap(({ table, op, row }) => (table === 'kv' ? `${op} ${row.key}` : []))
      .join(),
  };
}

afterEach(() => jest.restoreAllMocks());

test.each([
  ['a prefix', [op('delete-tree', 'm/')], 0],
  ['a prefix among many more keys', [op('delete-tree', 'm/')], 40_000],
  ['all keys of the default namespace', [op('delete-tree', '')], 0],
  ['a prefix between writes', [set('m/new'), op('delete-tree', 'm/'), set('m/1/1'), op('delete-tree', 'a/')], 0],
  ['many smaller trees', Array.from({ length: 9 }, (_, i) => op('delete-tree', `m/${i}/`)), 0],
  ['a prefix in a transaction that fails', [set('m/new'), op('delete-tree', 'm/'), set('m/1/1'), op('get', 'none')], 0],
])('deleting %s has few deltas, and the effects that it has key by key', (_name, operations, others) => {
  const state = filled(others);
  const cut = observed(state, operations);
  expect(state.last.deltas.length).toBeLessThanOrEqual(LISTED_ROWS_MAX);
  jest.spyOn(Transaction.prototype, 'isLargeTree').mockReturnValue(false);
  expect(cut).toEqual(observed(filled(others), operations));
  const rows = TABLE_NAMES.flatMap((table) => [...state.tables[table].rows()].map((row) => ({ table, row })));
  expect(cut.usage[0].Bytes + cut.usage[1].Bytes).toBe(rows.reduce((sum, row) => sum + bytesOfRow(row), 0));
});

test('the forecast of a transaction that replaces a large tree shows that it frees more than it writes', () => {
  const state = filled();
  const deltas = forecast(state.tables, {
    type: 'txn',
    operations: [op('delete-tree', 'm/'), set('m/1', 'x'.repeat(9_000))],
  });
  const sum = (of: (delta) => number) =>
    deltas.reduce((total, delta) => total + (delta.op === 'put' ? 1 : -1) * of(delta), 0);
  expect([sum(() => 1) < 0, sum(bytesOfRow) < 0, deltas.length < 2_000]).toEqual([true, true, true]);
  expect(state.entry('m/1/1')).toBeDefined();
});
