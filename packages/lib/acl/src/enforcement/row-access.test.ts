import { harness } from '@tribune/state-store/testing';
import { decodeDeltas, encodeDeltas, topicSnapshot, type Delta } from '@tribune/state-store';
import { grantOf } from '../testing/grant-of';
import { visibleDeltas, visibleRows } from './row-access';

let state: ReturnType<typeof harness>;
beforeEach(() => {
  state = harness();
  state.register('n1', { service: { id: 'web-1', service: 'web' } });
});

const names = (deltas: readonly Delta[]): string[] =>
  deltas.map(({ table, op, row }) => {
    const { key, id, name, node } = row as unknown as Record<string, string>;
    return `${op} ${table} ${key ?? id ?? name ?? node}`;
  });

it('a snapshot has only the rows that the token may read, and never a secret', () => {
  state.register('n1', { service: { id: 'db-1', service: 'db' } });
  state.register('n2', { service: { id: 'web-2', service: 'web' } });
  state.set('open', '1');
  state.set('secret', '1');
  for (const kind of ['acl-token', 'connect-ca', 'service-defaults'])
    state.apply({ type: 'entry-set', kind, name: 'web', value: '{}' });
  state.apply({ type: 'setting', name: 'server-management-token', value: 'secret' });
  const { authorizer } = grantOf('node:read n1', 'service:read web', 'key:read open', 'acl:write', 'operator:write');
  const rows = visibleRows(authorizer, encodeDeltas([...topicSnapshot(state.tables, { kind: 'all' })]));
  expect(names(decodeDeltas(rows)).filter((name) => !/ indexes (?!service\.)/.test(name))).toEqual([
    'put indexes service.web',
    'put entries web',
    'put nodes ',
    'put services web-1',
    'put kv open',
  ]);
});

it('a service that gets a name that the token may not read disappears for it', () => {
  const { authorizer } = grantOf('node:read n1', 'service:read web');
  state.register('n1', { service: { id: 'web-1', service: 'hidden' } });
  const deltas = visibleDeltas(authorizer, state.last.deltas).filter(({ table }) => table === 'services');
  expect(deltas).toMatchObject([{ op: 'delete', row: { id: 'web-1', service: 'web' } }]);
});

it('what was set for a node is for its agent, and says nothing about the node to others', () => {
  state.apply({ type: 'override', node: 'n1', drain: true, reason: 'secret' });
  const { deltas } = state.last;
  const seenBy = (...permissions: string[]): string[] =>
    names(visibleDeltas(grantOf(...permissions).authorizer, deltas));
  expect(seenBy('node:write n1')).toContain('put entries ');
  expect(seenBy('node:read n1')).not.toContain('put entries ');
  expect(seenBy('node:read n2').join()).not.toContain('n1');
});

it('protection against mass failure names instances, so it is for those who may read the service and all nodes', () => {
  const entry = { kind: 'protection/instances', name: 'web', value: '{}', session: '', createIndex: 1, modifyIndex: 1 };
  const isVisible = (service: string, mayReadNodes: boolean): boolean => {
    const authorizer = { ...grantOf(`service:read ${service}`).authorizer, allowsAll: () => mayReadNodes };
    return visibleDeltas(authorizer, [{ table: 'entries', op: 'put', row: entry }]).length > 0;
  };
  expect([isVisible('web', true), isVisible('web', false), isVisible('db', true)]).toEqual([true, false, false]);
});
