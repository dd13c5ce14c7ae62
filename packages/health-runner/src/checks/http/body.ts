import type { Transform } from 'node:stream';
import { TailBuffer } from '../../core/output';
import type { Attempt } from '../connection/attempt';
import type { Head } from './send-hop';

/** No more of a body is read, and no more is decompressed. */
export const BODY_BYTES_MAX = 4 << 20;
/** A piece counts as at least so many bytes, because each one costs time. */
const PIECE_BYTES_MIN = 256;

const BROKEN = 'the body broke off';
const LATE = 'the body did not end within the timeout';
const LONG = 'the body is too long';
const DAMAGED = 'the body is not valid gzip';

export interface BodyLimits {
  /** How much of the body's start, and how much of its end, is kept. */
  readonly startBytes: number;
  readonly endBytes: number;
}

/** The start and the end of a response's body, after decompression. */
export class Body {
  readonly end: TailBuffer;
  /** Why the body is incomplete, if it is. */
  flaw: string | undefined;
  private readonly first: Buffer[] = [];
  private readonly bytesMax: number;
  private gunzip: Transform | undefined;
  private isRead = false;

  constructor(private readonly limits: BodyLimits) {
    this.end = new TailBuffer(limits.endBytes);
    this.bytesMax = Math.max(BODY_BYTES_MAX, limits.endBytes);
  }

  get start(): Buffer {
    return Buffer.concat(this.first);
  }

  /** Resolves in any case, at the latest when the attempt's time is over. */
  async read(attempt: Attempt, head: Head): Promise<void> {
    this.flaw = await attempt.step<string | undefined>((finish) => this.follow(head, finish)).catch(() => LATE);
    this.isRead = true;
    this.gunzip?.destroy();
    if (this.flaw) head.body.destroy();
  }

  private follow({ body, headers }: Head, finish: (flaw: string | undefined) => void): void {
    const isPacked = headers['content-encoding']?.toLowerCase() === 'gzip';
    let received = 0;
    let ending: string | undefined = BROKEN;
    const conclude = (): void => (this.gunzip ? void this.gunzip.end() : finish(ending));
    body.on('data', (chunk: Buffer) => {
      if (this.isRead) return;
      if (isPacked) (this.gunzip ??= this.unpacking(finish, () => ending)).write(chunk);
      else this.take(chunk);
      received += Math.max(chunk.length, PIECE_BYTES_MIN);
      if (received > this.bytesMax) finish(LONG);
    });
    body.on('end', () => {
      if (!body.rstCode) ending = undefined;
      conclude();
    });
    body.on('error', conclude).on('close', conclude);
  }

  private unpacking(finish: (flaw: string | undefined) => void, ending: () => string | undefined): Transform {
    const { createGunzip } = require('node:zlib') as typeof import('node:zlib');
    return createGunzip()
      .on('data', (chunk: Buffer) => this.take(chunk) || finish(LONG))
      .on('end', () => finish(ending()))
      .on('error', () => finish(DAMAGED));
  }

  /** Returns whether all of the chunk had room. */
  private take(chunk: Buffer): boolean {
    const room = this.bytesMax - this.end.length;
    if (this.end.length < this.limits.startBytes) this.first.push(chunk);
    this.end.write(chunk.length > room ? chunk.subarray(0, room) : chunk);
    return chunk.length <= room;
  }
}
