import { encodeCommand } from '../encoding/command-codec';
import { StateMachine } from '../state-machine';
import type { Command } from './command';

const entry = (kind: string, name: string, more = {}) => ({ type: 'entry-set', kind, name, value: '{}', ...more });
const cas = (key: string, index: number) => ({ verb: 'cas', key, value: Buffer.from(key), flags: 0n, index });

/** The key `old` has the index 1, and the entry `old` the index 2. */
function applied({
  operations = [],
  entries = [],
  since = 2,
}: {
  operations?: object[];
  entries?: object[];
  since?: number;
}) {
  const machine = new StateMachine();
  const apply = (command: object) => machine.apply(machine.revision + 1, encodeCommand(command as Command));
  apply({ type: 'kv', operation: cas('old', 0) });
  apply(entry('mesh', 'old'));
  const before = machine.hash();
  const { outcome, deltas } = apply({
    type: 'batch',
    unchanged: { kinds: ['mesh'], since },
    operations: [cas('new', 0), ...operations].map((operation) => ({ kind: 'kv', operation })),
    entries: [{ type: 'entry-delete', kind: 'mesh', name: 'old' }, entry('mesh', 'new'), ...entries],
  });
  return { outcome, deltas, isUnchanged: machine.hash() === before, tables: machine.view.tables };
}

test('a batch writes keys and entries at one revision', () => {
  const { outcome, tables } = applied({ operations: [{ verb: 'delete', key: 'old' }] });
  expect(outcome).toEqual({ kind: 'done', ok: true });
  expect([...tables.kv.rows()]).toMatchObject([{ key: 'new', modifyIndex: 3 }]);
  expect(tables.entries.ofKind('mesh')).toMatchObject([{ name: 'new', modifyIndex: 3 }]);
});

test.each([
  ['an entry of a related kind has changed', { since: 1 }],
  ['a key has changed', { operations: [cas('old', 0)] }],
  ['a key that it only checks is gone', { operations: [{ verb: 'check-index', key: 'gone', index: 1 }] }],
  ['its last entry has changed', { entries: [entry('acl-role', 'r', { cas: 7 })] }],
  ['its last entry names no session', { entries: [entry('prepared-query', 'q', { session: 'none' })] }],
  ['it has an operation of another kind', { operations: [{ verb: 'delete-tree', key: '' }] }],
])('a batch writes nothing if %s', (_, parts) => {
  const { outcome, deltas, isUnchanged } = applied(parts);
  expect(outcome).not.toEqual({ kind: 'done', ok: true });
  expect([deltas, isUnchanged]).toEqual([[], true]);
});
