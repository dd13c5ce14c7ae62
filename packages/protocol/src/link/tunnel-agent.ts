import { Agent } from 'node:http';
import type { Duplex } from 'node:stream';
import { systemClock, type Timer } from '@tribune/platform';
import type { Tunnel } from './tunnel-client';
import { TunnelConnection, type LentStream, type ResponseListener } from './tunnel-connection';

type Connected = (error: Error | null, connection: Duplex) => void;

const IDLE_MS = 15_000;
/** Further idle connections are closed, as by Node's agent. */
const IDLE_MAX = 256;

/** The pool of connections to the HTTP API of servers. It lends them to `node:http` for one request at a time. */
export class TunnelAgent extends Agent {
  private readonly connections = new Set<TunnelConnection>();
  /** The one that was used last is at the end. */
  private readonly idle: TunnelConnection[] = [];
  /** This many connections at the start of `idle` were not needed since the last sweep. */
  private unused = 0;
  private sweeper: Timer | undefined;

  /** @param idleMs an unused connection is closed after one to two times this duration */
  constructor(
    private readonly tunnel: Tunnel,
    private readonly idleMs = IDLE_MS,
  ) {
    super({ keepAlive: true });
  }

  /**
   * Sends a short request, for which `node:http` would cost as much CPU time as all the rest. Returns a function that cancels it.
   *
   * @param bytes the result of `encodeShortRequest`
   * @param listener must not be shared with another request
   */
  send(bytes: Buffer, listener: ResponseListener): () => void {
    let connection: TunnelConnection | undefined;
    let isCancelled = false;
    this.take(
      (taken) => (isCancelled ? this.keep(taken) : (connection = taken).send(bytes, listener)),
      (error) => isCancelled || listener.failed(error, false),
    );
    return () => {
      isCancelled = true;
      connection?.cancel(listener);
    };
  }

  override createConnection(_options: object, connected?: Connected): undefined {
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

  /** Moves the reads that wait at an earlier server to the current one. */
  repeatOutdated(): void {
    for (const { socket, isRepeatable } of this.connections)
      if (isRepeatable && this.tunnel.isOutdated?.(socket)) socket.destroy();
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
