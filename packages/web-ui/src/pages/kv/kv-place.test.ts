jest.mock('../../shell/router', () => ({ href: (...parts: string[]) => parts.map(encodeURIComponent).join('/') }));
import { createHref, folderHref, folderOf, foldersAbove, keyHref, kvPlaceOf, lastName } from './kv-place';

test.each([
  [[], 'folder', ''],
  [['a', ''], 'folder', 'a/'],
  [['a', 'b'], 'folder', 'a/b/'],
  [['a', 'b', 'edit'], 'key', 'a/b'],
  [['a', '', 'edit'], 'key', 'a/'],
  [['edit', 'edit'], 'key', 'edit'],
  [['create'], 'create', ''],
  [['a', 'b', 'create'], 'create', 'a/b/'],
])('%j', (path, kind, name) => expect(kvPlaceOf(path)).toEqual({ kind, name }));

test.each(['a', 'a/b', 'a/', 'a b/ç%20', 'create', 'edit', '/a', 'a//b', 'a/./b'])(
  'the address of key %j leads back to it',
  (key) => {
    const [, ...path] = keyHref(key).split('/').map(decodeURIComponent);
    expect(kvPlaceOf(path)).toEqual({ kind: 'key', name: key });
  },
);

test.each(['', 'a/', 'a/b/'])('the addresses of folder %j lead back to it', (folder) => {
  const partsOf = (address: string) => address.split('/').slice(1).map(decodeURIComponent);
  expect(kvPlaceOf(partsOf(folderHref(folder)))).toEqual({ kind: 'folder', name: folder });
  expect(kvPlaceOf(partsOf(createHref(folder)))).toEqual({ kind: 'create', name: folder });
});

test('folders above a name', () => {
  expect([folderOf('a/b/c'), folderOf('a/b/'), folderOf('a')]).toEqual(['a/b/', 'a/', '']);
  expect([lastName('a/b/c'), lastName('a/b/'), lastName('a')]).toEqual(['c', 'b/', 'a']);
  expect(foldersAbove('a/b/c')).toEqual(['a/', 'a/b/']);
  expect(foldersAbove('a/b/')).toEqual(['a/']);
  expect(foldersAbove('a')).toEqual([]);
  expect(foldersAbove('/cfg//x')).toEqual(['/', '/cfg/', '/cfg//']);
});
