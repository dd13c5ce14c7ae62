import { aCheck, aService } from '../testing/builders';
import { harness } from '../testing/harness';
import type { Command, KvOperation } from './command';
import { adds } from './growth';

const value = (length: number): Uint8Array => new Uint8Array(length);
const set = (key: string, length: number): KvOperation => ({ verb: 'set', key, value: value(length), flags: 0n });
const node = (name: string) => ({
  ...{ id: '', node: name, address: '10.0.0.1', datacenter: 'dc1', taggedAddresses: null, meta: null },
});

const registration = (more: object): Command => ({
  type: 'register',
  node: node('n1'),
  skipNodeUpdate: true,
  checks: [],
  ...more,
});

const known = harness();
known.set('a', 'four');
known.register('n1', { service: { id: 'web' }, checks: [{ checkId: 'c' }] });

test.each<[string, boolean, Command]>([
  ['a new key', true, { type: 'kv', operation: set('b', 0) }],
  ['a longer value', true, { type: 'kv', operation: set('a', 5) }],
  ['a value of the same length', false, { type: 'kv', operation: set('a', 4) }],
  ['a deletion', false, { type: 'kv', operation: { verb: 'delete-tree', key: '' } }],
  ['a new node', true, { type: 'register', node: node('n2'), skipNodeUpdate: false, checks: [] }],
  ['a known node', false, { type: 'register', node: node('n1'), skipNodeUpdate: false, checks: [] }],
  [
    'a transaction with a new key',
    true,
    {
      type: 'txn',
      operations: [
        { kind: 'kv', operation: { verb: 'get', key: 'a' } },
        { kind: 'kv', operation: set('b', 1) },
      ],
    },
  ],
  [
    'a transaction that deletes',
    false,
    {
      type: 'txn',
      operations: [
        { kind: 'kv', operation: { verb: 'delete', key: 'a' } },
        { kind: 'node', verb: 'delete', node: node('n2'), index: 0 },
      ],
    },
  ],
  ['a new entry', true, { type: 'entry-set', kind: 'acl-policy', name: 'p', value: '{}' }],
  ['more tags', true, registration({ service: aService({ id: 'web', tags: ['a'] }) })],
  ['longer notes of a check', true, registration({ checks: [aCheck({ checkId: 'c', notes: 'a' })] })],
  ['a health update', false, registration({ checks: [aCheck({ checkId: 'c', output: 'x'.repeat(4_096) })] })],
  ['a huge output', true, registration({ checks: [aCheck({ checkId: 'c', output: 'x'.repeat(99_999) })] })],
  ['a drain', false, { type: 'override', node: 'n1', serviceId: 'web', drain: true }],
  ['the end of a session', false, { type: 'session-destroy', id: 's' }],
])('%s adds to the state: %s', (_, expected, command) => {
  expect(adds(known.tables, command)).toBe(expected);
});
