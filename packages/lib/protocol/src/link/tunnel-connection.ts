import type { Duplex } from 'node:stream';
import { VirtualSocket } from '../grpc/virtual-socket';

/** `node:http` uses this instead of the connection, and destroys it after one response. */
export type LentStream = VirtualSocket & { isReusable?: boolean };

/** A connection that carries one request at a time. */
export class TunnelConnection {
  private lent: Duplex | undefined;

  constructor(
    readonly socket: Duplex,
    /** Is called when a response is complete and the next request can be sent. */
    private readonly onIdle: () => void,
  ) {
    socket.on('data', (bytes: Buffer) => (this.lent ? this.lent.push(bytes) || socket.pause() : socket.destroy()));
    socket.on('end', () => socket.destroy());
    // The event `close` follows each error.
    socket.on('error', () => undefined).on('close', () => this.lent?.push(null));
  }

  /** Gives the connection to `node:http` for one request. */
  lend(): LentStream {
    const { socket } = this;
    const stream: LentStream = new VirtualSocket({
      read: () => this.lent === stream && socket.resume(),
      writev: (parts, done) => {
        stream.noteActivity();
        socket.write(Buffer.concat(parts.map(({ chunk }) => chunk as Buffer)), done);
      },
      destroy: (error, done) => {
        if (stream.isReusable && !socket.destroyed) this.finish();
        else socket.destroy();
        done(error);
      },
    });
    stream.once('finish', () => stream.destroy());
    return (this.lent = stream);
  }

  private finish(): void {
    this.socket.resume();
    this.lent = undefined;
    this.onIdle();
  }
}
