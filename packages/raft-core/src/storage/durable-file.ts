import { rename, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { syncDirectory } from '@tribune/platform';

export { syncDirectory };

/** Replaces a small file atomically. Durable when it resolves. */
export async function replaceFile(path: string, text: string): Promise<void> {
  const next = `${path}.tmp`;
  await writeFile(next, text, { flush: true });
  await rename(next, path);
  await syncDirectory(dirname(path));
}
