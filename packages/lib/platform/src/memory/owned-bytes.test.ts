import { keepBufferPoolsSmall, ownedBuffer, Slabs } from './owned-bytes';

test.each([0, 1, 128, 129, 5_000])('a copy of %d bytes keeps neither its source nor a pool in memory', (length) => {
  const source = Buffer.from('x'.repeat(length + 20)).subarray(10, 10 + length);
  const copy = ownedBuffer(source);
  source.fill('y');
  expect(copy.toString()).toBe('x'.repeat(length));
  expect(copy.buffer.byteLength).toBe(length > 128 ? length : Math.min(copy.buffer.byteLength, 2_048));
});

test('slabs are filled without gaps or overlaps, whatever else is allocated meanwhile', () => {
  const slabs = new Slabs(1_000, 100);
  const parts = Array.from({ length: 100 }, (_, i) => {
    Buffer.allocUnsafe(3_000);
    return slabs.allocateBuffer(100).fill(i);
  });
  expect(parts.filter((part, i) => !part.equals(Buffer.alloc(100, i)))).toEqual([]);
  expect(new Set(parts.map(({ buffer }) => buffer)).size).toBe(10);
});

test("Node's further pools have 8 KiB", () => {
  const before = Buffer.poolSize;
  Buffer.poolSize = 65_536;
  keepBufferPoolsSmall();
  const sizes = Array.from({ length: 100 }, () => Buffer.allocUnsafe(1_000).buffer.byteLength);
  Buffer.poolSize = before;
  expect(sizes.at(-1)).toBeLessThan(8_300);
});
