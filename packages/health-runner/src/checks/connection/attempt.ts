import type { Duplex } from 'node:stream';
import { systemClock, type Timer } from '@tribune/platform';

/** A target gets this long to close its side of a connection, and may send this much meanwhile. */
const LINGER_MS = 1_000;
const LINGER_BYTES_MAX = 64 << 10;

const ignore = (): void => undefined;

/** One run of a probe: its timeout, and the connections that it has opened. None of them outlasts it by more than a second. */
export class Attempt {
  isOverdue = false;
  private failure: Error | undefined;
  private interrupt: (failure: Error) => void = ignore;
  private controller: AbortController | undefined;
  private readonly connections = new Map<Duplex, (socket: Duplex) => void>();
  private readonly timer: Timer;
  private readonly abandon = (): void => this.cut('check stopped');

  constructor(
    private readonly stop: AbortSignal,
    timeoutMs: number,
  ) {
    this.timer = systemClock.setTimer(timeoutMs, () => {
      this.isOverdue = true;
      this.cut('context deadline exceeded');
    });
    if (stop.aborted) this.abandon();
    else stop.addEventListener('abort', this.abandon);
  }

  /** It is created on demand, because a signal costs more than the rest of this class. */
  get signal(): AbortSignal {
    if (this.failure) return AbortSignal.abort(this.failure);
    return (this.controller ??= new AbortController()).signal;
  }

  /** Waits for the next step of the run. It fails when the time is over or the check is stopped, whatever the target does. */
  step<T>(begin: (resolve: (value: T) => void, reject: (failure: unknown) => void) => void): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.failure) return reject(this.failure);
      this.interrupt = reject;
      begin(resolve, reject);
    });
  }

  /** @param close begins the orderly end of the connection. A later call replaces it. */
  hold<S extends Duplex>(socket: S, close: (socket: Duplex) => void = halfClose): S {
    if (!this.connections.has(socket)) socket.on('error', ignore);
    if (this.failure) return socket.destroy();
    this.connections.set(socket, close);
    return socket;
  }

  /** Closes the connections in the background. */
  hangUp(): void {
    for (const [socket, close] of this.connections) {
      close(socket);
      if (socket.destroyed) continue;
      const limit = systemClock.setTimer(LINGER_MS, () => socket.destroy());
      socket.on('close', () => limit.cancel());
    }
    this.connections.clear();
  }

  end(): void {
    this.timer.cancel();
    this.stop.removeEventListener('abort', this.abandon);
    this.failure ??= ENDED;
    this.hangUp();
  }

  private cut(reason: string): void {
    this.failure ??= new Error(reason);
    this.interrupt(this.failure);
    this.controller?.abort(this.failure);
    for (const socket of this.connections.keys()) socket.destroy();
  }
}

const ENDED = new Error('the run has ended');

/** To close a socket with unread data, or before a handshake is sent, would reset the connection, and make the target log an error. */
function halfClose(socket: Duplex): void {
  if (socket.destroyed || socket.writableEnded) return;
  let bytes = 0;
  socket.end().on('data', ({ length }: Buffer) => (bytes += length) > LINGER_BYTES_MAX && socket.destroy());
  socket.resume();
}
