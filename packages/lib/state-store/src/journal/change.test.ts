import * as fc from 'fast-check';
import { StateMachine } from '../state-machine';
import { command } from '../testing/arbitrary-commands';
import { harness, type Harness } from '../testing/harness';
import { encodeCommand } from '../encoding/command-codec';
import type { Change } from './change';
import { decodeChange, encodeChange } from './change-codec';
import { differences } from './differences';
import { kindOf } from './kind';
import { recordedChange } from './recorded-change';
import { subjectsOf } from './subjects';

const recorded = ({ last }: Harness): readonly Change[] =>
  last.deltas.map(recordedChange).filter((change): change is Change => change !== undefined);

test('every change is decoded as it was encoded, with the row before and the value of a deleted key', async () => {
  await fc.assert(
    fc.property(fc.array(command, { maxLength: 20 }), (commands) => {
      const machine = new StateMachine();
      for (const each of commands) {
        const { deltas } = machine.apply(machine.revision + 1, encodeCommand(each));
        for (const delta of deltas) {
          const change = recordedChange(delta);
          if (change) expect(plain(decodeChange(encodeChange(change)))).toEqual(plain(change));
        }
      }
    }),
    { numRuns: 200 },
  );
});

/** Bytes can be Buffers or Uint8Arrays. */
function plain(value: unknown): unknown {
  if (value instanceof Uint8Array) return Array.from(value);
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, plain(field)]));
}

test('a write of a key is one change, found by the key', () => {
  const store = harness();
  store.set('app/color', 'red');
  const [change, ...others] = recorded(store);
  expect(others).toEqual([]);
  expect(kindOf(change!)).toBe('kv');
  expect(subjectsOf(change!)).toEqual([{ of: 'key', name: 'app/color' }]);
});

test('a check is found by its node and its service, and new output alone is not recorded', () => {
  const store = harness();
  const checked = (status: 'passing' | 'critical', output: string): void =>
    void store.register('n1', {
      service: { id: 'web', service: 'web' },
      checks: [{ checkId: 'c', serviceId: 'web', serviceName: 'web', status, output }],
    });
  checked('passing', 'ok');
  checked('passing', 'still ok');
  expect(store.tables.checks.get('n1', 'c')?.output).toBe('still ok');
  expect(recorded(store)).toEqual([]);
  checked('critical', 'refused');
  expect(recorded(store).map((change) => [kindOf(change), subjectsOf(change)])).toEqual([
    [
      'check',
      [
        { of: 'node', name: 'n1' },
        { of: 'service', name: 'web' },
      ],
    ],
  ]);
});

test('the failure of a node and maintenance are found among the changes of nodes and services', () => {
  const store = harness();
  store.register('n1', { service: { id: 'web', service: 'web' } });
  const kindAfter = (checkId: string, serviceId: string) => {
    store.register('n1', { checks: [{ checkId, serviceId, status: 'critical' }] });
    return recorded(store).map(kindOf);
  };
  expect(kindAfter('serfHealth', '')).toEqual(['node']);
  expect(kindAfter('_node_maintenance', '')).toEqual(['node']);
  expect(kindAfter('_service_maintenance:web', 'web')).toEqual(['service']);
  expect(kindAfter('disk', '')).toEqual(['check']);
});

test('protection against mass failure is recorded when it begins and ends, but not its marks', () => {
  const store = harness();
  const value = JSON.stringify({ ProtectionThreshold: 0.5 });
  store.apply({ type: 'entry-set', kind: 'service-defaults', name: 'web', value });
  const become = (status: string): readonly unknown[] => {
    const checks = [{ checkId: 'up', serviceId: 'web', serviceName: 'web', status }];
    store.register('n1', { service: { id: 'web', service: 'web' }, checks });
    return recorded(store).map((change) => [kindOf(change), change.op, subjectsOf(change).at(-1)]);
  };
  const web = { of: 'service', name: 'web' };
  become('passing');
  expect(become('critical')).toEqual([
    ['check', 'put', web],
    ['service', 'put', web],
  ]);
  expect(store.tables.services.get('n1', 'web')?.isProtected).toBe(true);
  expect(become('passing')).toEqual([
    ['check', 'put', web],
    ['service', 'delete', web],
  ]);
});

test('an instance that gets another name belongs to the history of both services', () => {
  const store = harness();
  store.register('n1', { service: { id: 'a', service: 'old' } });
  store.register('n1', { service: { id: 'a', service: 'new' } });
  const subjects = recorded(store).flatMap(subjectsOf);
  expect(subjects).toContainEqual({ of: 'service', name: 'old' });
  expect(subjects).toContainEqual({ of: 'service', name: 'new' });
});

const SECRET = 'f0f0f0f0-1111-2222-3333-444444444444';

test.each([
  ['acl-token', { AccessorID: 'public', SecretID: SECRET, Description: 'ci' }],
  ['acl-auth-method', { Name: 'k8s', Config: { Host: 'h', ServiceAccountJWT: SECRET } }],
  ['acl-auth-method', { Name: 'sso', Config: { OIDCClientSecret: SECRET } }],
  ['peering', { Name: 'east', secret: SECRET, contact: { addresses: ['10.0.0.1:8502'] } }],
  ['prepared-query', { ID: 'q', Token: SECRET }],
  ['inline-certificate', { Name: 'c', Certificate: 'PEM', PrivateKey: SECRET }],
])('%s is recorded without its secrets, before and after', (kind, value) => {
  const store = harness();
  const write = (text: string): void =>
    void store.apply({ type: 'entry-set', kind, name: 'n', value: JSON.stringify({ ...value, Note: text }) });
  write('one');
  write('two');
  const [change] = recorded(store);
  expect(JSON.stringify(change)).toMatch(/one.*two|two.*one/);
  expect(Buffer.from(encodeChange(change!)).includes(SECRET)).toBe(false);
});

test('a token is found by its accessor, not by the hash of its secret', () => {
  const store = harness();
  const value = JSON.stringify({ AccessorID: 'public', SecretID: SECRET });
  store.apply({ type: 'entry-set', kind: 'acl-token', name: 'hash', value });
  expect(recorded(store).map(subjectsOf)).toEqual([[{ of: 'entry', kind: 'acl-token', name: 'public' }]]);
});

test.each(['connect-ca', 'connect-ca-root', 'replication-status', 'synced-keys'])(
  'entries of the servers are not recorded: %s',
  (kind) => {
    const store = harness();
    store.apply({ type: 'entry-set', kind, name: 'n', value: '{"privateKey":"x"}' });
    expect(recorded(store)).toEqual([]);
  },
);

test('the settings of operators are recorded, the token of the servers is not', () => {
  const store = harness();
  store.apply({ type: 'setting', name: 'server-management-token', value: SECRET });
  expect(recorded(store)).toEqual([]);
  for (const name of ['autopilot', 'saved-snapshot']) {
    store.apply({ type: 'setting', name, value: '{}' });
    expect(recorded(store).map(kindOf)).toEqual(['operator']);
  }
});

test('the differences of two states lead from one to the other', () => {
  const [before, after] = [harness(), harness()];
  for (const store of [before, after]) for (const key of ['kept', 'changed']) store.set(key, 'old');
  before.set('deleted', 'x');
  after.set('changed', 'new');
  after.set('created', 'x');
  const found = [...differences(before.tables, after.tables)]
    .filter(Boolean)
    .map((delta) => [delta.op, delta.table === 'kv' && delta.row.key]);
  expect(found).toEqual([
    ['delete', 'deleted'],
    ['put', 'changed'],
    ['put', 'created'],
  ]);
});

test('a key differs exactly if its value does, whatever its length', async () => {
  const length = fc.oneof(fc.integer({ min: 1, max: 300 }), fc.integer({ min: 1, max: 20_000 }));
  await fc.assert(
    fc.property(length, fc.nat(), (bytes, place) => {
      const [before, after] = [harness(), harness()];
      const [value, at] = ['x'.repeat(bytes), place % bytes];
      for (const key of ['changed', 'kept', 'longer', 'shorter']) before.set(key, value);
      after.set('changed', `${value.slice(0, at)}y${value.slice(at + 1)}`);
      after.set('kept', value);
      after.set('longer', `${value}x`);
      after.set('shorter', value.slice(1));
      const keys = [...differences(before.tables, after.tables)].flatMap((delta) => delta?.row.key ?? []);
      expect(keys).toEqual(['changed', 'longer', 'shorter']);
    }),
    { seed: 1 },
  );
});
