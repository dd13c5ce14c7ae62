import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { splice } from '@tribune/platform';

export const LOOPBACK = '127.0.0.1';
const CONNECTIONS_MAX = 256;

/** Stands between a gateway and the catalog, so that a check can cut the connection. It begins cut. */
export class Relay {
  private readonly server = createServer({ noDelay: true }, (socket) => this.accept(socket));
  private readonly sockets = new Set<Socket>();
  private target: number | undefined;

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

  stop(): void {
    this.cut();
    this.server.close();
  }

  private accept(socket: Socket): void {
    if (this.target === undefined) return void socket.destroy();
    this.sockets.add(socket.once('close', () => this.sockets.delete(socket)));
    splice(socket, connect({ host: LOOPBACK, port: this.target, noDelay: true }));
  }
}
