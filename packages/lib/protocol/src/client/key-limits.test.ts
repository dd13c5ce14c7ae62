import { LARGEST_SIZES } from '@tribune/model';
import { areDefaultKeyLimits, forwardedKeyLimits, KEY_LIMITS_HEADER, keyLimitHeaders } from './key-limits';

const limits = (size, isLax = false) => ({
  kvMaxValueSize: size,
  txnMaxReqLen: size,
  allowsAnyKey: isLax,
  allowsUnprintable: isLax,
});
const DEFAULT = limits(524_288);
const LAX = limits(700_000, true);

test('the more permissive limits apply', () => {
  expect(forwardedKeyLimits(keyLimitHeaders(LAX), DEFAULT)).toEqual(LAX);
  expect(forwardedKeyLimits(keyLimitHeaders(DEFAULT), LAX)).toEqual(LAX);
});

test("a lowered value size holds on either side, and a lowered request size only for the agent's own clients", () => {
  expect(forwardedKeyLimits(keyLimitHeaders(limits(1_024)), DEFAULT)).toEqual(limits(1_024));
  expect(forwardedKeyLimits({}, limits(1_024))).toEqual({ ...DEFAULT, kvMaxValueSize: 1_024 });
  expect([DEFAULT, limits(1_024), LAX].map(areDefaultKeyLimits)).toEqual([true, false, false]);
});

test('sizes stay bounded', () => {
  const headers = keyLimitHeaders({ ...DEFAULT, kvMaxValueSize: Infinity, txnMaxReqLen: 2 ** 40 });
  expect(forwardedKeyLimits(headers, DEFAULT)).toEqual({ ...DEFAULT, ...LARGEST_SIZES });
});

test.each([
  ['that an older agent has passed on', { ...keyLimitHeaders(LAX), connection: 'keep-alive' }],
  ['that is malformed', { connection: KEY_LIMITS_HEADER, [KEY_LIMITS_HEADER]: 'x,,-1' }],
])('a header %s changes nothing', (_, headers) => {
  expect(forwardedKeyLimits(headers, DEFAULT)).toEqual(DEFAULT);
});
