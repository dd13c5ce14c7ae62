import { Duplex } from 'node:stream';
import { systemClock, type Timer } from '@tribune/platform';

/** A stream with the methods that `node:http` calls on a socket. */
export class VirtualSocket extends Duplex {
  private idle: Timer | undefined;
  private idleMs = 0;

  /** Emits `timeout` when nothing was sent or received for this time. With 0, it never does, and removes the listener. */
  setTimeout(ms: number, listener?: () => void): this {
    this.idleMs = ms;
    this.noteActivity();
    if (!listener) return this;
    this.off('timeout', listener);
    if (ms > 0) this.once('timeout', listener);
    return this;
  }

  /** Restarts the timeout, because bytes were sent or received. */
  noteActivity(): void {
    this.idle?.cancel();
    this.idle = this.idleMs > 0 ? systemClock.setTimer(this.idleMs, () => this.emit('timeout')) : undefined;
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
