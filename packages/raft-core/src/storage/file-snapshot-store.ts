import { type FileHandle, mkdir, open, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { declareSize, type Logger } from '@tribune/platform';
import { renameFile, syncDirectory } from '@tribune/platform/system';
import type { SnapshotMeta } from '../core/message';
import { decodeChunks, decodeHeader, encodeSnapshot, type TakeBytes } from './snapshot-format';
import type { ByteChunks, SnapshotStore, StoredSnapshot } from './snapshot-store';
import { asDamage } from './storage-error';

const KEPT = 2;
const SUFFIX = '.snapshot';
/** Fixed width, so that names are sorted by age. */
const DIGITS = 16;
/** Bytes per sync. A sync of the log waits for at most this much. */
const SYNC_STEP_BYTES = declareSize({ name: 'raft-core.snapshotSyncBytes', default: 8 * 1024 * 1024, min: 8_192 });
/**
 * Chunks of a few KiB are written together. Each write is passed to the threads that also write the log, and that can
 * block the event loop: up to glibc 2.40 `pthread_cond_signal` waits for a thread that was woken before and has no
 * processor yet. A snapshot of 1,000,000 keys in 4,000 writes blocked it for up to 156 ms on a busy machine.
 */
const WRITE_BYTES = declareSize({ name: 'raft-core.snapshotWriteBytes', default: 1024 * 1024, min: 1_024 });

/**
 * One folder with one file per snapshot: written under a temporary name, synced, renamed, and the folder synced (S7,
 * R19).
 */
export class FileSnapshotStore implements SnapshotStore {
  private newest: StoredSnapshot | undefined;
  private saves = 0;

  constructor(
    private readonly directory: string,
    private readonly logger: Logger,
  ) {}

  async open(): Promise<StoredSnapshot | undefined> {
    await mkdir(this.directory, { recursive: true });
    const names = (await readdir(this.directory)).sort().reverse();
    for (const name of names.filter((name) => name.endsWith('.tmp')))
      await rm(join(this.directory, name), { force: true });
    for (const name of names.filter((name) => name.endsWith(SUFFIX))) {
      this.newest = await this.verified(join(this.directory, name));
      if (this.newest) break;
    }
    return this.newest;
  }

  latest(): StoredSnapshot | undefined {
    return this.newest;
  }

  async save(meta: SnapshotMeta, chunks: ByteChunks): Promise<StoredSnapshot> {
    const digits = (value: number): string => String(value).padStart(DIGITS, '0');
    const path = join(this.directory, `${digits(meta.index)}-${digits(meta.term)}${SUFFIX}`);
    const temporary = `${path}.${++this.saves}.tmp`;
    // Before and not after, so that there are never three on disk.
    await this.prune(KEPT - 1);
    try {
      const bytes = await writeSynced(temporary, meta, chunks);
      await renameFile(temporary, path);
      await syncDirectory(this.directory);
      const stored = storedSnapshot(path, meta, bytes);
      if (!this.newest || this.newest.meta.index <= meta.index) this.newest = stored;
    } catch (error) {
      await rm(temporary, { force: true });
      throw error;
    }
    await this.prune(KEPT);
    return this.newest!;
  }

  /** Verifies the whole file; a damaged snapshot is renamed. */
  private async verified(path: string): Promise<StoredSnapshot | undefined> {
    try {
      const { meta, bytes } = await readThrough(path);
      return storedSnapshot(path, meta, bytes);
    } catch (error) {
      this.logger.error('snapshot is corrupt: renamed to .damaged', { path, error: asDamage(error) });
      await renameFile(path, `${path}.damaged`);
      return undefined;
    }
  }

  private async prune(kept: number): Promise<void> {
    const names = (await readdir(this.directory)).filter((name) => name.endsWith(SUFFIX)).sort();
    for (const name of names.slice(0, -kept)) await rm(join(this.directory, name), { force: true });
  }
}

function storedSnapshot(path: string, meta: SnapshotMeta, bytes: number): StoredSnapshot {
  return { meta, bytes, chunks: () => readChunks(path) };
}

/** Reads a server's own snapshot file, for tools. The chunks count only if it resolves. */
export async function readSnapshotFile(
  path: string,
  use: (chunk: Uint8Array) => void,
): Promise<{ meta: SnapshotMeta; bytes: number }> {
  const summary = await readThrough(path);
  for await (const chunk of readChunks(path)) use(chunk);
  return summary;
}

async function* readChunks(path: string): AsyncGenerator<Uint8Array> {
  const file = await open(path, 'r');
  try {
    const take = sequentialReader(file);
    await decodeHeader(path, take);
    yield* decodeChunks(path, take);
  } finally {
    await file.close();
  }
}

async function readThrough(path: string): Promise<{ meta: SnapshotMeta; bytes: number }> {
  const file = await open(path, 'r');
  try {
    const take = sequentialReader(file);
    const meta = await decodeHeader(path, take);
    const chunks = decodeChunks(path, take);
    let next = await chunks.next();
    while (!next.done) next = await chunks.next();
    return { meta, bytes: next.value };
  } finally {
    await file.close();
  }
}

async function writeSynced(path: string, meta: SnapshotMeta, chunks: ByteChunks): Promise<number> {
  const file = await open(path, 'w');
  let bytes = 0;
  const counted = async function* (): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      bytes += chunk.byteLength;
      yield chunk;
    }
  };
  try {
    let unsynced = 0;
    for await (const pieces of together(encodeSnapshot(meta, counted()))) {
      unsynced += await writeAll(file, pieces);
      if (!SYNC_STEP_BYTES.isReachedBy(unsynced)) continue;
      await file.datasync();
      unsynced = 0;
    }
    await file.sync();
  } finally {
    await file.close();
  }
  return bytes;
}

/** In groups of {@link WRITE_BYTES} or a little more. */
async function* together(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<readonly Uint8Array[]> {
  let group: Uint8Array[] = [];
  let bytes = 0;
  for await (const piece of pieces) {
    group.push(piece);
    bytes += piece.byteLength;
    if (!WRITE_BYTES.isReachedBy(bytes)) continue;
    yield group;
    group = [];
    bytes = 0;
  }
  if (group.length > 0) yield group;
}

/** A write of several buffers may be incomplete; writing the rest reports the reason. */
async function writeAll(file: FileHandle, pieces: readonly Uint8Array[]): Promise<number> {
  const bytes = pieces.reduce((sum, piece) => sum + piece.byteLength, 0);
  const { bytesWritten } = await file.writev(pieces);
  if (bytesWritten < bytes) await file.appendFile(Buffer.concat(pieces).subarray(bytesWritten));
  return bytes;
}

/** Bytes per read. */
const BLOCK_BYTES = declareSize({ name: 'raft-core.snapshotReadBytes', default: 1024 * 1024, min: 1_024 });

/** Reads a file sequentially, one block ahead. Returned buffers are never reused. */
function sequentialReader(file: FileHandle): TakeBytes {
  let at = 0;
  const readBlock = async (): Promise<Buffer> => {
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafeSlow(BLOCK_BYTES.value), 0, BLOCK_BYTES.value, at);
    BLOCK_BYTES.observe(bytesRead);
    at += bytesRead;
    return buffer.subarray(0, bytesRead);
  };
  let left: Buffer = Buffer.alloc(0);
  let next: Promise<Buffer> | undefined;
  return async (count) => {
    const parts: Buffer[] = [];
    for (let missing = count; missing > 0;) {
      if (left.byteLength === 0) {
        left = await (next ?? readBlock());
        if (left.byteLength === 0) break;
        next = readBlock();
        // The next read reports a failure. If there is none, the rejection must still be handled.
        next.catch(() => undefined);
      }
      const part = left.subarray(0, missing);
      left = left.subarray(part.byteLength);
      missing -= part.byteLength;
      parts.push(part);
    }
    return parts.length === 1 ? parts[0]! : Buffer.concat(parts);
  };
}
