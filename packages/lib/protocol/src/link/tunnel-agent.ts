import { Agent } from 'node:http';
import type { Duplex } from 'node:stream';
import { systemClock, type Timer } from '@tribune/platform';
import { Delivery } from './delivery';
import type { ForwardedRequest, ResponseListener } from './http-request';
import type { Tunnel } from './tunnel-client';
import { TunnelConnection, type LentStream } from './tunnel-connection';

type Connected = (error: Error | null, connection: Duplex) => void;

const IDLE_MS = 15_000;
/** Further idle connections are closed, as by Node's agent. */
const IDLE_MAX = 256;

/** Sends requests to the HTTP API of servers. It keeps a pool of tunnels, and lends them to `node:http` for one request at a time. */
export class TunnelAgent extends Agent {
  private readonly connections = new Set<TunnelConnection>();
  /** The one that was used last is at the end. */
  private readonly idle: TunnelConnection[] = [];
  /** This many connections at the start of `idle` were not needed since the last sweep. */
  private unused = 0;
  private sweeper: Timer | undefined;
  private readonly waiting = new Set<Delivery>();

  /** @param idleMs an unused connection is closed after one to two times this duration */
  constructor(
    private readonly tunnel: Tunnel,
    private readonly idleMs = IDLE_MS,
  ) {
    super({ keepAlive: true });
    tunnel.link?.onAbandon((address) => this.waiting.forEach((delivery) => delivery.leave(address)));
  }

  /** Returns a function that cancels the request. */
  send(request: ForwardedRequest, listener: ResponseListener): () => void {
    const delivery = new Delivery({ tunnel: this.tunnel, agent: this, waiting: this.waiting }, request, listener);
    delivery.start();
    return () => delivery.cancel();
  }

  override createConnection(_options: object, connected?: Connected): undefined {
    if (this.tunnel.link) this.tunnel.link.ways.tunnel.count++;
    this.take(
      (connection) => connected!(null, connection.lend()),
      (error) => connected!(error, undefined as never),
    );
  }

  /** Node calls this after a complete exchange, and then destroys the stream, which returns its connection to this pool. */
  override keepSocketAlive(stream: Duplex): boolean {
    (stream as LentStream).isReusable = true;
    return false;
  }

  /** Requests in progress fail. */
  override destroy(): void {
    super.destroy();
    for (const { socket } of this.connections) socket.destroy();
  }

  private take(use: (connection: TunnelConnection) => void, fail: (error: Error) => void): void {
    for (let connection = this.idle.pop(); connection; connection = this.idle.pop()) {
      this.unused = Math.min(this.unused, this.idle.length);
      if (!connection.socket.destroyed && !this.tunnel.isOutdated?.(connection.socket)) return use(connection);
      connection.socket.destroy();
    }
    this.tunnel
      .open()
      .then((socket) => (socket.destroyed ? fail(new Error('socket hang up')) : use(this.adopt(socket))), fail);
  }

  private adopt(socket: Duplex): TunnelConnection {
    const connection = new TunnelConnection(socket, () => this.keep(connection));
    this.connections.add(connection);
    socket.once('close', () => this.connections.delete(connection));
    return connection;
  }

  private keep(connection: TunnelConnection): void {
    if (this.idle.length >= IDLE_MAX) return void connection.socket.destroy();
    this.idle.push(connection);
    if (!this.sweeper) this.sweep();
  }

  private sweep(): void {
    for (const { socket } of this.idle.splice(0, this.unused)) socket.destroy();
    this.unused = this.idle.length;
    this.sweeper = this.unused > 0 ? systemClock.setTimer(this.idleMs, () => this.sweep()) : undefined;
  }
}
