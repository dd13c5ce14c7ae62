import { readFile, rename, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { syncDirectory } from '@tribune/platform';
import type { StoredAnswersOptions } from '@tribune/replica';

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
    await rename(`${path}.tmp`, path);
    await syncDirectory(dirname(path));
  },
});
