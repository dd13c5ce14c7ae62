import { Level } from 'level';
import type { Target } from '../load/target';
import { writeOf, type Write } from '../load/target';

interface Waiting {
  readonly write: Write;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

/**
 * The limit of disk and LevelDB: one synced batch at a time; writes that arrive meanwhile form the next. Uses chained
 * batches, the cheapest way of `level` for small entries, and the LevelDB settings of Tribune's log.
 */
export async function openRawLevel(folder: string): Promise<Target> {
  const options = {
    keyEncoding: 'utf8',
    valueEncoding: 'view',
    compression: false,
    writeBufferSize: 8 << 20,
  } as const;
  const database = new Level<string, Uint8Array>(folder, options);
  await database.open();
  const commit = new GroupCommit(database);
  return {
    name: 'raw LevelDB',
    pids: [process.pid],
    write: (n) => commit.put(writeOf(n)),
    stop: () => database.close(),
  };
}

class GroupCommit {
  private waiting: Waiting[] = [];
  private writing = false;

  constructor(private readonly database: Level<string, Uint8Array>) {}

  put(write: Write): Promise<void> {
    return new Promise((resolve, reject) => {
      this.waiting.push({ write, resolve, reject });
      if (!this.writing) void this.run();
    });
  }

  private async run(): Promise<void> {
    this.writing = true;
    // All writes of one event-loop turn go into the first batch.
    await new Promise(setImmediate);
    while (this.waiting.length > 0) await this.commit(this.waiting.splice(0));
    this.writing = false;
  }

  private async commit(group: readonly Waiting[]): Promise<void> {
    const batch = this.database.batch();
    for (const { write } of group) batch.put(write.key, write.value);
    try {
      await batch.write({ sync: true });
      for (const { resolve } of group) resolve();
    } catch (error) {
      for (const { reject } of group) reject(error);
    }
    // The writers add their next entries before the next batch is taken.
    await new Promise(setImmediate);
  }
}
