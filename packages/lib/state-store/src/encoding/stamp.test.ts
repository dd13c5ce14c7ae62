import * as fc from 'fast-check';
import type { Stamp } from '@tribune/protocol';
import { readProposal } from '../commands/proposal';
import { StateMachine } from '../state-machine';
import { command } from '../testing/arbitrary-commands';
import { encodeCommand } from './command-codec';
import { decodeStamp, stampCommand } from './stamp';

const set = encodeCommand({ type: 'kv', operation: { verb: 'set', key: 'k', value: Buffer.from('v'), flags: 0n } });
const author = { accessor: 'a1', description: 'deployer', node: 'web-1', address: '10.0.0.9' };
const stamp: Stamp = { timeMs: 1_766_500_000_123, author, message: 'für Änderung 7 🚀' };

const stampOf = (entry: Uint8Array): Stamp => decodeStamp(new StateMachine().apply(2, entry).stamp!);

test('a stamped command has the same effect as the command alone', async () => {
  await fc.assert(
    fc.property(fc.array(command, { maxLength: 20 }), (commands) => {
      const [stamped, plain] = [new StateMachine(), new StateMachine()];
      commands.forEach((each, at) => {
        const bytes = encodeCommand(each);
        const { stamp: seen, ...applied } = stamped.apply(at + 2, stampCommand(bytes, stamp));
        expect(applied).toEqual(plain.apply(at + 2, bytes));
        expect(decodeStamp(seen!)).toEqual(stamp);
      });
      expect(stamped.hash()).toBe(plain.hash());
    }),
    { numRuns: 100 },
  );
});

test('entries of earlier versions have no stamp', () => {
  expect(new StateMachine().apply(2, set)).not.toHaveProperty('stamp');
});

test('all texts and times are kept', async () => {
  const text = fc.string({ unit: 'grapheme', maxLength: 80 });
  const authors = fc.record({ accessor: text, description: text, node: text, address: text });
  await fc.assert(
    fc.property(fc.record({ timeMs: fc.nat(2 ** 48 - 1), author: authors, message: text }), (each) => {
      expect(stampOf(stampCommand(set, each))).toEqual(each);
    }),
  );
});

test.each([
  [-5, 0],
  [1.9, 1],
  [2 ** 60, 2 ** 48 - 1],
])('a clock that says %d gives the time %d', (timeMs, kept) => {
  expect(stampOf(stampCommand(set, { ...stamp, timeMs })).timeMs).toBe(kept);
});

test('long texts are cut between two characters', () => {
  const description = `x${'é'.repeat(1_000)}`;
  const cut = stampOf(stampCommand(set, { ...stamp, author: { ...author, description } }));
  expect(cut.author.description).toBe(description.slice(0, 512));
  expect(cut.message).toBe(stamp.message);
});

test('a stamp with fields of a later version can be read', () => {
  const entry = Buffer.from(stampCommand(new Uint8Array(0), stamp));
  entry.writeUInt16BE(entry.length, 1);
  expect(decodeStamp(Buffer.concat([entry, Buffer.alloc(3)]))).toEqual(stamp);
});

test('damaged stamps are refused at every length', () => {
  const bytes = stampCommand(new Uint8Array(0), stamp);
  for (let length = 1; length < bytes.length; length++) {
    expect(() => decodeStamp(bytes.subarray(0, length))).toThrow('a stamp is damaged');
    // With a head that fits to the shorter length.
    const short = Buffer.from(bytes.subarray(0, length));
    if (length >= 3) short.writeUInt16BE(length - 3, 1);
    expect(() => decodeStamp(short)).toThrow('a stamp is damaged');
  }
  expect(() => new StateMachine().apply(2, bytes.subarray(0, 9))).toThrow('a stamp is damaged');
});

test('stamps of two authors in turn are not mixed up', () => {
  const other = { ...author, address: '10.0.0.8' };
  for (const by of [author, other, author, author, other])
    expect(stampOf(stampCommand(set, { ...stamp, author: by })).author).toEqual(by);
});

test('arbitrary bytes are a stamp or an encoding error', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 80 }), (bytes) => {
      const entry = Uint8Array.from([2, 0, bytes.length, ...bytes]);
      try {
        expect(decodeStamp(entry).author.node).toEqual(expect.any(String));
      } catch (error) {
        expect(error).toMatchObject({ code: 'STATE_ENCODING' });
      }
    }),
  );
});

test('only the leader writes stamps: a proposal must not have one', () => {
  expect(readProposal(stampCommand(set, stamp))).toEqual({ problem: 'only the leader adds a stamp' });
});

test('entries that are written between other work share their memory only with each other', () => {
  const entries = Array.from({ length: 200 }, () => {
    for (let i = 0; i < 20; i++) Buffer.allocUnsafe(4_000);
    return stampCommand(set, stamp);
  });
  const memory = new Set(entries.map(({ buffer }) => buffer));
  expect([...memory].reduce((bytes, { byteLength }) => bytes + byteLength, 0)).toBeLessThanOrEqual(65_536);
});
