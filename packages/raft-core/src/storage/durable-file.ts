import { writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { renameFile, syncDirectory } from '@tribune/platform/system';

/** Replaces a small file atomically. Durable when it resolves. */
export async function replaceFile(path: string, text: string): Promise<void> {
  const next = `${path}.tmp`;
  await writeFile(next, text, { flush: true });
  await renameFile(next, path);
  await syncDirectory(dirname(path));
}
