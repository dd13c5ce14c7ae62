/**
 * The log's interface to LevelDB: runs of entries by index and one head, every write synced. It does not interpret the
 * values.
 */
import { rm } from 'node:fs/promises';
import { assert, declareSize } from '@tribune/platform';
import { Level } from 'level';
import type { LogIndex } from '../core/message';
import type { Run } from './entry-run';
import { readSafeInteger, writeSafeInteger } from './log-record';
import { LogSpace } from './log-space';

/** `level` under Node has more methods than its types, which also cover browsers. */
type Database = Level<Buffer, Buffer> & {
  compactRange(start: Buffer, end: Buffer): Promise<void>;
  /** What `batch` calls after its encodings, hooks and events, which the log has no use for. */
  _batch(operations: readonly Operation[], options: typeof SYNCED): Promise<void>;
};
type Operation = { readonly type: 'put' | 'del'; readonly key: Buffer; readonly value?: Buffer };
type Snapshot = ReturnType<Database['snapshot']>;

const SYNCED = { sync: true } as const;
const HEAD_KEY = Buffer.from('h');
/** 'e' */
const ENTRY_PREFIX = 0x65;
const ENTRY_KEY_BYTES = 9;
/** Approximate overhead of LevelDB's log for a key and its value. */
const RECORD_OVERHEAD_BYTES = 24;
/** Runs and bytes per step of a scan: a few milliseconds. */
const STEP = { runs: 512, bytes: 256 * 1024 };

/** Changes that become durable together, in this order. */
export class LevelBatch {
  private readonly operations: Operation[] = [];
  private bytes = 0;

  constructor(
    private readonly database: Database,
    private readonly logSpace: LogSpace,
  ) {}

  put({ first, bytes }: Run): void {
    this.add(entryKey(first), bytes);
  }

  remove(first: LogIndex): void {
    this.operations.push({ type: 'del', key: entryKey(first) });
  }

  write(head: Buffer): Promise<void> {
    assert(this.database.status === 'open', 'the database is open');
    this.add(HEAD_KEY, head);
    this.logSpace.reserve(this.bytes);
    return this.database._batch(this.operations, SYNCED);
  }

  private add(key: Buffer, value: Buffer): void {
    this.operations.push({ type: 'put', key, value });
    this.bytes += value.byteLength + RECORD_OVERHEAD_BYTES;
  }
}

const WRITE_BUFFER_BYTES = declareSize({
  name: 'raft-core.levelWriteBufferBytes',
  default: 8 << 20,
  min: 256 << 10,
  changesResults: true,
});
/** This is LevelDB's default. */
const CACHE_BYTES = declareSize({
  name: 'raft-core.levelCacheBytes',
  default: 8 << 20,
  min: 64 << 10,
  changesResults: true,
});

export class LevelDatabase {
  private constructor(
    private readonly database: Database,
    private readonly logSpace: LogSpace,
  ) {}

  static async open(path: string, { discard = false } = {}): Promise<LevelDatabase> {
    if (discard) await rm(path, { recursive: true, force: true });
    // Entries are short-lived and mostly small: compression would only take time.
    const encodings = { keyEncoding: 'buffer', valueEncoding: 'buffer', compression: false } as const;
    const database = new Level<Buffer, Buffer>(path, {
      ...encodings,
      writeBufferSize: WRITE_BUFFER_BYTES.value,
      cacheSize: CACHE_BYTES.value,
    });
    await database.open();
    return new LevelDatabase(database as Database, new LogSpace(path));
  }

  /** Resolves with the error of an attempt to open the database that takes its lock, but reads and changes no table. */
  static async tryLock(path: string): Promise<unknown> {
    const database = new Level(path, { createIfMissing: false, errorIfExists: true });
    return database.open().then(
      () => database.close(),
      (error: unknown) => error,
    );
  }

  head(): Promise<Buffer | undefined> {
    return this.database.get(HEAD_KEY);
  }

  /** The run with this entry; otherwise the last run before it, if any. */
  async runAt(index: LogIndex): Promise<Run | undefined> {
    const [found] = await this.database.iterator(lastUpTo(index)).all();
    return found && runOf(found);
  }

  /** From the run with entry `from` up to entry `to`. */
  async *runs(from: LogIndex, to = Infinity): AsyncIterable<readonly Run[]> {
    // Taken before the first await: entries that are compacted or truncated meanwhile stay readable.
    const snapshot = this.database.snapshot();
    try {
      yield* this.steps({ gte: entryKey(await this.startOf(from, snapshot)), lte: entryKey(to), snapshot });
    } finally {
      await snapshot.close();
    }
  }

  /** First indexes of the runs that begin at `from` or later. */
  async startsFrom(from: LogIndex): Promise<LogIndex[]> {
    const keys = await this.database.keys({ gte: entryKey(from), lte: entryKey(Infinity) }).all();
    return keys.map(indexOf);
  }

  async hasEntries(): Promise<boolean> {
    return (await this.database.keys({ gte: entryKey(0), lte: entryKey(Infinity), limit: 1 }).all()).length > 0;
  }

  batch(): LevelBatch {
    return new LevelBatch(this.database, this.logSpace);
  }

  /**
   * Removes the runs before the one with the entry after `index`; the newest run always stays. Uses LevelDB's range
   * deletion and compaction, so that the disk space is freed. Not synced: entries that reappear after a crash are
   * removed when the log is opened.
   */
  async removeUpTo(index: LogIndex): Promise<void> {
    const range = { gte: entryKey(0), lt: entryKey(await this.startOf(index + 1)) };
    if ((await this.database.keys({ ...range, limit: 1 }).all()).length === 0) return;
    await this.database.clear(range);
    await this.database.compactRange(range.gte, range.lt);
  }

  close(): Promise<void> {
    return this.database.close();
  }

  private async *steps(range: { gte: Buffer; lte: Buffer; snapshot: Snapshot }): AsyncIterable<readonly Run[]> {
    const iterator = this.database.iterator({ ...range, highWaterMarkBytes: STEP.bytes });
    try {
      for (;;) {
        const batch = await iterator.nextv(STEP.runs);
        if (batch.length === 0) return;
        yield batch.map(runOf);
      }
    } finally {
      await iterator.close();
    }
  }

  /** First index of the run with this entry: the last start that is not after it. */
  private async startOf(index: LogIndex, snapshot?: Snapshot): Promise<LogIndex> {
    const [key] = await this.database.keys({ ...lastUpTo(index), snapshot }).all();
    return key ? indexOf(key) : index;
  }
}

/** The last run that begins at or before `index`. */
const lastUpTo = (index: LogIndex) => ({ gte: entryKey(0), lte: entryKey(index), reverse: true, limit: 1 });
const indexOf = (key: Buffer): LogIndex => readSafeInteger(key, 1);
const runOf = ([key, bytes]: [Buffer, Buffer]): Run => ({ first: indexOf(key), bytes });

/** 'e' and the index, big-endian, so that keys are sorted by index. Infinity is after every index. */
function entryKey(index: LogIndex): Buffer {
  const key = Buffer.allocUnsafe(ENTRY_KEY_BYTES);
  key[0] = ENTRY_PREFIX;
  if (index === Infinity) key.fill(0xff, 1);
  else writeSafeInteger(key, index, 1);
  return key;
}
