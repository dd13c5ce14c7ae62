import { MsgpackWriter } from './msgpack-writer';
import { unpackFirst } from './packed-value';

const read = (hex: string) => unpackFirst(Buffer.from(hex, 'hex'), 1)[0];

describe('MessagePack', () => {
  it.each([
    [0, '00'],
    [127, '7f'],
    [128, 'cc80'],
    [256, 'cd0100'],
    [65_536, 'ce00010000'],
    [2 ** 32, 'cf0000000100000000'],
    [-1, 'ff'],
    [-32, 'e0'],
    [-33, 'd3ffffffffffffffdf'],
  ])('encodes %i like go-msgpack', (value, hex) => {
    expect(new MsgpackWriter().integer(value).finish().toString('hex')).toBe(hex);
    expect(read(hex)).toBe(value);
  });

  it('keeps 64-bit integers exact', () => {
    for (const value of [2n ** 64n - 1n, 2n ** 53n, -(2n ** 63n)]) {
      const bytes = new MsgpackWriter().integer(value).finish();
      expect(read(bytes.toString('hex'))).toBe(value);
    }
  });

  it('encodes text and bytes in the old "raw" form, and also decodes the new forms', () => {
    expect(new MsgpackWriter().raw('x'.repeat(32)).finish().subarray(0, 3).toString('hex')).toBe('da0020');
    expect(new MsgpackWriter().raw(Buffer.alloc(65_536)).finish().subarray(0, 5).toString('hex')).toBe('db00010000');
    for (const hex of ['a2' + '6869', 'd902' + '6869', 'da0002' + '6869', 'c402' + '6869']) {
      expect(Buffer.from(read(hex) as Uint8Array).toString()).toBe('hi');
    }
  });
});
