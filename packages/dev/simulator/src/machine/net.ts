import { EventEmitter } from 'node:events';
import * as http from 'node:http';
import * as http2 from 'node:http2';
import * as net from 'node:net';
import { only } from './errors';
import type { SimProcess } from './process';
import { TcpSocket, type Acceptor } from './tcp-socket';

interface Target {
  readonly port?: number | string | null;
  readonly host?: string | null;
  readonly path?: string | null;
  readonly reusePort?: boolean;
}

const targetOf = (given: Target | number | string): Target =>
  typeof given === 'object' ? given : typeof given === 'number' ? { port: given } : { path: given };

const bindings = new WeakMap<object, { readonly address: net.AddressInfo | string; unbind(): void }>();

/** A server of `node:net` on the simulated network. Its methods also work on a server of `node:http`. */
class TcpServer extends EventEmitter {
  constructor(
    readonly owner: SimProcess,
    readonly allowHalfOpen: boolean,
  ) {
    super();
  }

  listen(target: Target | number | string, ...rest: unknown[]): this {
    const { port, host, path, reusePort } = targetOf(target);
    const listening = rest.find((one): one is () => void => typeof one === 'function');
    const { owner, allowHalfOpen } = this;
    const { network, address } = owner.machine;
    const number = Number(port) || network.freePort();
    const acceptor: Acceptor = { owner, allowHalfOpen, accept: (socket) => void this.emit('connection', socket) };
    if (listening) this.once('listening', listening);
    try {
      const unbind = network.tcp.bind({ address, host, port: path ?? number }, acceptor, reusePort);
      bindings.set(this, { address: path ?? { address, port: number, family: 'IPv4' }, unbind });
      owner.atExit(unbind);
      process.nextTick(() => this.emit('listening'));
    } catch (error) {
      process.nextTick(() => this.emit('error', error));
    }
    return this;
  }

  get listening(): boolean {
    return bindings.has(this);
  }

  address(): net.AddressInfo | string | null {
    return bindings.get(this)?.address ?? null;
  }

  close(closed?: () => void): this {
    bindings.get(this)?.unbind();
    bindings.delete(this);
    if (closed) this.once('close', closed);
    process.nextTick(() => this.emit('close'));
    return this;
  }

  unref(): this {
    return this;
  }
}

function connectTo(owner: SimProcess, target: Target | string, connected?: () => void): TcpSocket {
  const { port, host, path } = targetOf(target);
  const socket = new TcpSocket(owner).connect(path ?? Number(port), host ?? 'localhost');
  return connected ? socket.once('connect', connected) : socket;
}

/** `node:net`. */
export function netOf(owner: SimProcess): object {
  const { isIP, isIPv4, isIPv6, BlockList } = net;
  const connect = connectTo.bind(undefined, owner);
  return only('net', {
    ...{ isIP, isIPv4, isIPv6, BlockList, connect, createConnection: connect, Server: TcpServer, Socket: TcpSocket },
    createServer(...args: unknown[]): TcpServer {
      const server = new TcpServer(owner, (args[0] as net.ServerOpts | undefined)?.allowHalfOpen ?? false);
      const listener = args.at(-1);
      return typeof listener === 'function' ? server.on('connection', listener as () => void) : server;
    },
  });
}

/** Node's own HTTP/1, over simulated sockets. */
export function httpOf(owner: SimProcess): object {
  class Agent extends http.Agent {
    override createConnection(target: Target): TcpSocket {
      return connectTo(owner, target);
    }
  }
  const { STATUS_CODES, METHODS, ServerResponse, IncomingMessage, validateHeaderName, validateHeaderValue } = http;
  return only('http', {
    ...{ STATUS_CODES, METHODS, ServerResponse, IncomingMessage, validateHeaderName, validateHeaderValue, Agent },
    createServer: (options: http.ServerOptions, listener?: http.RequestListener) =>
      httpServer(owner, options, listener),
    request: (options: http.RequestOptions, answered?: () => void) =>
      http.request(options.agent || options.createConnection ? options : { ...options, agent: new Agent() }, answered),
  });
}

function httpServer(owner: SimProcess, options: http.ServerOptions, listener?: http.RequestListener): http.Server {
  // Node measures these two limits in real time.
  const server = Object.assign(http.createServer(options, listener), { headersTimeout: 0, requestTimeout: 0 });
  const { listen, address, close } = TcpServer.prototype;
  // A real timer of Node would keep the server, and so its whole process, in memory.
  owner.atExit(() => http.Server.prototype.close.call(server));
  const closeIdleConnections = idleCloserOf(server);
  Object.defineProperty(server, 'listening', { get: () => bindings.has(server) });
  return Object.assign(server, { owner, allowHalfOpen: true, listen, address, close, closeIdleConnections });
}

/** Node would close them in the order of their addresses in memory. */
function idleCloserOf(server: http.Server): () => void {
  const sockets = new Set<net.Socket & { readonly _httpMessage?: unknown }>();
  server.on('connection', (socket) => sockets.add(socket.once('close', () => sockets.delete(socket))));
  return () => sockets.forEach((socket) => socket._httpMessage ?? socket.destroy());
}

/** Node's own HTTP/2, over simulated sockets. */
export function http2Of(owner: SimProcess): object {
  const { constants, getDefaultSettings } = http2;
  return only('http2', {
    ...{ constants, getDefaultSettings },
    connect(authority: string, options?: http2.ClientSessionOptions): http2.ClientHttp2Session {
      const createConnection = ({ hostname, port }: URL): TcpSocket => connectTo(owner, { host: hostname, port });
      return withLateGoaway(http2.connect(authority, { createConnection, ...options }));
    },
    createServer(options: http2.ServerOptions): http2.Http2Server {
      const { listen, address, close } = TcpServer.prototype;
      const server = http2.createServer(options).on('session', (session) => {
        const { socket } = session.prependListener('stream', withoutDate);
        // Node wraps a socket that is not its own, and the wrapper does not know the peer.
        const { remoteAddress, remotePort } = (socket as unknown as { readonly stream: TcpSocket }).stream;
        Object.assign(socket, { _peername: { address: remoteAddress, port: remotePort } });
      });
      return Object.assign(server, { owner, allowHalfOpen: false, listen, address, close });
    },
  });
}

/**
 * On a real socket, promises settle between two frames. Here they do not, so grpc-js would miss a GOAWAY that arrives together with the
 * first settings, and would retry its call in an endless loop.
 */
function withLateGoaway(session: http2.ClientHttp2Session): http2.ClientHttp2Session {
  const emit = session.emit.bind(session) as (event: string, ...args: unknown[]) => boolean;
  const held: (() => void)[] = [];
  let isHolding = false;
  const release = (): void => {
    isHolding = false;
    for (const one of held.splice(0)) one();
  };
  return Object.assign(session, {
    emit(event: string, ...args: unknown[]): boolean {
      if (event === 'goaway' && isHolding) return held.push(() => emit(event, ...args)) > 0;
      if (event === 'remoteSettings') {
        isHolding = true;
        queueMicrotask(() => process.nextTick(release));
      }
      return emit(event, ...args);
    },
  });
}

/** Node would send the real time, whose compressed length varies. */
function withoutDate(stream: http2.ServerHttp2Stream): void {
  const respond = stream.respond.bind(stream);
  stream.respond = (headers, options) => respond(headers, Object.assign({ sendDate: false }, options));
}
