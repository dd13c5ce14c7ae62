import { existsSync, readFileSync, statSync } from 'node:fs';
import { cp, mkdir, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { CLUSTER_ID_FILE } from '@tribune/model';
import { messageOf, silentLogger } from '@tribune/platform';
import { renameFile, syncDirectory, syncFile } from '@tribune/platform/system';
import type { LogIndex } from '../core/message';
import type { Discarded } from './discarded-entries';
import { RecoveryError } from './peers-file';
import { discardedAfter, recoverUpTo, type RecoveredLog } from './recover-quorum';
import { storesOf } from './server-core';

export interface RecoverOptions {
  /** Allows discarding writes other than the entry that cannot be applied. @default false */
  readonly discardsWrites?: boolean;
}

/** What {@link recoverDataDir} has done. */
export interface RecoveredDataDir extends RecoveredLog {
  /** This directory holds the files from before the recovery, laid out as in the `data_dir`. */
  readonly copy: string;
}

/** Returns what {@link recoverDataDir} would discard. */
export async function planRecovery(path: string, last: LogIndex): Promise<Discarded> {
  return discardedAfter(last, await stoppedServer(path));
}

/** Runs {@link recoverUpTo} on the `data_dir` of a stopped agent, or on the directory of the program `raft-core`. */
export async function recoverDataDir(
  path: string,
  last: LogIndex,
  { discardsWrites = false }: RecoverOptions = {},
): Promise<RecoveredDataDir> {
  const parts = await stoppedServer(path);
  const { writeCount } = await discardedAfter(last, parts);
  if (writeCount > 0 && !discardsWrites)
    throw new RecoveryError(
      'nothing was changed, because this would discard writes that may have been acknowledged. ' +
        'Check the index, and add -discard-writes to give them up',
    );
  const copy = await keepCopy(path, parts.dataDir);
  return { ...(await recoverUpTo(last, parts)), copy };
}

export async function stoppedServer(path: string) {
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
  const log = await stores.logStore.open().finally(() => stores.logStore.close());
  return { id, dataDir, logger, log, ...stores };
}

/** Copies what a recovery replaces. The copy gets its name only when it is complete and durable, and never replaces an earlier one. */
async function keepCopy(path: string, dataDir: string): Promise<string> {
  let number = 1;
  while (existsSync(join(path, `before-recovery-${number}`))) number++;
  const copy = join(path, `before-recovery-${number}`);
  const partial = `${copy}.tmp`;
  const raft = dataDir === path ? '' : 'raft';
  const names = ['raft-head', ...['log', 'snapshots', CLUSTER_ID_FILE].map((name) => join(raft, name))];
  try {
    await rm(partial, { recursive: true, force: true });
    await mkdir(join(partial, raft), { recursive: true, mode: 0o700 });
    for (const name of names.filter((one) => existsSync(join(path, one))))
      await cp(join(path, name), join(partial, name), { recursive: true, dereference: true });
    for (const name of ['', ...(await readdir(partial, { recursive: true }))]) await sync(join(partial, name));
    await renameFile(partial, copy);
    await syncDirectory(path);
    return copy;
  } catch (error) {
    await rm(partial, { recursive: true, force: true });
    throw new RecoveryError(`nothing was changed, because no copy could be kept: ${messageOf(error)}`, error);
  }
}

async function sync(path: string): Promise<void> {
  await ((await stat(path)).isDirectory() ? syncDirectory(path) : syncFile(path));
}
