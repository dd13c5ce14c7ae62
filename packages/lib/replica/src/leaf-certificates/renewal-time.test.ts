import { seededRandom } from '@tribune/platform';
import { renewalMs } from './renewal-time';

test.each([
  [6_000, 3_000],
  [500, 1_000],
])('a backdated certificate that ends with its CA in %d ms is renewed after %d ms', (leftMs, afterMs) => {
  const nowMs = 60_000;
  const leaf = { validAfter: new Date(0).toISOString(), validBefore: new Date(nowMs + leftMs).toISOString() };
  expect(renewalMs(leaf, seededRandom(1), nowMs)).toBe(nowMs + afterMs);
});
