import { uriProblem } from './uri';

test.each([
  ['https://example.com:8443/keys?a=b', undefined],
  ['/keys', undefined],
  ['http://[::1]:80/x', undefined],
  ['http://::]', 'parse "http://::]": invalid port "::]" after host'],
  ['', 'parse "": empty url'],
  ['keys', 'parse "keys": invalid URI for request'],
  [':keys', 'parse ":keys": missing protocol scheme'],
  ['http://a:b/', 'parse "http://a:b/": invalid port ":b" after host'],
  ['http://a/%zz', 'parse "http://a/%zz": invalid URL escape "%zz"'],
  ['http://a b/', 'parse "http://a b/": invalid character " " in host name'],
  ['http://a/\n', 'parse "http://a/\\n": net/url: invalid control character in URL'],
])('Go says of %j: %s', (uri, problem) => expect(uriProblem(uri, true)).toBe(problem));
