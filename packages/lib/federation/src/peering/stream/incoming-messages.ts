import type { PeerCall, PeerMessage } from '@tribune/protocol';

/** The messages of a stream, one by one: the other side can send no faster than they are read. */
export class IncomingMessages {
  private end: { readonly error?: Error } | undefined;
  private wake = (): void => undefined;

  constructor(private readonly call: PeerCall) {
    call.on('readable', () => this.wake());
    call.on('end', () => this.close());
    call.on('close', () => this.close());
    call.on('cancelled', () => this.close(new Error('the peer has cut the stream')));
    call.on('error', (error: Error) => this.close(error));
  }

  /** Undefined after the last one. Rejects if the stream has failed. */
  async next(): Promise<PeerMessage | undefined> {
    for (;;) {
      // What arrived before an error still counts, such as the news that the peering is over.
      const message = this.call.read() as PeerMessage | null;
      if (message) return message;
      if (this.end?.error) throw this.end.error;
      if (this.end) return undefined;
      await new Promise<void>((resolve) => (this.wake = resolve));
    }
  }

  /** Wakes who waits for a message. */
  close(error?: Error): void {
    this.end ??= error ? { error } : {};
    this.wake();
  }
}
