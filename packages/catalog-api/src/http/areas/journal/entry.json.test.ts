import type { Change } from '@tribune/state-store';
import { aCheck, aNode, aService, aSession } from '@tribune/state-store/testing';
import { entryJson, eventJson } from './entry.json';
import { parseSubject } from './subject';

const INDEXES = { createIndex: 5, modifyIndex: 7 };
const check = (fields: Parameters<typeof aCheck>[0] = {}) => ({ ...aCheck(fields), ...INDEXES });
const service = (fields: Parameters<typeof aService>[0] = {}) => ({ ...aService(fields), ...INDEXES });
const node = { ...aNode(), ...INDEXES };
const key = { key: 'app/color', value: Buffer.from('blue'), flags: 0n, lockIndex: 0, session: '', ...INDEXES };
const policy = { kind: 'acl-policy', name: 'a1', value: '{"ID":"a1","Name":"ops"}', session: '', ...INDEXES };
const peering = (fields: object) => ({
  ...{ kind: 'peering', name: 'east', value: JSON.stringify({ Name: 'east', ...fields }), session: '', ...INDEXES },
});
const protection = { kind: 'protection/instances', name: 'web', value: '{}', session: '', ...INDEXES };

const entry = {
  revision: 7,
  position: 0,
  timeMs: Date.UTC(2026, 11, 23, 15, 4, 5, 60),
  kind: 'check',
  author: { accessor: 'a2', description: 'deploy', node: 'n1', address: '10.0.0.9' },
  message: 'new release',
  change: new Uint8Array(),
} as const;

const put = <T extends Change['table']>(table: T, row: object, before?: object): Change =>
  ({ table, op: 'put', row, before }) as Change;
const gone = (table: Change['table'], row: object): Change => ({ table, op: 'delete', row }) as Change;

test.each<readonly [string, string, Change]>([
  ['node/n1', 'registered', put('nodes', node)],
  [
    'node/n1',
    'changed address, tagged addresses',
    put('nodes', { ...node, address: '::1', taggedAddresses: {} }, node),
  ],
  ['node/n1', 'removed', gone('nodes', node)],
  ['service/web', 'registered', put('services', service())],
  ['service/web', 'changed port', put('services', service({ port: 81 }), service())],
  [
    'service/web',
    'changed weights',
    put(
      'services',
      service({ weights: { passing: 9, warning: 1 }, ownWeights: { passing: 1, warning: 1 } }),
      service(),
    ),
  ],
  ['service/web', 'removed', gone('services', service())],
  ['node/n1', 'registered, critical', put('checks', check({ status: 'critical' }))],
  ['service/web', 'passing → warning', put('checks', ofWeb('warning'), ofWeb('passing'))],
  ['service/web', 'changed name', put('checks', { ...ofWeb('passing'), name: 'x', output: 'y' }, ofWeb('passing'))],
  ['node/n1', 'node failed', put('checks', serf('critical'), serf('passing'))],
  ['node/n1', 'node recovered', put('checks', serf('passing'), serf('critical'))],
  ['node/n1', 'node joined', put('checks', serf('passing'))],
  ['node/n1', 'node left', gone('checks', serf('passing'))],
  ['node/n1', 'maintenance on', put('checks', check({ checkId: '_node_maintenance', status: 'critical' }))],
  ['node/n1', 'maintenance off', gone('checks', check({ checkId: '_node_maintenance', status: 'critical' }))],
  ['key/app/color', 'created', put('kv', key)],
  ['key/app/color', 'changed', put('kv', { ...key, value: Buffer.from('red') }, key)],
  ['key/app/color', 'locked', put('kv', { ...key, session: 's' }, key)],
  ['key/app/color', 'unlocked', put('kv', key, { ...key, session: 's' })],
  ['key/app/color', 'deleted', gone('kv', key)],
  ['node/n1', 'ended', gone('sessions', { ...aSession(), ...INDEXES })],
  ['acl-policy/a1', 'changed', put('entries', policy, policy)],
  ['peering/east', 'pending → active', put('entries', peering({ State: 'ACTIVE' }), peering({ State: 'PENDING' }))],
  [
    'peering/east',
    'active → failing',
    put('entries', peering({ State: 'ACTIVE', isFailing: true }), peering({ State: 'ACTIVE' })),
  ],
  ['peering/east', 'changed', put('entries', peering({ State: 'ACTIVE' }), peering({ State: 'ACTIVE' }))],
  ['service/web', 'protection on', put('entries', protection)],
  ['service/web', 'protection off', gone('entries', protection)],
  ['setting/saved-snapshot', 'saved', put('settings', { name: 'saved-snapshot', value: '{}', ...INDEXES })],
  ['setting/autopilot', 'created', put('settings', { name: 'autopilot', value: '{}', ...INDEXES })],
])('%s: %s', (subject, action, change) => {
  expect(entryJson(entry, change)).toMatchObject({ Subject: subject, Action: action });
  expect(() => parseSubject(subject)).not.toThrow();
});

function ofWeb(status: string) {
  return check({ status, serviceId: 'web1', serviceName: 'web', output: '500 Internal Server Error' });
}
function serf(status: string) {
  return check({ checkId: 'serfHealth', status });
}

test('an entry tells when and by whom it was made, and where', () => {
  expect(eventJson(entry, put('checks', ofWeb('critical'), ofWeb('passing')))).toEqual({
    Revision: 7,
    Time: '2026-12-23T15:04:05.060Z',
    Kind: 'check',
    Subject: 'service/web',
    Action: 'passing → critical',
    Author: { AccessorID: 'a2', Description: 'deploy', Node: 'n1', Address: '10.0.0.9' },
    Message: 'new release',
    Node: 'n1',
    ServiceID: 'web1',
    CheckID: 'alive',
    Name: 'alive',
    Status: 'critical',
    Output: '500 Internal Server Error',
  });
});

test('objects of access control have their names', () => {
  expect(eventJson(entry, put('entries', policy))).toMatchObject({ Subject: 'acl-policy/a1', Name: 'ops' });
});

test('a maintenance has its reason as output', () => {
  const maintenance = check({ checkId: '_service_maintenance:web1', status: 'critical', notes: 'new disk' });
  expect(eventJson(entry, put('checks', maintenance))).toMatchObject({ Action: 'maintenance on', Output: 'new disk' });
});
