import { readEntry } from '../read-entry';
import { concernsKey } from './key-rules';

const problemOf = (entry: object): string | undefined => {
  const read = readEntry({ Kind: 'key-rules', Name: 'shop', Keys: 'shop/', Schema: {}, ...entry }, () => undefined);
  return 'problem' in read ? read.problem : undefined;
};

test('a rule names its keys and has a schema', () => {
  expect(problemOf({ Schema: { type: 'object', enum: [1, null] } })).toBeUndefined();
  expect(problemOf({ Keys: '' })).toContain('Keys is required');
  expect(problemOf({ Schema: [1] })).toBe('Schema must be an object');
  expect(problemOf({ Schema: { title: 'x'.repeat(70_000) } })).toContain('at most 65536 are allowed');
});

test('a rule is about a folder, or about one key', () => {
  expect([concernsKey('a/', 'a/b/c'), concernsKey('a/b', 'a/b')]).toEqual([true, true]);
  expect([concernsKey('a/', 'a'), concernsKey('a/b', 'a/bc')]).toEqual([false, false]);
});
