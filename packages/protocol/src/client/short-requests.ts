import type { Duplex } from 'node:stream';
import { systemClock, type Timer } from '@tribune/platform';
import { ShortConnection, type ResponseListener } from './short-connection';
import type { Tunnel } from './tunnel-client';

/** Further idle connections are closed, as by Node's agent. */
const IDLE_MAX = 256;

/** A connection pool for short requests. For these, the client of `node:http` would cost as much CPU time as all the rest. */
export class ShortRequests {
  private readonly connections = new Set<ShortConnection>();
  /** The one that was used last is at the end. */
  private readonly idle: ShortConnection[] = [];
  /** This many connections at the start of `idle` were not needed since the last sweep. */
  private unused = 0;
  private sweeper: Timer | undefined;

  /** @param idleMs an unused connection is closed after one to two times this duration */
  constructor(
    private readonly tunnel: Tunnel,
    private readonly idleMs: number,
  ) {}

  /**
   * Returns a function that cancels the request.
   *
   * @param bytes the result of `encodeShortRequest`
   * @param listener must not be shared with another request
   */
  send(bytes: Buffer, listener: ResponseListener): () => void {
    const connection = this.takeIdle();
    if (!connection) return this.connectAndSend(bytes, listener);
    connection.send(bytes, listener);
    return () => connection.cancel(listener);
  }

  /** Moves the reads that wait at an earlier server to the current one. */
  repeatOutdated(): void {
    for (const { socket, isRepeatable } of this.connections)
      if (isRepeatable && this.tunnel.isOutdated?.(socket)) socket.destroy();
  }

  /** Requests in progress fail. */
  close(): void {
    for (const { socket } of this.connections) socket.destroy();
  }

  private connectAndSend(bytes: Buffer, listener: ResponseListener): () => void {
    let connection: ShortConnection | undefined;
    let isCancelled = false;
    const connected = (socket: Duplex): void => {
      if (isCancelled) socket.destroy();
      else if (socket.destroyed) listener.failed(new Error('socket hang up'), false);
      else (connection = this.adopt(socket)).send(bytes, listener);
    };
    this.tunnel.open().then(connected, (error: Error) => isCancelled || listener.failed(error, false));
    return () => {
      isCancelled = true;
      connection?.cancel(listener);
    };
  }

  private adopt(socket: Duplex): ShortConnection {
    const connection = new ShortConnection(socket, () => this.keep(connection));
    this.connections.add(connection);
    socket.once('close', () => this.connections.delete(connection));
    return connection;
  }

  private takeIdle(): ShortConnection | undefined {
    for (let connection = this.idle.pop(); connection; connection = this.idle.pop()) {
      this.unused = Math.min(this.unused, this.idle.length);
      if (!connection.socket.destroyed && !this.tunnel.isOutdated?.(connection.socket)) return connection;
      connection.socket.destroy();
    }
    return undefined;
  }

  private keep(connection: ShortConnection): void {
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
