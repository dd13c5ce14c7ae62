import { forwardedKeyLimits, KEY_LIMITS_HEADER, keyLimitHeaders, LARGEST_SIZES } from './key-limits';

const STRICT = { kvMaxValueSize: 10, txnMaxReqLen: 20, allowsAnyKey: false, allowsUnprintable: false };
const LAX = { kvMaxValueSize: 30, txnMaxReqLen: 40, allowsAnyKey: true, allowsUnprintable: true };

test('the more permissive limits apply', () => {
  expect(forwardedKeyLimits(keyLimitHeaders(LAX), STRICT)).toEqual(LAX);
  expect(forwardedKeyLimits(keyLimitHeaders(STRICT), LAX)).toEqual(LAX);
});

test('sizes stay bounded', () => {
  const headers = keyLimitHeaders({ ...STRICT, kvMaxValueSize: Infinity, txnMaxReqLen: 2 ** 40 });
  expect(forwardedKeyLimits(headers, STRICT)).toEqual({ ...STRICT, ...LARGEST_SIZES });
});

test.each([
  ['that an older agent has passed on', { ...keyLimitHeaders(LAX), connection: 'keep-alive' }],
  ['that is malformed', { connection: KEY_LIMITS_HEADER, [KEY_LIMITS_HEADER]: 'x,,-1' }],
])('a header %s changes nothing', (_, headers) => {
  expect(forwardedKeyLimits(headers, STRICT)).toEqual(STRICT);
});
