/** Keys are compared byte by byte. */
export interface Range {
  /** Inclusive. */
  readonly from: Buffer;
  /** Exclusive. */
  readonly to: Buffer;
  /** From the last key to the first. */
  readonly reverse?: boolean;
}

export type KeyValue = readonly [key: Buffer, value: Buffer];

/** Changes that are written together. The buffers may be used again after the call. */
export interface Batch {
  put(key: Buffer, value: Buffer): void;
  remove(key: Buffer): void;
  /** `sync`: this and everything before it is durable when the promise resolves. */
  write(options: { readonly sync: boolean }): Promise<void>;
}

/** An ordered store of bytes: what the journal needs of LevelDB. */
export interface Database {
  batch(): Batch;
  get(key: Buffer): Promise<Buffer | undefined>;
  /** In the order of `keys`. */
  getMany(keys: readonly Buffer[]): Promise<readonly (Buffer | undefined)[]>;
  hasMany(keys: readonly Buffer[]): Promise<readonly boolean[]>;
  /** In steps of `size` at most, over the content at the time of the first one. */
  scan(range: Range, size: number): AsyncIterable<readonly KeyValue[]>;
  /** The same, without the values. */
  keys(range: Range, size: number): AsyncIterable<readonly Buffer[]>;
  /** What the disk still has room for. */
  freeBytes(): Promise<number>;
  /** Roughly the bytes of a range on disk. What was written just now may be missing. */
  sizeOf(range: Range): Promise<number>;
  /** Rewrites the files of a range, so that what was removed from it is no longer in them. */
  compact(range: Range): Promise<void>;
  close(): Promise<void>;
}

/** The first of what a scan finds. */
export async function firstOf<T>(steps: AsyncIterable<readonly T[]>): Promise<T | undefined> {
  for await (const [first] of steps) return first;
  return undefined;
}
