import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { silentLogger } from '@tribune/platform';
import type { LogIndex } from '../core/message';
import { RecoveryError } from './peers-file';
import { recoverUpTo, type RecoveredLog } from './recover-quorum';
import { storesOf } from './server-core';

/** Runs {@link recoverUpTo} on the `data_dir` of a stopped agent, or on the directory of the program `raft-core`. */
export async function recoverDataDir(path: string, last: LogIndex): Promise<RecoveredLog> {
  const dataDir = [join(path, 'raft'), path].find((one) => existsSync(join(one, 'log')));
  const idFile = join(path, 'node-id');
  if (dataDir === undefined || !existsSync(idFile)) throw new RecoveryError(`${path} is not the data_dir of a server`);
  const { uid } = statSync(join(dataDir, 'log'));
  if (uid !== (process.getuid?.() ?? uid))
    throw new RecoveryError(`run this as user ${uid}, who owns the log: the agent could not open the new files`);
  const id = readFileSync(idFile, 'utf8').trim();
  const logger = silentLogger;
  const stores = storesOf({ options: { id, identityDir: path }, dataDir, collaborators: { logger } });
  // The log's lock tells whether the server runs, before anything touches its snapshots.
  await stores.logStore.open().finally(() => stores.logStore.close());
  return recoverUpTo(last, { id, logger, ...stores });
}
