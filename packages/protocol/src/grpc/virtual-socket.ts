import { Duplex } from 'node:stream';

/** A stream with the methods that `node:http` calls on a socket. */
export class VirtualSocket extends Duplex {
  private idle: NodeJS.Timeout | undefined;

  /** Emits `timeout` when nothing was sent or received for this time. With 0, it never does, and removes the listener. */
  setTimeout(ms: number, listener?: () => void): this {
    clearTimeout(this.idle);
    this.idle = ms > 0 ? setTimeout(() => this.emit('timeout'), ms).unref() : undefined;
    if (!listener) return this;
    this.off('timeout', listener);
    if (ms > 0) this.once('timeout', listener);
    return this;
  }

  /** Restarts the timeout, because bytes were sent or received. */
  noteActivity(): void {
    this.idle?.refresh();
  }

  override push(bytes: Uint8Array | null): boolean {
    this.noteActivity();
    return super.push(bytes);
  }

  override destroy(error?: Error): this {
    this.setTimeout(0);
    return super.destroy(error);
  }

  // The gRPC channel below has its own keepalive.
  setKeepAlive(): this {
    return this;
  }

  setNoDelay(): this {
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}
