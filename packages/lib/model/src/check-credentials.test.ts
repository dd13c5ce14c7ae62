import { maskedOutput, withoutCredentials } from './check-credentials';
import { maskedUrl } from './masked-request';

test.each([
  ['http://host:80/users/@me', 'http://host:80/users/@me'],
  ['https://user:p@ss@host/', 'https://***@host/'],
  ['http://token@host', 'http://***@host'],
  ['http://user:pa/ss@host/', 'http://***@host/'],
  ['user:pass@host/', '***@host/'],
  ['http://host/?key=a=b&word&d29yZA==', 'http://host/?key=***&***&***'],
  ['/health?key=abc#part', '/health?key=***'],
])('%s is shown as %s', (url, shown) => {
  expect([maskedUrl(url), maskedUrl(shown)]).toEqual([shown, shown]);
});

test.each([
  ['HTTP GET http://a:b@host/?c=d: 200 OK Output: e?f: g', 'HTTP GET http://***@host/?c=***: 200 OK Output: e?f: g'],
  ['Get "http://a:***@host/?c=d": dial tcp', 'Get "http://***@host/?c=***": dial tcp'],
  ['HTTP GET http://host/: 200 OK Output: a@b: c', 'HTTP GET http://host/: 200 OK Output: a@b: c'],
])('the output %s is shown as %s', (output, shown) => {
  expect(maskedOutput(output)).toBe(shown);
});

test('a check without credentials is the same object, and so is each masked copy of another', () => {
  const plain = { type: 'http', output: '', definition: { HTTP: 'http://host/', Header: { Host: ['a'] } } };
  const secret = { ...plain, definition: { ...plain.definition, Header: { Host: ['a'], 'X-Key': ['b'] }, Body: 'c' } };
  expect(withoutCredentials(plain)).toBe(plain);
  expect(withoutCredentials(secret)).toBe(withoutCredentials(secret));
  expect(withoutCredentials(secret).definition).toEqual({
    ...{ HTTP: 'http://host/', Header: { Host: ['a'], 'X-Key': ['***'] }, Body: '***' },
  });
});

test.each([
  ['its URL', 'http://probe:of-the-user@host/?key=of-the-query', {}, 'of-the-query Basic cHJvYmU6b2YtdGhlLXVzZXI='],
  ['a relative URL', 'http://host/', { HTTP: '/?key=of-the-query' }, '/?key=of-the-query'],
  [
    'its headers and body',
    'http://host/',
    { Header: { A: ['Bearer of-the-header'] }, Body: 'of-the-body' },
    'of-the-header of-the-body',
  ],
])('an output that an earlier release has stored loses what the response repeats of %s', (_, url, definition, echo) => {
  const masked = withoutCredentials({ type: 'http', output: `HTTP GET ${url}: 200 OK Output: <${echo}>`, definition });
  expect(masked.output).toMatch(/^HTTP GET http:\S+: 200 OK Output: <.*\*{3}>$/);
  expect(masked.output).not.toMatch(/of-the-|cHJvYmU6/);
  expect(withoutCredentials(masked)).toBe(masked);
});
