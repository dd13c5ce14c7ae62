import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { ClientConnections, type OtherConnections } from '@tribune/platform';
import type { InnerConnection } from './inner-connection';

const SENTENCE = 'Your IP is issuing too many concurrent connections, please rate limit your calls\n';
const REFUSAL =
  `HTTP/1.1 429 Too Many Requests\r\nContent-Type: text/plain; charset=utf-8\r\nRetry-After: 1\r\n` +
  `Content-Length: ${SENTENCE.length}\r\nConnection: close\r\n\r\n${SENTENCE}`;

/** A client may have this many streams of HTTP/2 for each connection that it may have. */
const STREAMS_PER_CONNECTION = 25;

/** `@tribune/client` requests this path on a second connection while it watches. */
const HEARTBEAT_PATH = '/v1/heartbeat';

/** Refuses connections of a client above its limit (`http_max_conns_per_client`). */
export class ConnectionCap {
  private readonly connections: ClientConnections;
  private readonly streams: ClientConnections;

  constructor(
    perClientMax: () => number,
    private readonly onRefused: () => void,
    others?: OtherConnections,
  ) {
    this.connections = new ClientConnections(perClientMax, others);
    this.streams = new ClientConnections(() => perClientMax() * STREAMS_PER_CONNECTION);
  }

  /** False if the connection is refused: it is closed, after a 429 unless it is for HTTP/2. */
  admit(socket: Socket, isHttp2 = false): boolean {
    return this.connections.admit(socket) || this.refuse(socket, isHttp2 ? '' : REFUSAL);
  }

  /** False if the stream is refused: it gets a 429. */
  admitStream(stream: InnerConnection): boolean {
    return this.streams.admit(stream) || this.refuse(stream, REFUSAL);
  }

  /**
   * Tells a heartbeat how many connections its machine uses, and how many are left below half of the limit. Above that half, it closes
   * the connection instead, so that heartbeats and moved watches do not take the connections that other requests need.
   */
  ration({ url, socket }: IncomingMessage, response: ServerResponse): void {
    if (url !== HEARTBEAT_PATH) return;
    const { used, max } = this.connections.usageOf(socket);
    const spare = max === Infinity ? max : Math.floor(max / 2) - used;
    if (spare < 0) response.shouldKeepAlive = false;
    else response.setHeader('X-Tribune-Room', `used=${used}, spare=${spare}`);
  }

  private refuse(connection: Duplex, answer: string): false {
    this.onRefused();
    connection.on('error', () => undefined);
    connection.end(answer, () => connection.destroy());
    return false;
  }
}
