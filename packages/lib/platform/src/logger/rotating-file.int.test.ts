import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../../../dev/testkit/src/eventually';
import { onLinux } from '../../../../dev/testkit/src/skipping';
import { RotatingFile } from './rotating-file';

onLinux('/dev/full').test('a full disk is reported once, and the file goes on afterwards', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'log-'));
  const path = join(folder, 'consul.log');
  symlinkSync('/dev/full', path);
  const errors = [];
  const options = { path, rotateBytes: 0, rotateMs: 0, rotateFilesMax: 0, mode: 0o600 };
  const file = new RotatingFile(options, (error) => errors.push(error.code));
  for (let count = 0; count < 5; count++) {
    file.write('lost\n');
    await eventually(() => file.waiting === 0 && errors.length > 0);
  }
  rmSync(path);
  file.write('afterwards\n');
  await file.close();
  expect(readFileSync(path, 'utf8')).toBe('afterwards\n');
  expect(errors).toEqual(['ENOSPC']);
  rmSync(folder, { recursive: true });
});
