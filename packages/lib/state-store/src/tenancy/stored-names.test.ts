import { inPartition, qualify, tenant } from '@tribune/tenancy';
import { harness } from '../testing';
import { topicSnapshot } from '../view/topic-snapshot';

const SESSION = '11111111-1111-1111-1111-111111111111';

describe.each(['\x1fodd', qualify(tenant('eu', 'shop'), 'k')])('without tenancy, the key %j', (key) => {
  test('is locked by a session of any node', () => {
    const state = harness();
    const node = inPartition('us', 'n1');
    state.register(node, {});
    state.createSession(SESSION, { node, nodeChecks: [] });
    state.kv({ verb: 'lock', key, value: new Uint8Array(), flags: 0n, session: SESSION });
    expect(state.tables.kv.get(key).session).toBe(SESSION);
  });

  test.each(['', '\x1f'])('is below the prefix %j', (prefix) => {
    const state = harness();
    state.set(key, 'value');
    const rowsIn = (table) =>
      [...topicSnapshot(state.tables, { kind: 'kvPrefix', prefix })].filter((delta) => delta.table === table);
    expect(rowsIn('kv')).toMatchObject([{ row: { key } }]);
    state.kv({ verb: 'delete-tree', key: prefix });
    expect([rowsIn('kv'), rowsIn('tombstones')]).toMatchObject([[], [{ row: { key: prefix } }]]);
  });
});
