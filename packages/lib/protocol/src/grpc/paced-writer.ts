import type { Writable } from 'node:stream';
import { ApiError } from '../api/api-error';
import { servedStreamOf } from './direct-stream';
import { awaitReader, type Count } from './slow-readers';

/** Writes the messages of a server's stream one at a time. The call itself would take 16 of them, whatever their size. */
export class PacedWriter {
  private last: { readonly message: object; readonly bytes: number } | undefined;
  private wake: (() => void) | undefined;
  private forget: (() => void) | undefined;

  /** @param countSource counts what waits at the source of the messages */
  constructor(
    private readonly call: Writable,
    private readonly countSource?: (count: Count) => void,
  ) {
    for (const event of ['cancelled', 'close']) call.on(event, () => this.goOn());
  }

  /** Returns whether the connection has taken the message. Otherwise the caller must await {@link taken}. */
  write(message: object, bytes = 0): boolean {
    this.call.write(message, this.written);
    if (this.call.writableLength === 0) return true;
    this.last = { message, bytes };
    return false;
  }

  /** Resolves when the connection has taken all messages or the call has ended, and rejects if the client has stalled. */
  taken(): Promise<void> {
    if (this.call.writableLength === 0 || this.call.destroyed) return Promise.resolve();
    return new Promise((resolve, reject) => {
      this.wake = resolve;
      // The messages of a stalled client stay in memory, and so keep counting, until it reads them or disconnects.
      this.forget = awaitReader({
        stream: servedStreamOf(this.call),
        countUnread: (count) => this.countUnread(count),
        stalled: () => reject(new ApiError({ code: 'RESOURCE_EXHAUSTED' }, 'the client reads too slowly')),
      });
    });
  }

  private countUnread(count: Count): void {
    const { message, bytes = 0 } = this.last ?? {};
    count(bytes, message);
    count(Math.max(0, (servedStreamOf(this.call)?.writableLength ?? 0) - bytes));
    this.countSource?.(count);
  }

  private readonly written = (): void => {
    if (this.call.writableLength === 0) this.goOn();
  };

  private goOn(): void {
    this.forget?.();
    this.wake?.();
    this.last = this.wake = this.forget = undefined;
  }
}
