import { once } from 'node:events';
import { unlink } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server, type ServerOptions } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { Server as NetServer, type AddressInfo, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import {
  foregroundClock,
  inheritedSockets,
  listenDualStack,
  systemClock,
  takesReservedDescriptor,
  withinTimerRange,
  type Logger,
  type Security,
  type Startable,
} from '@tribune/platform';
import { RefusalLog, type ServedExchange } from '@tribune/protocol';
import type { HttpAddress, HttpLimits } from '../wiring/options';
import { refuse, revived, statusOf, unknownMethod, type ParserError } from './broken-request';
import type { ConnectionCap } from './connection-cap';
import type { Dispatcher } from './dispatcher';
import { HttpResponse, UnchunkedResponse } from './http-response';
import { withCarriageReturns } from './bare-line-feeds';
import { allowHalfClose, closeAtOnce, closeWhenAnswered } from './half-close';
import type * as Http2Module from './http2-sessions';
import { InnerConnection } from './inner-connection';
import { RequestBatch } from './request-batch';

/**
 * Idle connections are not closed, as in Consul: a client may reuse one after minutes. Clients that have disappeared are detected
 * by TCP keepalive, with the interval of Go. Milliseconds.
 */
const NO_IDLE_LIMIT = 0;
const PROBE_MS = 15_000;
/** Time limits for receiving the headers, and the whole request, from its first byte. Milliseconds. */
const HEADERS_MS = 30_000;
const REQUEST_MS = 120_000;
/** Size limit of request line and headers; the query can contain a long filter. Bytes. */
const HEADER_BYTES_MAX = 131_072;
/**
 * At shutdown, time limit for pending requests, and the time for which idle connections stay open, to answer requests that were
 * just being sent. Milliseconds.
 */
const SHUTDOWN_MS = 1_000;
const IDLE_SHUTDOWN_MS = 100;
const SHORTAGE_LOG_MS = 60_000;

/** Where to listen, and how the connections are protected. */
export interface HttpListener {
  readonly address: HttpAddress;
  readonly security: Security;
  /** Other processes listen there, too: what an earlier one has left behind is removed elsewhere. @default false */
  readonly isShared?: boolean;
}

/** This many connections can wait to be accepted. With Node's 511, a burst of clients waits seconds for TCP's retransmissions. */
const BACKLOG = 4_096;

/** Listeners and connections. {@link Dispatcher} handles the requests. */
export class HttpServer implements Startable {
  private servers: Server[] = [];
  private readonly sockets = new Set<Socket>();
  private readonly exchanges = new Set<ServedExchange>();
  private isStopping = false;
  /** For connections that come in another way than through a listener. */
  private adopting: Server | undefined;
  private http2: Http2Module.Http2Sessions | undefined;
  /** These sockets have an {@link InnerConnection}, which has time limits of its own. */
  private readonly takenOver = new WeakSet<Duplex>();
  private readonly batch = new RequestBatch((request, response) => this.dispatcher.dispatch(request, response));
  private shortageToldMs = -Infinity;
  private whenEmpty = (): void => undefined;

  constructor(
    private readonly listeners: readonly HttpListener[],
    private readonly dispatcher: Dispatcher,
    private readonly cap: ConnectionCap,
    private readonly logger: Logger,
    private readonly limits: Pick<HttpLimits, 'headersMs' | 'requestMs' | 'idleMs' | 'headerBytesMax'> = {},
  ) {}

  /** The TCP port of the first address without TLS, once started. */
  get port(): number {
    return this.portWhere((security) => security === 'plain');
  }

  /** The same with TLS. */
  get securePort(): number {
    return this.portWhere((security) => security !== 'plain');
  }

  private portWhere(accepts: (security: Security) => boolean): number {
    for (const [index, server] of this.servers.entries()) {
      const address = server.address() as AddressInfo | string | null;
      const isWanted = accepts(this.listeners[index]?.security ?? 'plain');
      if (isWanted && address !== null && typeof address === 'object') return address.port;
    }
    return 0;
  }

  get openConnections(): number {
    return this.sockets.size;
  }

  async start(): Promise<void> {
    if (this.servers.length > 0) return;
    try {
      for (const listener of this.listeners) this.servers.push(await this.listen(listener));
    } catch (error) {
      await this.stop();
      throw error;
    }
  }

  /** Serves a connection that has come in another way. It counts for nobody's limit. False: the server is stopping. */
  adopt(connection: Duplex): boolean {
    if (this.isStopping) return false;
    this.adopting ??= this.unbound((socket) => this.track(socket, closeAtOnce));
    return this.adopting.emit('connection', connection);
  }

  /** The same for a stream whose messages are requests. */
  serve(exchange: ServedExchange): boolean {
    if (this.isStopping) return false;
    this.exchanges.add(exchange);
    this.track(
      exchange.socket.once('close', () => this.exchanges.delete(exchange)),
      closeAtOnce,
    );
    exchange.serve((request, response) => this.dispatcher.dispatch(request, response), this.headerBytesMax);
    return true;
  }

  /** Returns a server that does not listen: connections are handed to it. */
  private unbound(admit: (socket: Socket) => void, isChunked = true): Server {
    const server = this.create('plain', admit, isChunked);
    this.servers.push(server);
    // From this event on, Node keeps a list of the connections, which its time limits and the end of the server need.
    server.emit('listening');
    return server;
  }

  private serveHttp2(socket: Socket): void {
    if (this.isStopping) return void socket.destroy();
    if (!this.http2) {
      const { Http2Sessions } = require('./http2-sessions') as typeof Http2Module;
      const streams = this.unbound(() => undefined, false);
      this.http2 = new Http2Sessions({
        headerBytesMax: this.headerBytesMax,
        idleMs: this.limits.idleMs ?? NO_IDLE_LIMIT,
        cap: this.cap,
        serve: (connection) => streams.emit('connection', connection),
      });
    }
    this.track(socket, closeAtOnce);
    if (this.cap.admit(socket, true)) this.http2.accept(socket);
  }

  private get headerBytesMax(): number {
    return this.limits.headerBytesMax ?? HEADER_BYTES_MAX;
  }

  /** Refuses new connections at once: their clients know that the request was not executed. It waits for those in progress. */
  async stop(): Promise<void> {
    const { servers } = this;
    this.servers = [];
    this.http2?.close();
    this.adopting = this.http2 = undefined;
    this.isStopping = true;
    // Not http.Server's own method: it would close connections with a request that has not been read yet.
    const closed = Promise.all([
      this.emptied(),
      ...servers.map(
        (server) => new Promise<void>((resolve) => NetServer.prototype.close.call(server, () => resolve())),
      ),
    ]);
    for (const exchange of this.exchanges) exchange.retire();
    this.batch.flush();
    const idle = foregroundClock.setTimer(IDLE_SHUTDOWN_MS, () => this.closeIdle(servers));
    const all = foregroundClock.setTimer(SHUTDOWN_MS, () => this.sockets.forEach((socket) => socket.destroy()));
    await closed;
    idle.cancel();
    all.cancel();
    // Stops its timers.
    for (const server of servers) server.close();
    this.isStopping = false;
  }

  private closeIdle(servers: readonly Server[]): void {
    for (const server of servers) server.closeIdleConnections();
    // For Node, a connection is idle only after its first request.
    for (const socket of this.sockets) if (socket.bytesRead === 0) socket.destroy();
  }

  private emptied(): Promise<void> {
    return new Promise((resolve) => {
      this.whenEmpty = resolve;
      if (this.sockets.size === 0) resolve();
    });
  }

  private create(security: Security, admit: (socket: Socket) => void, isChunked = true): Server {
    // The event of a connection on which requests can be read.
    const connected = security === 'plain' ? 'connection' : 'secureConnection';
    const { headersMs = HEADERS_MS, requestMs = REQUEST_MS } = this.limits;
    const server = newServer(security, this.logger, {
      requireHostHeader: false,
      headersTimeout: withinTimerRange(headersMs),
      requestTimeout: withinTimerRange(requestMs),
      connectionsCheckingInterval: withinTimerRange(headersMs),
      keepAliveTimeout: withinTimerRange(this.limits.idleMs ?? NO_IDLE_LIMIT),
      keepAlive: true,
      keepAliveInitialDelay: PROBE_MS,
      maxHeaderSize: this.headerBytesMax,
      ServerResponse: isChunked ? this.responseClass() : UnchunkedResponse,
    });
    server.timeout = 0;
    server.on(connected, admit);
    server.on('request', (request, response) => {
      this.cap.ration(request, response);
      this.batch.add(response as HttpResponse);
    });
    server.on('checkContinue', (_request, response) => this.batch.add(response as HttpResponse));
    server.on('dropRequest', (_request, socket) => socket.destroy());
    server.on('clientError', (error: ParserError, socket) => {
      this.batch.flush();
      if (isOpenedInAdvance(error, socket as Socket) || this.takenOver.has(socket)) return;
      const again = socket instanceof InnerConnection ? undefined : this.mended(error, socket as Socket);
      if (again) server.emit(connected, again);
      else this.refuseBroken(error, socket as Socket);
    });
    return server;
  }

  /** Returns a connection for a request that Go accepts and Node's parser does not. */
  private mended(error: ParserError, socket: Socket): Duplex | undefined {
    if (!socket.writable) return undefined;
    const again = revived(error, socket) ?? withCarriageReturns(error, socket, this.headerBytesMax);
    if (again) this.takenOver.add(socket);
    return again;
  }

  private async listen({ address, security, isShared }: HttpListener): Promise<Server> {
    const server = this.create(security, (socket) => this.admit(socket));
    allowHalfClose(server);
    if (security !== 'plain') {
      divertHttp2(server, (socket) => this.serveHttp2(socket));
      server.on('secureConnection', (socket: TLSSocket) => security.connections.add(socket));
    }
    server.on('connection', (socket) => this.keepReserve(socket));
    const bind = async (at: HttpListener['address']): Promise<unknown> => {
      const target = inheritedSockets.listenTarget(at);
      if ('path' in target && !isShared) await unlink(target.path).catch(() => undefined);
      return once(server.listen({ ...target, backlog: BACKLOG }), 'listening');
    };
    await ('path' in address ? bind(address) : listenDualStack(address.host, (host) => bind({ ...address, host })));
    server.on('error', (error) => this.logger.error('http server failed', { error }));
    return server;
  }

  private responseClass(): typeof HttpResponse {
    const isStopping = (): boolean => this.isStopping;
    return class<Request extends IncomingMessage> extends HttpResponse<Request> {
      protected override get isLast(): boolean {
        return isStopping();
      }
    };
  }

  private admit(socket: Socket): void {
    socket.allowHalfOpen = true;
    if (socket instanceof InnerConnection) return void socket.prependListener('end', () => closeWhenAnswered(socket));
    this.track(socket, closeWhenAnswered);
    this.cap.admit(socket);
  }

  /** A server whose storage cannot open a file has to stop, so clients do not get the last descriptors. */
  private keepReserve(socket: Socket): void {
    if (!takesReservedDescriptor(socket)) return;
    socket.destroy();
    if (systemClock.monotonicMs() - this.shortageToldMs < SHORTAGE_LOG_MS) return;
    this.shortageToldMs = systemClock.monotonicMs();
    this.logger.error('refusing HTTP connections: too many open files; raise the limit (LimitNOFILE, ulimit -n)');
  }

  private track(socket: Socket, ended: (socket: Socket) => void): void {
    this.sockets.add(socket);
    socket.prependListener('end', () => {
      this.batch.flush();
      ended(socket);
    });
    socket.once('close', () => {
      this.sockets.delete(socket);
      if (this.sockets.size === 0) this.whenEmpty();
    });
  }

  private refuseBroken(error: ParserError, socket: Socket): void {
    const request = unknownMethod(error);
    const allow = request ? this.dispatcher.allowOf(request.target) : undefined;
    if (!request || allow === undefined) {
      const line = statusOf(error);
      return refuse(socket, line, line);
    }
    const headers = `Allow: ${allow}\r\nVary: Accept-Encoding\r\n`;
    refuse(socket, '405 Method Not Allowed', `method ${request.method} not allowed`, headers);
  }
}

/** With TLS, changed certificates are used for new connections. */
function newServer(security: Security, logger: Logger, options: ServerOptions): Server {
  if (security === 'plain') return createServer(options);
  const server = createSecureServer({ ...options, ...security.serverOptions(), ALPNProtocols: ['h2', 'http/1.1'] });
  const unfollow = security.follow(() => {
    const { requestCert, rejectUnauthorized } = security.serverOptions();
    // Node reads these two properties for each connection.
    Object.assign(server, { requestCert, rejectUnauthorized }).setSecureContext(security.contextOptions());
  });
  server.once('close', unfollow);
  const refusals = new RefusalLog(logger);
  server.on('tlsClientError', (_error, socket) => {
    if (!socket.authorizationError) socket.destroy();
    else refusals.refuse(socket, `the client's certificate is not valid: ${String(socket.authorizationError)}`);
  });
  return server as unknown as Server;
}

/** Connections whose clients have chosen HTTP/2 go to `serve`, and no longer to the server's own listeners. */
function divertHttp2(server: Server, serve: (socket: Socket) => void): void {
  const listeners = server.listeners('secureConnection');
  server.removeAllListeners('secureConnection').on('secureConnection', (socket: TLSSocket) => {
    if (socket.alpnProtocol === 'h2') serve(socket);
    else for (const listener of listeners) listener.call(server, socket);
  });
}

/** For Node, the time for the first request begins with the connection. Pools and load balancers keep some for later. */
const isOpenedInAdvance = ({ code }: ParserError, { bytesRead }: Socket): boolean =>
  code === 'ERR_HTTP_REQUEST_TIMEOUT' && bytesRead === 0;
