import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';

/** A TCP relay to an agent, which behaves like the address of a pod that is replaced. */
export class VanishingRelay {
  /** What a new connection meets. */
  state: 'relaying' | 'silent' | 'resetting' = 'relaying';
  /** It counts the connections that have met each state. */
  readonly met = { relaying: 0, silent: 0, resetting: 0 };
  private readonly sockets = new Set<Socket>();
  private readonly server = createServer((socket) => this.accept(socket));

  private constructor(private readonly port: number) {}

  /** `address` ends with a port on 127.0.0.1. */
  static async to(address: string): Promise<VanishingRelay> {
    const relay = new VanishingRelay(Number(address.split(':').at(-1)));
    await once(relay.server.listen(0, '127.0.0.1'), 'listening');
    return relay;
  }

  get address(): string {
    return `127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  /** Counts the open connections of clients. */
  get connections(): number {
    return [...this.sockets].filter(({ remotePort }) => remotePort !== this.port).length;
  }

  /** The open connections stay open, but carry nothing any more. */
  silenceConnections(): void {
    for (const socket of this.sockets) socket.unpipe();
  }

  closeConnections(): void {
    for (const socket of this.sockets) socket.destroy();
  }

  stop(): void {
    this.server.close();
    this.closeConnections();
  }

  private accept(socket: Socket): void {
    this.met[this.state]++;
    this.track(socket);
    if (this.state === 'resetting') socket.resetAndDestroy();
    if (this.state === 'relaying') socket.pipe(this.track(connect(this.port, '127.0.0.1'))).pipe(socket);
  }

  private track(socket: Socket): Socket {
    this.sockets.add(socket);
    return socket.on('error', () => undefined).on('close', () => this.sockets.delete(socket));
  }
}
