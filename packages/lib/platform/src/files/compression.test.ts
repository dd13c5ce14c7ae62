import { randomBytes } from 'node:crypto';
import { compressed, COMPRESSED_BYTES_MIN, decompressed } from './compression';

const text = (bytes: number): Buffer => Buffer.alloc(bytes, '{"name": "web", "port": 8080},\n');

test('long text shrinks, and comes back as it was', () => {
  const bytes = text(400_000);
  expect(compressed(bytes)!.length).toBeLessThan(200_000);
  expect(decompressed(compressed(bytes)!).equals(bytes)).toBe(true);
});

test.each([
  ['short text', text(COMPRESSED_BYTES_MIN - 1)],
  ['random data', randomBytes(100_000)],
  ['random data with text in its middle', Buffer.concat([randomBytes(50_000), text(10_000), randomBytes(50_000)])],
])('%s is not compressed', (_name, bytes) => {
  expect(compressed(bytes)).toBeUndefined();
});
