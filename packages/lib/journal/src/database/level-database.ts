import { mkdir, rm, statfs } from 'node:fs/promises';
import { declareSize } from '@tribune/platform';
import { Level } from 'level';
import type { Batch, Database, KeyValue, Range } from './database';

/** `level` under Node has more methods than its types, which also cover browsers. */
type NodeLevel = Level<Buffer, Buffer> & {
  approximateSize(start: Buffer, end: Buffer): Promise<number>;
  compactRange(start: Buffer, end: Buffer): Promise<void>;
};
type Chained = ReturnType<Level<Buffer, Buffer>['batch']>;

/** A step of a scan ends above this size. */
const STEP_BYTES = 16 * 1024;

/** With LevelDB's default of half of that, it needs twice the time to sort what was written. Filled only under load. */
const WRITE_BUFFER_BYTES = declareSize({
  name: 'journal.levelWriteBufferBytes',
  default: 8 << 20,
  min: 256 << 10,
  changesResults: true,
});
/** This is LevelDB's default. */
const CACHE_BYTES = declareSize({
  name: 'journal.levelCacheBytes',
  default: 8 << 20,
  min: 64 << 10,
  changesResults: true,
});

/** The journal in LevelDB. */
export class LevelDatabase implements Database {
  private constructor(
    private readonly level: NodeLevel,
    private readonly directory: string,
  ) {}

  /** `discard`: what is there now. */
  static async open(directory: string, discard = false): Promise<LevelDatabase> {
    if (discard) await rm(directory, { recursive: true, force: true });
    await mkdir(directory, { recursive: true });
    const encodings = { keyEncoding: 'buffer', valueEncoding: 'buffer' } as const;
    const level = new Level<Buffer, Buffer>(directory, {
      ...encodings,
      writeBufferSize: WRITE_BUFFER_BYTES.value,
      cacheSize: CACHE_BYTES.value,
    });
    await level.open();
    return new LevelDatabase(level as NodeLevel, directory);
  }

  batch(): Batch {
    return new LevelBatch(this.level.batch());
  }

  get(key: Buffer): Promise<Buffer | undefined> {
    return this.level.get(key);
  }

  getMany(keys: readonly Buffer[]): Promise<readonly (Buffer | undefined)[]> {
    return this.level.getMany([...keys]);
  }

  hasMany(keys: readonly Buffer[]): Promise<readonly boolean[]> {
    return this.level.hasMany([...keys]);
  }

  scan({ from, to, reverse }: Range, size: number): AsyncIterable<readonly KeyValue[]> {
    return stepsOf(this.level.iterator({ gte: from, lt: to, reverse, highWaterMarkBytes: STEP_BYTES }), size);
  }

  keys({ from, to, reverse }: Range, size: number): AsyncIterable<readonly Buffer[]> {
    return stepsOf(this.level.keys({ gte: from, lt: to, reverse, highWaterMarkBytes: STEP_BYTES }), size);
  }

  async freeBytes(): Promise<number> {
    const { bavail, bsize } = await statfs(this.directory);
    return bavail * bsize;
  }

  sizeOf({ from, to }: Range): Promise<number> {
    return this.level.approximateSize(from, to);
  }

  compact({ from, to }: Range): Promise<void> {
    return this.level.compactRange(from, to);
  }

  close(): Promise<void> {
    return this.level.close();
  }
}

async function* stepsOf<T>(
  iterator: { nextv(size: number): Promise<T[]>; close(): Promise<void> },
  size: number,
): AsyncIterable<readonly T[]> {
  try {
    for (;;) {
      const step = await iterator.nextv(size);
      if (step.length === 0) return;
      yield step;
    }
  } finally {
    await iterator.close();
  }
}

class LevelBatch implements Batch {
  constructor(private readonly chained: Chained) {}

  put(key: Buffer, value: Buffer): void {
    this.chained.put(key, value);
  }

  remove(key: Buffer): void {
    this.chained.del(key);
  }

  write(options: { readonly sync: boolean }): Promise<void> {
    return (this.chained.write as (options: object) => Promise<void>)(options);
  }
}
