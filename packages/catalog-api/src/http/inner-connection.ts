import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { declareSize, SystemTimer } from '@tribune/platform';

/** Where the answer of an {@link InnerConnection} goes. */
export interface Outlet {
  write(bytes: Buffer, done: () => void): void;
  /** The answer is complete. */
  end(done: () => void): void;
  /** The connection is closed, with or without a complete answer. */
  close(): void;
  /** More of the request can be pushed. */
  resume(): void;
}

/** A long answer is written in slices, so that a slow reader is told from one that has stopped. */
const SLICE_BYTES = declareSize({ name: 'catalog-api.sliceBytes', default: 64 << 10, min: 256 });

/**
 * A connection in memory for one request that Node's HTTP/1 parser cannot read from the client's socket as it is. The request is pushed
 * to it, and the parser checks it like any other. It has the client's address, on which limits and access rules depend.
 */
export class InnerConnection extends Duplex {
  readonly remoteAddress: string | undefined;
  readonly localAddress: string | undefined;
  readonly remotePort: number | undefined;
  private idle: SystemTimer | undefined;

  constructor(
    client: Pick<Socket, 'remoteAddress' | 'remotePort' | 'localAddress'>,
    private readonly outlet: Outlet,
  ) {
    super();
    this.remoteAddress = client.remoteAddress;
    this.localAddress = client.localAddress;
    this.remotePort = client.remotePort;
  }

  /** Works as that of a socket, for writes. */
  setTimeout(ms: number, listener?: () => void): this {
    this.idle?.cancel();
    this.idle = ms > 0 && !this.destroyed ? new SystemTimer(ms, () => this.emit('timeout')) : undefined;
    return listener ? this.once('timeout', listener) : this;
  }

  override _read(): void {
    this.outlet.resume();
  }

  override _write(bytes: Buffer, encoding: BufferEncoding, done: () => void): void {
    this.outlet.write(bytes.subarray(0, SLICE_BYTES.value), () => {
      this.idle?.restart();
      if (SLICE_BYTES.isExceededBy(bytes.length) && !this.destroyed)
        this._write(bytes.subarray(SLICE_BYTES.value), encoding, done);
      else done();
    });
  }

  override _writev(chunks: readonly { readonly chunk: Buffer }[], done: () => void): void {
    const parts = chunks.map(({ chunk }) => chunk);
    // Short parts are sent together. A long body may be shared by many answers, and is not copied.
    const joined = parts.every(({ length }) => !SLICE_BYTES.isExceededBy(length)) ? [Buffer.concat(parts)] : parts;
    const next = (at: number): void => (joined[at] ? this._write(joined[at], 'binary', () => next(at + 1)) : done());
    next(0);
  }

  override _final(done: () => void): void {
    this.outlet.end(done);
  }

  override _destroy(_error: Error | null, done: (error: null) => void): void {
    this.setTimeout(0);
    this.outlet.close();
    done(null);
  }
}

/** Returns a connection whose answer goes to a socket, which is closed afterwards. */
export function answeringTo(socket: Socket): InnerConnection {
  const inner = new InnerConnection(socket, {
    write: (bytes, done) => void socket.write(bytes, () => done()),
    end: (done) => void socket.end(() => (done(), socket.destroy())),
    close: () => socket.destroy(),
    resume: () => socket.resume(),
  });
  socket.once('close', () => inner.destroy());
  return inner;
}

/** Go accepts unescaped UTF-8 in a request target; Node's parser does not. `target` has one character for each byte. */
export const escapedTarget = (target: string): string =>
  target.replace(/[\x80-\xff]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`);
