import { kvKey } from './kv-key';
import { keyProblem } from '../../../core/kv/key-rules';

test.each([
  ['a/b', 'a/b'],
  ['/a/b', '/a/b'],
  ['a//b', 'a/b'],
  ['a/./b/', 'a/b/'],
  ['a/../b', 'b'],
  ['.hidden', '.hidden'],
  ['a..b', 'a..b'],
  ['100%', '100%'],
  ['a%2Fb', 'a%2Fb'],
  ['', ''],
])('path %j is the key %j', (tail, key) => {
  expect(kvKey(tail, true)).toBe(key);
});

test.each(['..', '../a', 'a%2F..%2Fb', ' a', 'a ', 'a%20b'])('%j is an invalid key', (tail) => {
  expect(() => kvKey(tail, true)).toThrow('invalid key name');
  expect(kvKey(tail, false)).toBe(tail);
});

test.each([
  ['a/b', undefined],
  ['/a', "invalid key name, must not begin with '/'"],
  ['a/../b', 'invalid key name, path traversal is not allowed'],
])('a transaction that stores %j: %s', (key, problem) => {
  expect(keyProblem('set', key, { allowsAnyKey: false })).toBe(problem);
});
