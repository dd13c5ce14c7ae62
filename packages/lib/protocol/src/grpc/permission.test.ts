import { Metadata } from '@grpc/grpc-js';
import { tokenOf } from './permission';

test.each([
  [{ authorization: 'Bearer a' }, 'a'],
  [{ authorization: 'bearer  a', 'x-consul-token': '' }, 'a'],
  [{ authorization: 'Bearer a', 'x-consul-token': 'b' }, 'b'],
  [{ authorization: 'Basic a' }, ''],
  [{}, ''],
])('the token of %j is "%s"', (headers, token) => {
  expect(tokenOf({ metadata: Metadata.fromHttp2Headers(headers) })).toBe(token);
});
