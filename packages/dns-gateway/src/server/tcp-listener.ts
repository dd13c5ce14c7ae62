import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { BoundedMap, inheritedSockets, type Clock, type Startable } from '@tribune/platform';
import type { DnsBounds } from '../options';
import type { Answering } from './answering';
import { readTurn, type TurnQueue } from './turn-queue';
import { TcpConnection, type ConnectionBounds } from './tcp-connection';

export type TcpBounds = ConnectionBounds & Pick<DnsBounds, 'tcpConnectionsMax' | 'tcpConnectionsPerSourceMax'>;

/** Accepts connections. At the limit, the connection idle for longest is closed for a new one. */
export class TcpListener implements Startable {
  private readonly connections: BoundedMap<TcpConnection, string>;
  private readonly perSource = new Map<string, number>();
  private server: Server | undefined;

  constructor(
    private readonly host: string,
    private readonly requestedPort: number,
    private readonly bounds: TcpBounds,
    private readonly collaborators: {
      readonly handler: Answering;
      readonly clock: Clock;
      readonly turns: TurnQueue;
    },
  ) {
    this.connections = new BoundedMap({
      sizeMax: bounds.tcpConnectionsMax,
      onEvict: (_source, connection) => connection.close(),
    });
  }

  get port(): number {
    const address = this.server?.address();
    return typeof address === 'object' && address ? address.port : 0;
  }

  get connectionCount(): number {
    return this.connections.size;
  }

  async start(): Promise<void> {
    if (this.server) return;
    const server = createServer({ allowHalfOpen: true, pauseOnConnect: false }, (socket) => this.accept(socket));
    server.listen(inheritedSockets.listenTarget({ host: this.host, port: this.requestedPort }));
    await once(server, 'listening');
    server.on('error', () => undefined);
    this.server = server;
  }

  /** Accepts no further connection, and resolves when the last one has its answers. */
  async answerLast(): Promise<void> {
    await readTurn();
    const { server } = this;
    if (!server) return;
    const closed = new Promise((resolve) => server.close(resolve));
    for (const connection of this.connections.keys()) connection.finish();
    await closed;
  }

  async stop(): Promise<void> {
    const server = this.server;
    this.server = undefined;
    for (const connection of this.connections.keys()) connection.close();
    if (server) await new Promise((resolve) => server.close(resolve));
  }

  private accept(socket: Socket): void {
    const source = socket.remoteAddress ?? '';
    const fromSource = this.perSource.get(source) ?? 0;
    if (fromSource >= this.bounds.tcpConnectionsPerSourceMax) return void socket.destroy();
    this.perSource.set(source, fromSource + 1);
    const active = (): void => void this.connections.use(connection);
    const connection = new TcpConnection(socket, this.bounds, { ...this.collaborators, active });
    this.connections.set(connection, source);
    socket.on('close', () => this.forget(connection, source));
  }

  private forget(connection: TcpConnection, source: string): void {
    this.connections.delete(connection);
    const left = (this.perSource.get(source) ?? 1) - 1;
    if (left > 0) this.perSource.set(source, left);
    else this.perSource.delete(source);
  }
}
