import { readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { StoredAnswersOptions } from '@tribune/replica';
import { renameFile, syncDirectory } from '@tribune/platform/system';

/** Only the agent's user can read it. It is synced, since a power failure of the whole datacenter is one of its purposes. */
export const answersFile = (path: string): StoredAnswersOptions['file'] => ({
  path,
  read: () =>
    readFile(path, 'utf8').catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT') throw error;
      return undefined;
    }),
  async write(text) {
    await writeFile(`${path}.tmp`, text, { mode: 0o600, flush: true });
    await renameFile(`${path}.tmp`, path);
    await syncDirectory(dirname(path));
  },
});
