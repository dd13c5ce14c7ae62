import * as fc from 'fast-check';
import type { Node } from '@tribune/model';
import { encodeCommand } from '../encoding/command-codec';
import { encodeDeltas } from '../encoding/delta-codec';
import { StateMachine } from '../state-machine';
import { entries } from '../queries/records';
import { command } from '../testing/arbitrary-commands';
import { aNode, aSession } from '../testing/builders';
import { harness } from '../testing/harness';
import type { Command } from './command';
import { readProposal } from './proposal';
import { UnknownCommandError } from './apply';

describe('coordinates', () => {
  const update = (node: string, x: number): Command => ({
    type: 'coordinate-update',
    updates: [{ node, segment: '', vec: [x], error: 1.5, adjustment: 0, height: 1e-5 }],
  });

  test('are kept for registered nodes and dropped for others', () => {
    const h = harness();
    h.register('n1');
    h.apply(update('n1', 1));
    expect(h.tables.coordinates.ofNode('N1')).toHaveLength(1);
    expect(h.tables.indexes.get('coordinates')).toBe(3);
    h.apply(update('ghost', 1));
    expect(h.last.deltas).toEqual([]);
  });
});

describe('settings', () => {
  const put = (value: string, cas?: number): Command => ({ type: 'setting', name: 'autopilot', value, cas });

  test('are written conditionally', () => {
    const h = harness();
    expect(h.apply(put('{}', 7))).toEqual({ kind: 'done', ok: false });
    expect(h.apply(put('{}', 0))).toEqual({ kind: 'done', ok: true });
    expect(h.apply(put('{"a":1}', 3))).toEqual({ kind: 'done', ok: true });
    expect(h.apply(put('{"a":2}', 3))).toEqual({ kind: 'done', ok: false });
    expect(h.tables.settings.get('autopilot')).toEqual({
      name: 'autopilot',
      value: '{"a":1}',
      createIndex: 3,
      modifyIndex: 4,
    });
  });
});

describe('entries', () => {
  const put = (kind: string, name: string, value: string, cas?: number): Command => ({
    type: 'entry-set',
    kind,
    name,
    value,
    cas,
  });

  test('are written conditionally, each kind with its own index', () => {
    const h = harness();
    expect(h.apply(put('color', 'red', '1', 7))).toEqual({ kind: 'done', ok: false });
    expect(h.apply(put('color', 'red', '1', 0))).toEqual({ kind: 'done', ok: true });
    expect(h.apply(put('color', 'red', '2', 0))).toEqual({ kind: 'done', ok: false });
    expect(h.apply(put('color', 'blue', '3'))).toEqual({ kind: 'done', ok: true });
    expect(h.apply(put('shape', 'red', '4'))).toEqual({ kind: 'done', ok: true });
    expect(entries(h.tables, 'color')).toEqual({
      index: 5,
      value: [
        { kind: 'color', name: 'blue', value: '3', session: '', createIndex: 5, modifyIndex: 5 },
        { kind: 'color', name: 'red', value: '1', session: '', createIndex: 3, modifyIndex: 3 },
      ],
      watch: ['entries/color'],
    });
    h.apply(put('color', 'blue', '3'));
    expect(h.last.deltas).toEqual([]);
  });

  test('are written only while nothing of the given kinds has changed, when the writer says so', () => {
    const h = harness();
    h.apply(put('color', 'red', '1'));
    const { index } = entries(h.tables, 'color');
    h.apply(put('shape', 'round', '1'));
    const unchanged = { kinds: ['color'], since: index };
    const blue: Command = { type: 'entry-set', kind: 'color', name: 'blue', value: '2', unchanged };
    expect(h.apply(blue)).toEqual({ kind: 'done', ok: true });
    expect(h.apply({ ...blue, name: 'green' })).toEqual({ kind: 'done', ok: false });
    expect(h.apply({ type: 'entry-delete', kind: 'color', name: 'red', unchanged })).toMatchObject({
      ok: false,
    });
    expect(h.apply({ type: 'entry-delete', kind: 'color', name: 'red' })).toMatchObject({ ok: true });
    expect(entries(h.tables, 'color').value.map(({ name }) => name)).toEqual(['blue']);
  });

  test('end with their session', () => {
    const h = harness();
    const session = '11111111-1111-1111-1111-111111111111';
    const bound: Command = { type: 'entry-set', kind: 'color', name: 'red', value: '1', session };
    expect(h.apply(bound)).toEqual({ kind: 'error', message: `invalid session "${session}"` });
    h.register('n1');
    h.apply({ type: 'session-create', session: aSession({ id: session, node: 'n1', nodeChecks: [] }) });
    h.apply(bound);
    h.apply(put('color', 'blue', '1'));
    h.apply({ type: 'session-destroy', id: session });
    expect(entries(h.tables, 'color').value.map(({ name }) => name)).toEqual(['blue']);
  });
});

test('a command of a newer version stops the node', () => {
  const machine = new StateMachine();
  const bytes = encodeCommand({ type: 'teleport' } as unknown as Command);
  expect(() => machine.apply(2, bytes)).toThrow(UnknownCommandError);
  expect(() => machine.apply(2, bytes)).toThrow(expect.objectContaining({ code: 'STATE_COMMAND_UNKNOWN' }));
});

test('an encoding of a newer version stops the node', () => {
  expect(() => new StateMachine().apply(2, new Uint8Array([9, 1]))).toThrow('encoding version 9');
});

test('applying an index twice is a bug', () => {
  const h = harness();
  h.set('a', '1');
  expect(() => h.machine.apply(2, encodeCommand({ type: 'session-destroy', id: '' }))).toThrow('broken invariant');
});

describe('a malformed command', () => {
  const set = { type: 'kv', operation: { verb: 'set', key: 'k', value: new Uint8Array(1), flags: 0n } };
  const cases: [unknown, string][] = [
    [{ type: 'session-destroy' }, 'session-destroy.id must be text'],
    [{ type: 'register', node: { node: 'n' } }, 'register.node.id must be text'],
    [{ type: 'deregister', node: 5 }, 'deregister.node must be text'],
    [{ ...set, operation: { ...set.operation, key: 7 } }, 'kv.operation.key must be text'],
    [{ ...set, operation: { ...set.operation, flags: -1n } }, 'kv.operation.flags must be an unsigned 64-bit integer'],
    [
      { type: 'txn', operations: [{ kind: 'kv', operation: { verb: 'get' } }] },
      'txn.operations[0].operation.key must be text',
    ],
    [
      { type: 'txn', operations: [{ kind: 'spell' }] },
      'txn.operations[0].kind must be one of kv, node, service, check, session',
    ],
    [{ type: 'tombstone-reap', throughIndex: -1 }, 'tombstone-reap.throughIndex must be an index'],
    [
      { type: 'coordinate-update', updates: [{ node: 'n', segment: '', vec: ['x'] }] },
      'coordinate-update.updates[0].vec[0] must be a number',
    ],
  ];

  test.each(cases)('%j is an error on every server, and refused by the leader', (command, problem) => {
    const h = harness();
    const bytes = encodeCommand(command as Command);
    expect(h.machine.apply(2, bytes)).toEqual({
      outcome: { kind: 'error', message: `Malformed command: ${problem}` },
      deltas: [],
    });
    expect(h.revision).toBe(2);
    expect(readProposal(bytes)).toEqual({ problem: problem });
  });

  test('unknown commands and encodings are refused by the leader', () => {
    const problemOf = (bytes: Uint8Array): unknown => (readProposal(bytes) as { problem: string }).problem;
    expect(problemOf(encodeCommand({ type: 'teleport' } as unknown as Command))).toContain('unknown command teleport');
    expect(problemOf(new Uint8Array([1, 0xc1]))).toContain('not a valid encoding');
    expect(problemOf(new Uint8Array([7]))).toContain('version 7');
    expect(readProposal(encodeCommand(set as Command))).toEqual({ command: set });
  });
});

describe('rows of a backup', () => {
  const chunk = (rows: Uint8Array): Uint8Array => encodeCommand({ type: 'restore-chunk', id: 'r', sequence: 0, rows });
  const node = { ...aNode({ node: 'n1' }), createIndex: 1, modifyIndex: 1 };
  const deltas = (row: object): Uint8Array => encodeDeltas([{ table: 'nodes', op: 'put', row: row as Node }]);

  test('are refused when a field has a wrong type', () => {
    expect(readProposal(chunk(deltas(node)))).toHaveProperty('command');
    expect(readProposal(chunk(deltas({ ...node, address: 5 })))).toEqual({ problem: 'nodes.address must be text' });
    expect(readProposal(chunk(Buffer.from('rows')))).toHaveProperty('problem');
  });

  test('are accepted in the format of snapshots', async () => {
    await fc.assert(
      fc.property(fc.array(command, { maxLength: 30 }), (commands) => {
        const machine = new StateMachine();
        for (const each of commands) machine.apply(machine.revision + 1, encodeCommand(each));
        for (const rows of machine.snapshot().chunks()) expect(readProposal(chunk(rows))).toHaveProperty('command');
      }),
      { numRuns: 100 },
    );
  });
});
