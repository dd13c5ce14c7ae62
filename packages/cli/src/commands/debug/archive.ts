import { rm } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { renameFile, syncDirectory, syncFile } from '@tribune/platform/system';

/** Packs a folder as `<folder>.tar.gz`, which appears when it is complete, and removes the folder. */
export async function archiveFolder(folder: string): Promise<void> {
  const { create } = require('tar') as typeof import('tar');
  const path = `${folder}.tar.gz`;
  const unfinished = `${path}.tmp${process.pid}`;
  try {
    await create({ gzip: true, cwd: dirname(folder), file: unfinished, mode: 0o600 }, [basename(folder)]);
    await syncFile(unfinished);
    await renameFile(unfinished, path);
  } finally {
    await rm(unfinished, { force: true });
  }
  await syncDirectory(dirname(path));
  await rm(folder, { recursive: true });
}
