import { Entry } from '../kv/entry';
import { treeOf } from './tree';

const entry = (key: string, value: string): Entry => new Entry(key, Buffer.from(value), 0n, undefined, 1, 1);

test('keys become members, and only objects and lists are JSON', () => {
  const entries = [
    entry('web/', ''),
    entry('web/db/password', '007'),
    entry('web/hosts', '["a"]'),
    entry('web/on', 'true'),
  ];
  expect(treeOf(['web/'], [entries])).toEqual({ db: { password: '007' }, hosts: ['a'], on: 'true' });
});

test('objects of several lists are joined; lists are replaced', () => {
  const common = [entry('c/db', '{"host":"a","tags":["x"]}')];
  const own = [entry('w/db/tags', '[]'), entry('w/db/port', '1')];
  expect(treeOf(['c/', 'w/'], [common, own])).toEqual({ db: { host: 'a', tags: [], port: '1' } });
});

test('a key cannot change the prototype of objects', () => {
  const tree = treeOf(['w/'], [[entry('w/__proto__/evil', 'x'), entry('w/a', '{"__proto__":{"evil":1}}')]]);
  expect(({} as { evil?: unknown }).evil).toBeUndefined();
  expect((tree['a'] as { evil?: unknown }).evil).toBeUndefined();
  expect(Object.hasOwn(tree, '__proto__')).toBe(true);
});
