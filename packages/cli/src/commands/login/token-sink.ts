import { randomUUID } from 'node:crypto';
import { open, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { fileErrorText } from '@tribune/platform/file-error';
import { makeFolder } from '@tribune/platform/make-folder';
import { renameFile } from '@tribune/platform/system';

/** Replaces the file at once: programs that read it see the old secret or the new one. Only its owner may read it. */
export async function writeSecret(path: string, secret: string): Promise<void> {
  const temporary = `${path}-${randomUUID()}.tmp`;
  try {
    makeFolder(dirname(path), 0o755);
    const file = await open(temporary, 'wx', 0o600);
    try {
      await file.writeFile(secret);
      await file.sync();
    } finally {
      await file.close();
    }
    await renameFile(temporary, path);
  } catch (error) {
    await rm(temporary, { force: true });
    throw new Error(fileErrorText('open', path, error));
  }
}
