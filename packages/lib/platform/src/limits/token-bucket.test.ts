import { TokenBucket } from './token-bucket';

test('allows a burst, and then the rate', () => {
  let nowMs = 0;
  const bucket = new TokenBucket({ perSecond: 2, burst: 3 }, { monotonicMs: () => nowMs });
  const taken = (tries: number): number => Array.from({ length: tries }, () => bucket.take()).filter(Boolean).length;
  expect(taken(5)).toBe(3);
  nowMs = 499;
  expect(taken(1)).toBe(0);
  nowMs = 1_000;
  expect(taken(5)).toBe(2);
  nowMs = 60_000;
  expect(taken(5)).toBe(3);
});

test('a rate of zero allows the burst only', () => {
  let nowMs = 0;
  const bucket = new TokenBucket({ perSecond: 0, burst: 1 }, { monotonicMs: () => nowMs });
  expect([bucket.take(), bucket.take()]).toEqual([true, false]);
  nowMs = 1e9;
  expect(bucket.take()).toBe(false);
});
