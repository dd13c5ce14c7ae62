import type { Readable } from 'node:stream';
import type { Clock } from '@tribune/platform';

/** Consul's: a chunk of output is this long, or shorter when nothing follows for this time. */
const CHUNK_BYTES = 4_096;
const CHUNK_IDLE_MS = 500;
/** The process is not read further while so much waits for its upload. */
const WAITING_BYTES_MAX = 64 * 1_024;

/** The output of a process, both streams in order of arrival, in chunks for the KV store. */
export class JobOutput {
  private waiting = Buffer.alloc(0);
  private open: number;
  private lastMs = 0;
  private changed: () => void = () => undefined;

  constructor(
    private readonly streams: readonly Readable[],
    private readonly clock: Clock,
  ) {
    this.open = streams.length;
    for (const stream of streams) {
      stream.on('data', (chunk: Buffer) => this.add(chunk));
      stream.on('error', () => undefined);
      stream.once('close', () => {
        this.open -= 1;
        this.changed();
      });
    }
  }

  /** The next chunk; empty after `silenceMs` without output, undefined at the end. */
  async next(silenceMs: number): Promise<Buffer | undefined> {
    const startMs = this.clock.monotonicMs();
    for (;;) {
      if (this.waiting.length >= CHUNK_BYTES || (this.open === 0 && this.waiting.length > 0)) return this.take();
      if (this.open === 0) return undefined;
      const dueMs = this.waiting.length > 0 ? this.lastMs + CHUNK_IDLE_MS : startMs + silenceMs;
      const leftMs = dueMs - this.clock.monotonicMs();
      if (leftMs <= 0) return this.take();
      await this.change(leftMs);
    }
  }

  /** What comes from now on is read and dropped, so that the process does not block. */
  discard(): void {
    for (const stream of this.streams) stream.removeAllListeners('data').resume();
  }

  private add(chunk: Buffer): void {
    this.waiting = Buffer.concat([this.waiting, chunk]);
    this.lastMs = this.clock.monotonicMs();
    if (this.waiting.length > WAITING_BYTES_MAX) for (const stream of this.streams) stream.pause();
    this.changed();
  }

  private take(): Buffer {
    const chunk = this.waiting.subarray(0, CHUNK_BYTES);
    this.waiting = this.waiting.subarray(CHUNK_BYTES);
    if (this.waiting.length <= WAITING_BYTES_MAX) for (const stream of this.streams) stream.resume();
    return chunk;
  }

  private change(withinMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.clock.setTimer(withinMs, resolve);
      this.changed = () => {
        timer.cancel();
        resolve();
      };
    });
  }
}
