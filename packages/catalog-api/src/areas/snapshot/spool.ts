import { createHash } from 'node:crypto';
import { openScratch, type Scratch } from './scratch';

/** Buffers a snapshot, which can be too large for the heap. */
export class Spool {
  private readonly hash = createHash('sha256');
  private bytes = 0;

  private constructor(private readonly scratch: Scratch) {}

  static async create(dataDir: string | undefined): Promise<Spool> {
    return new Spool(await openScratch(dataDir));
  }

  get size(): number {
    return this.bytes;
  }

  async append(bytes: Uint8Array): Promise<void> {
    this.hash.update(bytes);
    await this.scratch.append(bytes);
    this.bytes += bytes.length;
  }

  /** SHA-256 of all bytes, in hex; nothing can be appended afterwards. */
  digest(): string {
    return this.hash.digest('hex');
  }

  read(): AsyncGenerator<Uint8Array> {
    return this.scratch.read();
  }

  close(): Promise<void> {
    return this.scratch.close();
  }
}
