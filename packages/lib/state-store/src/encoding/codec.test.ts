import * as fc from 'fast-check';
import type { Command } from '../commands/command';
import type { Outcome } from '../commands/outcome';
import { StateMachine } from '../state-machine';
import { command, reap } from '../testing/arbitrary-commands';
import { aCheck, aNode, aService } from '../testing/builders';
import type { Delta } from '../view/delta';
import { decodeCommand, encodeCommand } from './command-codec';
import { decodeDeltas, encodeDeltas } from './delta-codec';
import { decodeOutcome, encodeOutcome } from './outcome-codec';
import { EncodingError, packVersioned, unpackVersioned } from './packer';

const indexes = { createIndex: 2 ** 53 - 1, modifyIndex: 4294967296 };

test('every command is decoded as it was encoded', async () => {
  await fc.assert(
    fc.property(fc.oneof(command, reap), (each) => {
      expect(normal(decodeCommand(encodeCommand(each)))).toEqual(normal(each));
    }),
    { numRuns: 1000 },
  );
});

test('every outcome and every delta is decoded as it was encoded', async () => {
  await fc.assert(
    fc.property(fc.array(command, { maxLength: 20 }), (commands) => {
      const machine = new StateMachine();
      for (const each of commands) {
        const { outcome, deltas } = machine.apply(machine.revision + 1, encodeCommand(each));
        expect(normal(decodeOutcome(encodeOutcome(outcome)))).toEqual(normal(outcome));
        expect(normal(decodeDeltas(encodeDeltas(deltas)))).toEqual(normal(deltas.map(asOnTheWire)));
      }
    }),
    { numRuns: 200 },
  );
});

/** `before` is not encoded, nor is the value of a deleted key. */
function asOnTheWire(delta: Delta): unknown {
  const row = delta.op === 'delete' && delta.table === 'kv' ? { ...delta.row, value: new Uint8Array(0) } : delta.row;
  return { table: delta.table, op: delta.op, row };
}

/** Bytes can be Buffers or Uint8Arrays. */
function normal(value: unknown): unknown {
  if (value instanceof Uint8Array) return Array.from(value);
  if (Array.isArray(value)) return value.map(normal);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, normal(field)]));
}

test.each([0n, 1n, 2n ** 32n, 2n ** 53n + 1n, 3304740253564472344n, 2n ** 63n, 2n ** 64n - 1n])(
  'flags %s are exact',
  (flags) => {
    const set: Command = { type: 'kv', operation: { verb: 'set', key: 'k', value: new Uint8Array([0, 255]), flags } };
    expect(decodeCommand(encodeCommand(set))).toMatchObject({ operation: { flags } });
    const row = {
      key: 'k',
      value: new Uint8Array(0),
      flags,
      lockIndex: 0,
      session: '',
      createIndex: 1,
      modifyIndex: 1,
    };
    expect(decodeDeltas(encodeDeltas([{ table: 'kv', op: 'put', row }]))[0]).toMatchObject({ row: { flags } });
  },
);

test.each([3, 5000])('a decoded value of %d bytes does not keep its message in memory', (length) => {
  const set: Command = { type: 'kv', operation: { verb: 'set', key: 'k', value: new Uint8Array(length), flags: 0n } };
  const frame = Buffer.concat([Buffer.alloc(65536), encodeCommand(set)]).subarray(65536);
  const read = decodeCommand(frame);
  if (read.type !== 'kv' || read.operation.verb !== 'set') throw new Error('the wrong value');
  expect(read.operation.value.buffer).not.toBe(frame.buffer);
  // Small values share memory: see `ownedValue`.
  expect(read.operation.value.buffer.byteLength).toBeLessThanOrEqual(Math.max(2048, length));
});

test('large indexes and all JSON values in a proxy are exact', () => {
  const proxy = { Config: { big: 18446744073709551615n, list: [1, 'a', null, true, { x: 1.5 }], '': '' } };
  const outcome: Outcome = {
    kind: 'txn',
    errors: [{ opIndex: 3, what: 'no' }],
    results: [
      { kind: 'node', node: { ...aNode({ meta: { k: 'v' } }), ...indexes } },
      {
        kind: 'service',
        service: { ...aService({ proxy, taggedAddresses: { lan: { address: 'a', port: 1 } } }), ...indexes },
      },
      { kind: 'check', check: { ...aCheck({ definition: { HTTP: 'x' } }), ...indexes } },
    ],
  };
  expect(decodeOutcome(encodeOutcome(outcome))).toEqual(outcome);
});

test.each<[string, Uint8Array]>([
  ['nothing', new Uint8Array(0)],
  ['another version', new Uint8Array([2, 0x90])],
  ['a truncated encoding', encodeDeltas([{ table: 'indexes', op: 'put', row: { name: 'kv', index: 1 } }]).slice(0, 6)],
  ['a table of a newer version', new Uint8Array([1, 0x93, 99, 1, 0x90])],
])('%s is refused with a coded error', (_what, bytes) => {
  expect(() => decodeDeltas(bytes)).toThrow(EncodingError);
});

test('the version is the first byte', () => {
  const bytes = [
    encodeCommand({ type: 'session-destroy', id: '' }),
    encodeOutcome({ kind: 'done', ok: true }),
    encodeDeltas([]),
  ];
  expect(bytes.map((each) => each[0])).toEqual([1, 1, 1]);
});

describe('rows of an earlier version', () => {
  test('get defaults for fields that were added later', () => {
    const encoded = encodeDeltas([{ table: 'services', op: 'put', row: { ...aService(), ...indexes } }]);
    // The row is the third member of the delta: a list with 16 fields.
    const [number, op, fields] = unpackVersioned(encoded) as [number, number, unknown[]];
    const earlier = packVersioned([number, op, fields.slice(0, 16)]);
    expect(decodeDeltas(earlier)).toEqual(decodeDeltas(encoded));
  });

  test('commands without these fields, and with unknown ones, are applied and give equal tables', () => {
    const { ports: _p, socketPath: _s, locality: _l, node, ...service } = aService();
    const { locality: _nl, ...earlierNode } = aNode();
    const { interval: _i, timeout: _t, exposedPort: _e, ...check } = aCheck();
    const register = { type: 'register', node: earlierNode, skipNodeUpdate: false, service, checks: [check] } as const;
    const newer = { ...register, node: { ...aNode(), rack: 7 }, service: { ...service, colour: 'red' } };
    const hashes = [register, newer].map((command) => {
      const machine = new StateMachine();
      expect(machine.apply(1, encodeCommand(command)).outcome).toEqual({ kind: 'done', ok: true });
      expect(machine.view.tables.services.get(node, 'web')).toEqual({ ...aService(), createIndex: 1, modifyIndex: 1 });
      return machine.hash();
    });
    expect(hashes[0]).toBe(hashes[1]);
  });
});

const HOSTILE_KEYS = ['__proto__', 'constructor', 'toString', 'hasOwnProperty', '10', '9', ''];

test('map keys are unchanged after log, feed and snapshot', () => {
  const values = JSON.parse(`{${HOSTILE_KEYS.map((key) => `"${key}":"v${key}"`).join()}}`) as Record<string, string>;
  const proxy = { Config: { nested: [values] } };
  const node = aNode({ meta: values, taggedAddresses: values });
  const machine = new StateMachine();
  const command: Command = { type: 'register', node, skipNodeUpdate: false, checks: [aCheck({ definition: proxy })] };
  const { deltas } = machine.apply(1, encodeCommand(command));
  const copy = new StateMachine();
  const restore = copy.restore(1);
  for (const chunk of machine.snapshot().chunks()) restore.push(chunk);
  restore.finish();
  for (const { tables } of [machine.view, copy.view]) {
    expect(Object.entries(tables.nodes.get('n1')!.meta!).sort()).toEqual(Object.entries(values).sort());
    expect(tables.checks.get('n1', 'alive')!.definition).toEqual(proxy);
  }
  expect(decodeDeltas(encodeDeltas(deltas))[0]!.row).toEqual(machine.view.tables.nodes.get('n1'));
  expect(copy.hash()).toBe(machine.hash());
});
