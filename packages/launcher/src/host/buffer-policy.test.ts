import { BufferPolicy } from './buffer-policy';

const MIB = 1 << 20;

test('garbage gets its room while large buffers flow, and for a moment after', () => {
  const policy = new BufferPolicy(200 * MIB);
  const totals = [0, 0.5, 10, 20, 20, 20, 20];
  const growths = totals.map((total) => policy.growth(total * MIB, 40 * MIB, 60 * MIB));
  expect(growths).toEqual([undefined, undefined, 200, 200, 200, 200, undefined]);
});

test('a process that is large for its room is left to V8', () => {
  expect(new BufferPolicy(16 * MIB).growth(10 * MIB, 40 * MIB, 60 * MIB)).toBeUndefined();
});

test('garbage keeps its room beside many stored values', () => {
  expect(new BufferPolicy(200 * MIB).growth(10 * MIB, 40 * MIB, 1_960 * MIB)).toBe(10);
});

test('memory is released twice after a flood, and not after a few large values', () => {
  const policy = new BufferPolicy(200 * MIB);
  const releasesAfter = (total: number): number[] =>
    Array.from({ length: 100 }, (_, check) => check).filter(
      () => (policy.growth(total * MIB, MIB, MIB), policy.releases),
    );
  expect([releasesAfter(100), releasesAfter(110)]).toEqual([[12, 70], []]);
});
