import {
  createServer,
  type Http2Server,
  type IncomingHttpHeaders,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from 'node:http2';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { withinTimerRange } from '@tribune/platform';
import type { ConnectionCap } from './connection-cap';
import { Http2Exchange, requestHead } from './http2-exchange';

/** The streams of one connection, as in Go. A client that needs more opens another connection. */
const STREAMS_MAX = 250;
/** How much of the requests' bodies a client may send ahead, on one stream and on all together. */
const STREAM_WINDOW_BYTES = 256 << 10;
const SESSION_WINDOW_BYTES = 1 << 20;
/** Each stream has at most one slice of its answer in the session, so this is not reached by a client that behaves. */
const SESSION_MEGABYTES_MAX = 64;
const HEADERS_MAX = 1_000;

export interface Http2Options {
  readonly headerBytesMax: number;
  /** A connection without streams is closed after this time. 0 means never. */
  readonly idleMs: number;
  readonly cap: Pick<ConnectionCap, 'admitStream'>;
  /** Serves a connection of HTTP/1.1. */
  readonly serve: (connection: Duplex) => void;
}

/** The connections of the HTTPS port whose clients have chosen HTTP/2. */
export class Http2Sessions {
  private readonly server: Http2Server;
  private readonly sessions = new Set<ServerHttp2Session>();

  constructor(private readonly options: Http2Options) {
    this.server = createServer({
      settings: {
        maxConcurrentStreams: STREAMS_MAX,
        maxHeaderListSize: options.headerBytesMax,
        initialWindowSize: STREAM_WINDOW_BYTES,
      },
      maxHeaderListPairs: HEADERS_MAX,
      maxSessionMemory: SESSION_MEGABYTES_MAX,
    });
    this.server.on('session', (session) => this.follow(session));
  }

  accept(socket: Socket): void {
    this.server.emit('connection', socket);
  }

  /** Tells all clients to begin no further stream. A connection closes when its streams have ended. */
  close(): void {
    for (const session of this.sessions) session.close();
  }

  private follow(session: ServerHttp2Session): void {
    if (session.destroyed) return;
    const { remoteAddress, remotePort, localAddress } = session.socket;
    const client = { remoteAddress, remotePort, localAddress };
    let open = 0;
    this.sessions.add(session);
    session.once('close', () => this.sessions.delete(session));
    session.setLocalWindowSize(SESSION_WINDOW_BYTES);
    session.on('timeout', () => open === 0 && session.close()).setTimeout(withinTimerRange(this.options.idleMs));
    session.on('stream', (stream: ServerHttp2Stream, headers: IncomingHttpHeaders, _flags: number, raw?: string[]) => {
      open++;
      // A reset by the client is an error of the stream, and ends its exchange.
      stream.on('error', () => undefined).once('close', () => open--);
      if (stream.closed || stream.destroyed) return;
      const head = requestHead(headers, raw!, !stream.endAfterHeaders);
      if (!head) return stream.respond({ ':status': 400 }, { endStream: true });
      const exchange = new Http2Exchange(client, stream, head);
      if (this.options.cap.admitStream(exchange)) this.options.serve(exchange);
    });
  }
}
