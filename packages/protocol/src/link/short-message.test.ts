import { decodeShortResponse, encodeShortRequest } from './short-message';

const PUT = { method: 'PUT', path: '/v1/kv/a', headers: ['content-length', '2'], body: Buffer.from('é') };

test('a request is its head and its body', () => {
  expect(encodeShortRequest(PUT).toString()).toBe('PUT /v1/kv/a HTTP/1.1\r\ncontent-length: 2\r\n\r\né');
});

test.each([
  ['a space in its path', { path: '/a b' }],
  ['a line break in a header', { headers: [...PUT.headers, 'X-Consul-Token', 'a\r\nOther: b'] }],
  ['a longer body than it announces', { body: Buffer.from('abc') }],
  ['a body without a length', { headers: [] }],
  ['a length without a body', { body: undefined }],
  ['chunks', { headers: [...PUT.headers, 'Transfer-Encoding', 'chunked'] }],
  ['the method HEAD', { method: 'HEAD' }],
])('a request with %s is not short', (_, changed) => {
  expect(encodeShortRequest({ ...PUT, ...changed })).toBeUndefined();
});

const RESPONSE = Buffer.from('HTTP/1.1 404 Not Found\r\nA: b: c\r\nEmpty: \r\nContent-Length: 5\r\n\r\n\r\n\r\nx');

test('a response has its status, its headers in order, and its body', () => {
  expect(decodeShortResponse(RESPONSE)).toEqual({
    head: {
      statusCode: 404,
      statusMessage: 'Not Found',
      rawHeaders: ['A', 'b: c', 'Empty', '', 'Content-Length', '5'],
    },
    body: Buffer.from('\r\n\r\nx'),
  });
});

test('neither a part of a response nor more than one is decoded', () => {
  const twice = Buffer.concat([RESPONSE, RESPONSE]);
  const lengths = [...twice.keys(), twice.length].filter((length) => decodeShortResponse(twice.subarray(0, length)));
  expect(lengths).toEqual([RESPONSE.length]);
});
