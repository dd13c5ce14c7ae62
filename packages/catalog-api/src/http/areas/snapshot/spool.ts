import { noteBuffer } from '@tribune/platform';
import { openScratch, type Scratch } from './scratch';

/** Each write is a job for another thread, which costs more than copying this much. */
const WRITE_BYTES = 512 * 1024;

/** Buffers a snapshot, which can be too large for the heap. */
export class Spool {
  private readonly unwritten = Buffer.allocUnsafeSlow(WRITE_BYTES);
  private unwrittenBytes = 0;
  private bytes = 0;

  private constructor(private readonly scratch: Scratch) {}

  static async create(dataDir: string | undefined): Promise<Spool> {
    return new Spool(await openScratch(dataDir));
  }

  get size(): number {
    return this.bytes;
  }

  async append(bytes: Uint8Array): Promise<void> {
    for (let at = 0; at < bytes.length;) {
      const part = bytes.subarray(at, at + WRITE_BYTES - this.unwrittenBytes);
      this.unwritten.set(part, this.unwrittenBytes);
      this.unwrittenBytes += part.length;
      at += part.length;
      if (this.unwrittenBytes === WRITE_BYTES) await this.flush();
    }
    this.bytes += bytes.length;
  }

  /** Must be called after the last `append`. */
  async flush(): Promise<void> {
    noteBuffer(this.unwrittenBytes);
    if (this.unwrittenBytes > 0) await this.scratch.append(this.unwritten.subarray(0, this.unwrittenBytes));
    this.unwrittenBytes = 0;
  }

  async *read(): AsyncGenerator<Uint8Array> {
    for await (const piece of this.scratch.read()) {
      noteBuffer(piece.length);
      yield piece;
    }
  }

  close(): Promise<void> {
    return this.scratch.close();
  }
}
