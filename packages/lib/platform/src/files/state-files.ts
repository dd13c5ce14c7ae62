import { readFileSync } from 'node:fs';
import { open, readdir, unlink, type FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import { renameFile } from '../system/files';
import { FolderSync } from './folder-sync';
import { makeFolder } from './make-folder';

export interface WriteOptions {
  /** The new content survives a power failure once the write has resolved. */
  readonly durable: boolean;
  /** @default only the agent's user can read the file */
  readonly mode?: number;
}

/**
 * The small text files in which a component keeps its part of the node's state. They are on the local disk, or with the node's owner
 * in another process. A caller waits for one change of a file before it begins the next.
 */
export interface StateFiles {
  /** Returns undefined if the file does not exist. It may block, so it is only for the start. */
  read(path: string): string | undefined;
  /** Returns the sorted names of the files in a directory, which is created if it is missing. */
  list(directory: string): Promise<readonly string[]>;
  /** A crash leaves the old content or the new one. */
  write(path: string, text: string, options: WriteOptions): Promise<void>;
  append(path: string, text: string): Promise<void>;
  remove(path: string): Promise<void>;
}

const TEMPORARY = '.tmp';
const PRIVATE = 0o600;

/** State files on the local disk. */
export class DiskFiles implements StateFiles {
  private readonly syncs = new Map<string, FolderSync>();

  read(path: string): string | undefined {
    try {
      return readFileSync(path, 'utf8');
    } catch (thrown) {
      return unlessMissing(thrown);
    }
  }

  async list(directory: string): Promise<readonly string[]> {
    makeFolder(directory);
    const entries = await readdir(directory, { withFileTypes: true });
    return entries
      .filter((entry) => entry.isFile() && !entry.name.endsWith(TEMPORARY))
      .map(({ name }) => name)
      .sort();
  }

  async write(path: string, text: string, { durable, mode = PRIVATE }: WriteOptions): Promise<void> {
    const file = await create(path + TEMPORARY, mode);
    try {
      await file.writeFile(text);
      if (durable) await file.sync();
    } finally {
      await file.close();
    }
    await renameFile(path + TEMPORARY, path);
    // A rename is durable after a sync of its directory.
    if (durable) await this.syncOf(dirname(path)).after();
  }

  async append(path: string, text: string): Promise<void> {
    const file = await open(path, 'a', PRIVATE);
    await file.appendFile(text).finally(() => file.close());
  }

  async remove(path: string): Promise<void> {
    await unlink(path).catch(unlessMissing);
  }

  private syncOf(directory: string): FolderSync {
    if (!this.syncs.has(directory)) this.syncs.set(directory, new FolderSync(directory));
    return this.syncs.get(directory)!;
  }
}

async function create(path: string, mode: number): Promise<FileHandle> {
  try {
    return await open(path, 'w', mode);
  } catch (thrown) {
    unlessMissing(thrown);
    makeFolder(dirname(path));
    return open(path, 'w', mode);
  }
}

function unlessMissing(thrown: unknown): undefined {
  if ((thrown as NodeJS.ErrnoException).code !== 'ENOENT') throw thrown;
}
