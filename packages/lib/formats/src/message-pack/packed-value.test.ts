import { seededRandom } from '@tribune/platform';
import { MsgpackError } from './msgpack-error';
import { unpackAt, unpackFirst, type PackedValue } from './packed-value';

const read = (hex: string): PackedValue => unpackFirst(Buffer.from(hex.replaceAll(' ', ''), 'hex'), 1)[0]!;

test.each<[string, string, PackedValue]>([
  ['small numbers', '7f', 127],
  ['negative numbers', 'e0', -32],
  ['16 bits', 'cd 0100', 256],
  ['32 bits', 'ce ffffffff', 4_294_967_295],
  ['a number that fits', 'cf 001fffffffffffff', Number.MAX_SAFE_INTEGER],
  ['all 64 bits', 'cf ffffffffffffffff', 18_446_744_073_709_551_615n],
  ['the lowest number', 'd3 8000000000000000', -9_223_372_036_854_775_808n],
  ['signed numbers', 'd1 ff00', -256],
  ['a 32-bit float', 'ca 420551ec', 33.33],
  ['a 64-bit float', 'cb 3ff8000000000000', 1.5],
  ['nothing', 'c0', null],
  ['true', 'c3', true],
  ['false', 'c2', false],
  ['text', 'a2 6869', Buffer.from('hi')],
  ['bytes', 'c4 02 00ff', Buffer.from([0, 255])],
  ['long text', 'da 0002 6869', Buffer.from('hi')],
  ['lists', '92 01 90', [1, []]],
  [
    'structures',
    '82 a1 61 01 a9 5f5f70726f746f5f5f 02',
    new Map([
      ['a', 1],
      ['__proto__', 2],
    ]),
  ],
  ['numbers as keys', '81 07 c0', new Map([['7', null]])],
  ['names as keys', '81 81 a4 4e616d65 a1 61 01', new Map([['a', 1]])],
])('reads %s', (_what, hex, value) => {
  expect(read(hex)).toEqual(value);
});

test('says how many bytes are missing', () => {
  const whole = Buffer.from('82a16101a162da000548656c6c6f', 'hex');
  for (let length = 0; length < whole.length; length++) {
    const needed = unpackAt(Buffer.concat([Buffer.alloc(3), whole.subarray(0, length)]), 3);
    expect(needed).toBeGreaterThan(length);
    expect(needed).toBeLessThanOrEqual(whole.length);
  }
  expect(unpackAt(whole, 0)).toMatchObject({ end: whole.length });
});

test.each([
  ['a text of 4 GB', 'db ffffffff', 'more than 67108864 bytes'],
  ['a list of four billion members', 'dd ffffffff', 'more than 1000000 members'],
  ['a structure of four billion members', 'df ffffffff', 'more than 1000000 members'],
  ['lists within lists', '91'.repeat(10_000), 'more than 100 levels'],
  ['an unknown type', 'c1', 'no value starts with the byte 0xc1'],
  ['a list as a key', '81 90 01', 'a key is neither text nor number'],
])('refuses %s before it uses memory', (_what, hex, message) => {
  expect(() => read(hex)).toThrow(message);
});

test('many lists that are short count together', () => {
  const lists = Buffer.concat([Buffer.from('dc0010', 'hex'), Buffer.alloc(100, 0xdd)]);
  expect(() => unpackFirst(lists, 1)).toThrow(MsgpackError);
  const half = Buffer.concat([Buffer.from('dd0007a120', 'hex'), Buffer.alloc(500_000, 0x90)]);
  expect(() => unpackFirst(Buffer.concat([Buffer.from([0x93]), half, half, half]), 1)).toThrow('members');
});

test('any bytes give a value, a length or an error', () => {
  const random = seededRandom(11);
  for (let run = 0; run < 20_000; run++) {
    const bytes = Buffer.from(Array.from({ length: 24 }, () => Math.floor(random.next() * 256)));
    try {
      unpackAt(bytes, 0);
    } catch (error) {
      expect(error).toBeInstanceOf(MsgpackError);
    }
  }
});
