import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { CLUSTER_ID, CLUSTER_ID_FILE, clusterIdIn, foundingIdOf } from '@tribune/model';
import { messageOf, type Logger } from '@tribune/platform';
import type { ReadTables } from '@tribune/state-store';
import { replaceFile } from '../../storage/durable-file';

const NIL_UUID = '00000000-0000-0000-0000-000000000000';

/** The ID of a log that was cut off after an entry. Logs that were cut at different entries hold different states. */
export const recoveredId = (id: string | undefined, last: number): string => `${foundingIdOf(id ?? NIL_UUID)}+${last}`;

export const recoveryPointOf = (id: string): string | undefined => id.split('+')[1];

/** The cluster ID in the replicated state. After a restore it is that of the backup, until the leader has corrected it. */
export function storedClusterId({ entries }: ReadTables): string | undefined {
  const entry = entries.get(CLUSTER_ID.kind, CLUSTER_ID.name);
  return entry && clusterIdIn(entry.value.slice(1, -1));
}

export async function readClusterId(dataDir: string): Promise<string | undefined> {
  const text = await readFile(join(dataDir, CLUSTER_ID_FILE), 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return '';
    throw error;
  });
  return clusterIdIn(text);
}

export const writeClusterId = (dataDir: string, id: string): Promise<void> =>
  replaceFile(join(dataDir, CLUSTER_ID_FILE), `${id}\n`);

/**
 * The ID of the cluster whose log this server has. A server learns it once, from its peers or from the committed state, and keeps it
 * in a file, because it must judge messages before it has applied its log. Without the file it learns the ID again.
 */
export class ClusterIdentity {
  id: string | undefined;
  private writing: Promise<void> = Promise.resolve();

  constructor(
    private readonly dataDir: string,
    private readonly collaborators: {
      readonly logger: Logger;
      readonly announce: (id: string | undefined) => void;
    },
  ) {}

  async load(): Promise<void> {
    this.id = await readClusterId(this.dataDir);
    if (this.id !== undefined) this.collaborators.announce(this.id);
  }

  /** Does nothing if the ID is known already. */
  adopt(id: string): void {
    if (this.id !== undefined) return;
    const { logger, announce } = this.collaborators;
    this.id = id;
    logger.info('this server belongs to a cluster', { cluster: id });
    announce(id);
    this.writing = writeClusterId(this.dataDir, id).catch((error: unknown) =>
      logger.warn('the cluster ID was not saved', { reason: messageOf(error) }),
    );
  }

  /** The file has outlasted the log that it belonged to. */
  async forget(): Promise<void> {
    if (this.id === undefined) return;
    this.id = undefined;
    this.collaborators.announce(undefined);
    await rm(join(this.dataDir, CLUSTER_ID_FILE), { force: true });
  }

  /** Resolves when the file is written. */
  saved(): Promise<void> {
    return this.writing;
  }
}
