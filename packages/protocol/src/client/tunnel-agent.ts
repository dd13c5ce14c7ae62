import { Agent } from 'node:http';
import type { Duplex } from 'node:stream';
import { ShortRequests } from './short-requests';
import type { Tunnel } from './tunnel-client';

type Connected = (error: Error | null, connection: Duplex) => void;

/** An unused connection is closed after this time. Milliseconds. */
const IDLE_MS = 15_000;

/** For `node:http`: requests to the HTTP API of a server. Connections are used again, as with a server that is reached directly. */
export class TunnelAgent extends Agent {
  readonly short: ShortRequests;

  constructor(
    private readonly tunnel: Tunnel,
    idleMs = IDLE_MS,
  ) {
    super({ keepAlive: true, timeout: idleMs });
    this.short = new ShortRequests(tunnel, idleMs);
  }

  override destroy(): void {
    super.destroy();
    this.short.close();
  }

  /** Requests in progress can complete; `keepSocketAlive` closes their connections afterwards. */
  closeOutdated(): void {
    const idle = Object.values(this.freeSockets).flatMap((sockets) => sockets ?? []);
    for (const socket of idle) if (this.tunnel.isOutdated?.(socket)) socket.destroy();
  }

  override keepSocketAlive(socket: Duplex): boolean {
    return !this.tunnel.isOutdated?.(socket) && Boolean(super.keepSocketAlive(socket));
  }

  override createConnection(_options: object, connected?: Connected): undefined {
    this.tunnel.open().then(
      // Node would wait for ever for an answer on a connection that is closed already.
      (connection) =>
        connection.destroyed
          ? connected!(new Error('socket hang up'), undefined as never)
          : connected!(null, connection),
      // Without a connection, as Node's own agent.
      (error: Error) => connected!(error, undefined as never),
    );
  }
}
