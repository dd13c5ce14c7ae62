import { mkdtempSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onLinux, onPosix } from '../../../../dev/testkit/src/skipping';
import { makeFolder } from './make-folder';

let parent: string;
beforeEach(() => (parent = mkdtempSync(join(tmpdir(), 'folder-'))));
afterEach(() => rmSync(parent, { recursive: true }));

test('makes the folders above, too, and leaves what is there', () => {
  const path = join(parent, 'a/b/c');
  makeFolder(path);
  makeFolder(path);
  makeFolder(`${path}/`);
  expect(statSync(path).isDirectory()).toBe(true);
});

onPosix('ENOTDIR').test('a file, or a link to nothing, is no folder', () => {
  writeFileSync(join(parent, 'file'), '');
  symlinkSync(join(parent, 'gone'), join(parent, 'link'));
  expect(() => makeFolder(join(parent, 'file'))).toThrow('EEXIST');
  expect(() => makeFolder(join(parent, 'file/a'))).toThrow('ENOTDIR');
  expect(() => makeFolder(join(parent, 'link'))).toThrow('ENOENT');
});

// Other systems have no such folder.
onLinux('/proc and /sys').test('ends where no folder can be made', () => {
  expect(() => makeFolder('/proc/none/a')).toThrow('ENOENT');
});

onLinux('/proc and /sys').test('a missing permission is not reported as a missing file', () => {
  expect(() => makeFolder('/sys/none')).toThrow('mkdir');
});
