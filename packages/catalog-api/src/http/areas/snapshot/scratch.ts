import { randomUUID } from 'node:crypto';
import { open, unlink, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { declareSize, ownMemoryLimits, scratchDirectory } from '@tribune/platform';
import { serverError } from '@tribune/platform/http-error';

/** Temporary storage that is written once and then read. */
export interface Scratch {
  append(bytes: Uint8Array): Promise<void>;
  read(): AsyncGenerator<Uint8Array>;
  close(): Promise<void>;
}

const READ_BYTES = declareSize({ name: 'catalog-api.scratchReadBytes', default: 512 * 1024, min: 500 });
/** All snapshots in memory together may take this share of the memory limit. */
const MEMORY_SHARE = 0.25;
const UNWRITABLE = new Set(['EROFS', 'EACCES', 'ENOENT']);

/** Opens a file that is unlinked at once, so that it disappears with the process. A read-only file system leaves only memory. */
export async function openScratch(dataDir: string | undefined): Promise<Scratch> {
  const path = join(scratchDirectory(dataDir), `tribune-${randomUUID()}`);
  const file = await open(path, 'wx+', 0o600).catch((error: NodeJS.ErrnoException) => {
    if (!UNWRITABLE.has(error.code ?? '')) throw error;
  });
  if (!file) return new MemoryScratch();
  await unlink(path);
  return new FileScratch(file);
}

class FileScratch implements Scratch {
  private bytes = 0;

  constructor(private readonly file: FileHandle) {}

  async append(bytes: Uint8Array): Promise<void> {
    for (let done = 0; done < bytes.length;) {
      const { bytesWritten } = await this.file.write(bytes, done, bytes.length - done, this.bytes + done);
      done += bytesWritten;
    }
    this.bytes += bytes.length;
  }

  async *read(): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < this.bytes;) {
      const { buffer, bytesRead } = await this.file.read(Buffer.allocUnsafe(READ_BYTES.value), 0, READ_BYTES.value, at);
      READ_BYTES.observe(bytesRead);
      if (bytesRead === 0) throw new Error('temporary file is truncated');
      at += bytesRead;
      yield buffer.subarray(0, bytesRead);
    }
  }

  close(): Promise<void> {
    return this.file.close();
  }
}

class MemoryScratch implements Scratch {
  private static usedBytes = 0;
  private readonly bytesMax = MEMORY_SHARE * ownMemoryLimits().totalBytes;
  private readonly parts: Uint8Array[] = [];

  async append(bytes: Uint8Array): Promise<void> {
    if (MemoryScratch.usedBytes + bytes.length > this.bytesMax)
      throw serverError(
        'the snapshot does not fit into memory: raise the limit of catalog-api, or give it a writable TMPDIR',
      );
    MemoryScratch.usedBytes += bytes.length;
    // The caller may use its buffer again.
    this.parts.push(Buffer.from(bytes));
  }

  async *read(): AsyncGenerator<Uint8Array> {
    yield* this.parts.slice();
  }

  async close(): Promise<void> {
    for (const { length } of this.parts.splice(0)) MemoryScratch.usedBytes -= length;
  }
}
