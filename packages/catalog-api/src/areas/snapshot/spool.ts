import { createHash, randomUUID } from 'node:crypto';
import { open, unlink, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { scratchDirectory } from '@tribune/platform';

/** Bytes per read. */
const READ_BYTES = 64 * 1024;

/**
 * Buffers a snapshot that is too large for memory in a temporary file. The file is unlinked at once, so it disappears when it
 * is closed or the process ends.
 */
export class Spool {
  private readonly hash = createHash('sha256');
  private bytes = 0;

  private constructor(private readonly file: FileHandle) {}

  static async create(dataDir: string | undefined): Promise<Spool> {
    const path = join(scratchDirectory(dataDir), `tribune-${randomUUID()}`);
    const file = await open(path, 'wx+', 0o600);
    await unlink(path);
    return new Spool(file);
  }

  get size(): number {
    return this.bytes;
  }

  async append(bytes: Uint8Array): Promise<void> {
    this.hash.update(bytes);
    for (let done = 0; done < bytes.length;) {
      const { bytesWritten } = await this.file.write(bytes, done, bytes.length - done, this.bytes + done);
      done += bytesWritten;
    }
    this.bytes += bytes.length;
  }

  /** SHA-256 of all bytes, in hex; nothing can be appended afterwards. */
  digest(): string {
    return this.hash.digest('hex');
  }

  async *read(): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < this.bytes;) {
      const { buffer, bytesRead } = await this.file.read(Buffer.allocUnsafe(READ_BYTES), 0, READ_BYTES, at);
      if (bytesRead === 0) throw new Error('temporary file is truncated');
      at += bytesRead;
      yield buffer.subarray(0, bytesRead);
    }
  }

  close(): Promise<void> {
    return this.file.close();
  }
}
