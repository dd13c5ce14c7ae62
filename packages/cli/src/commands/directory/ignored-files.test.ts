import { IgnoredFiles } from './ignored-files';

test.each(['kv/color~', 'kv/a/#color#', 'kv/color.orig', 'config/a.hcl.bak', 'kv/Thumbs.db', 'kv/.env', '.git/'])(
  '%s is ignored by default',
  (path) => expect(new IgnoredFiles().has(path)).toBe(true),
);

test.each(['kv/color', 'kv/a~b', 'kv/#1', 'kv/old.bak/', 'kv/old.bak/color', 'kv/original'])('%s is not', (path) =>
  expect(new IgnoredFiles().has(path)).toBe(false),
);

test('the ignore file adds and removes rules, also with CRLF and trailing spaces', () => {
  const ignored = new IgnoredFiles('# Tools\r\n/scripts/  \r\n*.tmp\r\n!kv/.env\r\n!kept.bak\r\nown.bak\r\n');
  const paths = ['scripts/', 'kv/scripts/', 'kv/a.tmp', 'kv/a.TMP', 'kv/.env', 'kv/kept.bak', 'kv/own.bak', 'kv/a.bak'];
  expect(paths.filter((path) => ignored.has(path))).toEqual(['scripts/', 'kv/a.tmp', 'kv/own.bak', 'kv/a.bak']);
  expect(paths.filter((path) => ignored.isBackup(path))).toEqual(['kv/a.bak']);
});
