import { isNewerLease, isSingleUseLease, leaseAfter } from './lease-order';

const RANDOM = '5f0c1a52-1234-4000-8000-000000000001';
const first = leaseAfter(undefined, 2_000, RANDOM);

test.each([1_000, 2_000, 3_000.5])('a successor is newer if its clock says %d', (nowMs) => {
  const second = leaseAfter(first, nowMs, RANDOM);
  expect(second).toMatch(/^[\da-f]{8}-[\da-f]{4}-8000-8000-000000000001$/);
  expect([isNewerLease(second, first), isNewerLease(first, second), isNewerLease(first, first)]).toEqual([
    true,
    false,
    false,
  ]);
});

test('a random lease has no order', () => {
  expect([isNewerLease(RANDOM, first), isNewerLease(first, RANDOM), isNewerLease(first, undefined)]).toEqual([
    false,
    false,
    false,
  ]);
});

test('only an ordered lease that its holder has chosen ends with its release', () => {
  expect([RANDOM, first, first.replace('-8000-', '-8001-')].map(isSingleUseLease)).toEqual([false, false, true]);
});
