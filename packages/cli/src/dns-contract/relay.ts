import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { splice } from '@tribune/platform';

export const LOOPBACK = '127.0.0.1';
const CONNECTIONS_MAX = 256;

/** Stands between a gateway and the catalog, so that a check can cut or silence the connection. It begins cut. */
export class Relay {
  private readonly server = createServer({ noDelay: true }, (socket) => this.accept(socket));
  private readonly sockets = new Set<Socket>();
  private target: number | undefined;
  private isSilent = false;

  /** Returns the port on which it listens. */
  async start(): Promise<number> {
    this.server.maxConnections = CONNECTIONS_MAX;
    await once(this.server.listen(0, LOOPBACK), 'listening');
    return (this.server.address() as AddressInfo).port;
  }

  forwardTo(port: number): void {
    this.target = port;
  }

  cut(): void {
    this.target = undefined;
    for (const socket of this.sockets) socket.destroy();
  }

  /** Holds back all data while `work` runs. Connections stay open, as they do when the catalog's machine fails. */
  async whileSilent<T>(work: () => Promise<T>): Promise<T> {
    this.isSilent = true;
    for (const socket of this.sockets) socket.cork();
    try {
      return await work();
    } finally {
      this.isSilent = false;
      for (const socket of this.sockets) socket.uncork();
    }
  }

  stop(): void {
    this.cut();
    this.server.close();
  }

  private accept(socket: Socket): void {
    if (this.target === undefined) return void socket.destroy();
    const upstream = connect({ host: LOOPBACK, port: this.target, noDelay: true });
    for (const end of [socket, upstream]) {
      this.sockets.add(end.once('close', () => this.sockets.delete(end)));
      if (this.isSilent) end.cork();
    }
    splice(socket, upstream);
  }
}
