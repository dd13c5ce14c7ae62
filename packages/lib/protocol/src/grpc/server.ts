import {
  Server,
  ServerCredentials,
  status,
  type ConnectionInjector,
  type ServerInterceptor,
  type ServerUnaryCall,
  type ServiceError,
  type UntypedServiceImplementation,
} from '@grpc/grpc-js';
import type { EventEmitter } from 'node:events';
import type { Server as NetServer, Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import {
  ClientConnections,
  foregroundClock,
  joinHostPort,
  listenDualStack,
  splitHostPort,
  withinTimerRange,
  type FastCounter,
  type Logger,
  type OtherConnections,
  type Security,
  type Startable,
  type TransportSecurity,
} from '@tribune/platform';
import type { CallMetrics } from './call-metrics';
import { ConnectionGate, type Caller } from './connection-gate';
import type { Keepalive } from './channel';
import { serveUnaryDirectly, type UnaryMethod } from './direct-unary';
import { AuthorityConnection, mayLackAuthority, nameClients } from './empty-authority';
import { peek } from './first-bytes';
import {
  allowCancellations,
  CANCELLATIONS_OF_CLIENTS,
  limitHandshakes,
  noteStopping,
  widenConnections,
  widenStreams,
  type Cancellations,
} from './http2-sessions';
import { HealthService } from './health';
import { listenAt } from './port-listeners';
import { addReflection } from './reflection';
import { RefusalLog } from './refusal-log';
import { loadService, PUBLIC_SERVICES, rawDefinition, type ServiceName } from './load-service';
import { RpcError, toServiceError } from './rpc-error';

export { RpcError, toServiceError };

export interface GrpcServerOptions {
  /** `host:port`, or `unix:/path`; port 0 lets the system choose, see {@link GrpcServer.port}. */
  readonly address: string;
  /** Further IP addresses to listen on, with the same port. */
  readonly furtherHosts?: readonly string[];
  readonly security: Security;
  /** With TLS: the certificate for peered clusters. They may call what is served for them only. @default that of all others, and they may call everything */
  readonly peers?: TransportSecurity | undefined;
  /** With TLS: plain text is accepted, too, until client certificates are required. @default false */
  readonly acceptsPlain?: boolean;
  /** Bytes of one message that is received. @default 4 MiB */
  readonly messageBytesMax?: number;
  /** See every call, for example to record it. */
  readonly interceptors?: readonly ServerInterceptor[];
  /** Server reflection, for `grpcurl`. @default true */
  readonly reflection?: boolean;
  /** Open connections of one client address, as the limit is now; further ones are closed at once. 0 or less, @default no limit */
  readonly connectionsPerClientMax?: (address: string) => number;
  /** Returns why a client address may not connect, if it may not. It needs `connectionsPerClientMax`. @default all may */
  readonly refusalOf?: (address: string) => string | undefined;
  /** Of clients, to other processes that serve the same port. @default there are none */
  readonly otherConnections?: OtherConnections;
  /** Counts the connections that are accepted, if there is a limit for each client. */
  readonly accepted?: FastCounter;
  /** Measures the calls, if there is a limit for each client. */
  readonly calls?: CallMetrics;
  /** Without TLS, requests without an authority are answered, too: `consul-dataplane` sends them. @default false */
  readonly acceptsEmptyAuthority?: boolean;
  /** Connections whose client does not answer are closed. Milliseconds. @default every 30000, after 20000 */
  readonly keepalive?: Keepalive;
  /** Up to this many connections are accepted in each turn of the event loop. A cluster worker must not raise it. @default 1 */
  readonly acceptsPerTurn?: number;
  /** The limit for all callers except strangers, who keep Node's lower one. @default that of clients */
  readonly cancellations?: Cancellations;
  /** Agents and servers may send this many bytes on a stream before it is read. @default 64 KiB */
  readonly windowBytes?: number;
  /** While this is true, few TLS handshakes are made, except with other servers. @default never */
  readonly isStarting?: () => boolean;
}

/** What a client may call, where `verify_incoming` and `verify_server_hostname` tell servers from other agents. */
export interface Access {
  /** For agents without a server's certificate. @default the same as for servers */
  readonly agents?: UntypedServiceImplementation;
  /** For clients without a certificate. @default nothing */
  readonly strangers?: UntypedServiceImplementation;
  /** Peered clusters may call it. @default false */
  readonly isForPeers?: boolean;
  /** The implementations get and send the bytes of messages. @default false */
  readonly isRaw?: boolean;
}

const MESSAGE_BYTES_MAX = 4 << 20;
/** Anybody can be a stranger: they may send a request for a certificate, and nothing larger. */
const STRANGER_MESSAGE_BYTES_MAX = 64 << 10;
const STRANGER_CALLS_MAX = 16;

/** A client of HTTP/2 sends something at once, and its settings soon after. */
const FIRST_BYTES_MS = 10_000;
const SETTINGS_MS = 10_000;

type Services = Map<ServiceName, UntypedServiceImplementation>;

/** Takes a connection of an agent of Consul. Its first byte, which names the protocol, is still to be read. */
export type TakeConsul = (connection: Socket, first: number, caller: Caller) => void;

/** Of `PRI * HTTP/2.0`, with which every client of HTTP/2 begins. */
const HTTP2 = 0x50;
/** What agents of Consul begin with: calls, Raft, streams of calls, a snapshot, gRPC; and a call after TLS without a certificate. */
const CONSUL: ReadonlySet<number | undefined> = new Set([0x00, 0x01, 0x04, 0x05, 0x08, 0x82]);

/** One listener; the only place where a grpc-js server is configured. Serves grpc.health.v1 and reflection besides. */
export class GrpcServer implements Startable {
  readonly health = new HealthService();
  private readonly services: Record<Caller, Services> = {
    ...{ server: new Map(), agent: new Map(), stranger: new Map(), peer: new Map() },
  };
  private readonly raw = new Set<ServiceName>();
  private readonly protocols = new Map<string, (socket: Socket) => void>();
  private takeConsul: TakeConsul | undefined;
  private adopting: ConnectionInjector | undefined;
  private servers: readonly Server[] = [];
  private bound = 0;
  private listeners: readonly NetServer[] = [];
  private gate: ConnectionGate | undefined;
  /** Of listeners of our own. */
  private readonly sockets = new Set<Socket>();
  private readonly refusals: RefusalLog;

  constructor(
    private readonly options: GrpcServerOptions,
    private readonly logger: Logger,
  ) {
    this.refusals = new RefusalLog(logger);
    this.add('grpc.health.v1.Health', this.health.implementation());
  }

  /** The port that was bound; 0 before `start`. */
  get port(): number {
    return this.bound;
  }

  /** When many clients last waited for their TLS handshakes, on the monotonic clock. */
  get congestedAtMs(): number {
    return this.gate?.congestedAtMs ?? -Infinity;
  }

  /** Registers a service; call before `start`. */
  add(name: ServiceName, implementation: UntypedServiceImplementation, access: Access = {}): this {
    const { server, agent, stranger, peer } = this.services;
    server.set(name, implementation);
    agent.set(name, access.agents ?? implementation);
    if (access.isRaw) this.raw.add(name);
    if (access.strangers) stranger.set(name, access.strangers);
    if (access.isForPeers) peer.set(name, implementation);
    this.health.set(name, 'SERVING');
    return this;
  }

  /** Gives connections of servers that negotiate another protocol by TLS (ALPN) to `take`; call before `start`. */
  addProtocol(name: string, take: (socket: Socket) => void): this {
    this.protocols.set(name, take);
    return this;
  }

  /** Gives connections of agents of Consul, which begin with a byte that names their protocol, to `take`; call before `start`. */
  addConsul(take: TakeConsul): this {
    this.takeConsul = take;
    return this;
  }

  /** Serves a connection that was accepted elsewhere. */
  adopt(connection: Duplex): void {
    this.adopting ??= this.injectorFor('server');
    // Consul's agents negotiate no protocol with TLS, and Node would take that for HTTP/1.
    if ('alpnProtocol' in connection) connection.alpnProtocol = 'h2';
    this.adopting.injectConnection(connection);
  }

  async start(): Promise<void> {
    if (this.bound) return;
    const { address, furtherHosts = [], security } = this.options;
    const open = dualStack(this.opener());
    this.bound = await open(address);
    for (const host of furtherHosts) await open(joinHostPort(host, this.bound));
    const addresses = [address, ...furtherHosts].join(', ');
    this.logger.info('gRPC listens', { address: addresses, port: this.bound, tls: security !== 'plain' });
  }

  /** What listens at an address and returns the port. */
  private opener(): (address: string) => Promise<number> {
    const { security, connectionsPerClientMax, otherConnections, acceptsEmptyAuthority = false } = this.options;
    if (security === 'plain' && !connectionsPerClientMax && !acceptsEmptyAuthority && !this.takeConsul) {
      const server = this.serverFor('server');
      return (address) => bind(server, address);
    }
    const connections = new ClientConnections(connectionsPerClientMax ?? (() => 0), otherConnections);
    const accept = this.acceptor();
    return (address) => this.listen(address, connections, accept);
  }

  /** With a listener of our own, which sees each connection before grpc-js does. */
  private async listen(
    address: string,
    connections: ClientConnections,
    accept: (socket: Socket) => void,
  ): Promise<number> {
    const { accepted, acceptsPerTurn = 1 } = this.options;
    const { port, listeners } = await listenAt(address, acceptsPerTurn, (socket) => {
      if (this.closesIfRefused(socket)) return;
      this.sockets.add(socket);
      socket.once('close', () => this.sockets.delete(socket));
      if (connections.admit(socket)) {
        if (accepted) accepted.count++;
        return accept(socket);
      }
      this.refusals.refuse(socket, 'the client has as many connections as it may have');
    });
    for (const listener of listeners)
      listener.on('error', (error) => this.logger.error('gRPC listener failed', { error }));
    this.listeners = [...this.listeners, ...listeners];
    return port;
  }

  /** Closes the open connections of the clients that `refusalOf` refuses by now. */
  closeRefused(): void {
    for (const socket of this.sockets) this.closesIfRefused(socket);
  }

  private closesIfRefused(socket: Socket): boolean {
    const reason = this.options.refusalOf?.(socket.remoteAddress ?? '');
    if (reason !== undefined) this.refusals.refuse(socket, reason);
    return reason !== undefined;
  }

  /** With TLS, a connection goes to the server object with the services that its client may call. */
  private acceptor(): (socket: Socket) => void {
    const { security, acceptsPlain = false, acceptsEmptyAuthority = false, peers, isStarting } = this.options;
    const injectors = new Map<Caller, ConnectionInjector>();
    const enter = (socket: Duplex, caller: Caller): void => {
      if (!injectors.has(caller)) injectors.set(caller, this.injectorFor(caller));
      injectors.get(caller)!.injectConnection(socket);
    };
    if (security === 'plain' && acceptsEmptyAuthority)
      return (socket) =>
        peek(socket, FIRST_BYTES_MS, (first) =>
          enter(mayLackAuthority(first) ? new AuthorityConnection(socket) : socket, 'server'),
        );
    const sort = this.sorter(enter);
    if (security === 'plain') return (socket) => sort(socket, 'server');
    const acceptsStrangers = this.services.stranger.size > 0;
    const gate = new ConnectionGate(
      {
        security,
        acceptsPlain,
        acceptsStrangers,
        acceptsConsul: !!this.takeConsul,
        protocols: this.protocols,
        peers,
        isStarting,
      },
      sort,
      this.logger,
    );
    this.gate = gate;
    return (socket) => gate.accept(socket);
  }

  /** Tells agents of Consul from clients of gRPC, which negotiate their protocol with TLS. */
  private sorter(enter: (socket: Socket, caller: Caller) => void): (socket: Socket, caller: Caller) => void {
    const { takeConsul } = this;
    if (!takeConsul) return enter;
    return (socket, caller) => {
      if ((socket as Partial<TLSSocket>).alpnProtocol) return enter(socket, caller);
      peek(socket, FIRST_BYTES_MS, ([first]) => {
        if (first === HTTP2) enter(socket, caller);
        else if (CONSUL.has(first)) takeConsul(socket, first!, caller);
        else this.refusals.refuse(socket, `no protocol begins with the byte ${first}`);
      });
    };
  }

  private injectorFor(caller: Caller): ConnectionInjector {
    const server = this.serverFor(caller);
    const injector = server.createConnectionInjector(ServerCredentials.createInsecure());
    nameClients(server);
    limitHandshakes(server, SETTINGS_MS);
    const { windowBytes, interceptors = [], messageBytesMax = MESSAGE_BYTES_MAX } = this.options;
    if (interceptors.length === 0 && isOfCluster(caller))
      serveUnaryDirectly(server, this.publicUnaryMethods(caller), messageBytesMax);
    const methods = (name: ServiceName) => Object.values(loadService(name).definition);
    this.options.calls?.follow(server, [...this.services[caller].keys()].flatMap(methods));
    if (windowBytes && isOfCluster(caller)) widenConnections(server, windowBytes);
    return injector;
  }

  private publicUnaryMethods(caller: Caller): ReadonlyMap<string, UnaryMethod> {
    const methods = new Map<string, UnaryMethod>();
    for (const name of PUBLIC_SERVICES) {
      const implementation = this.services[caller].get(name);
      if (!implementation || this.raw.has(name)) continue;
      for (const definition of Object.values(loadService(name).definition)) {
        const handle = implementation[definition.originalName!] as unknown as UnaryMethod['handle'] | undefined;
        if (handle && !definition.responseStream) methods.set(definition.path, { definition, handle });
      }
    }
    return methods;
  }

  private serverFor(caller: Caller): Server {
    const { messageBytesMax = MESSAGE_BYTES_MAX, keepalive, interceptors = [], reflection = true } = this.options;
    const isStranger = caller === 'stranger';
    const server = new Server({
      'grpc.max_receive_message_length': isStranger ? STRANGER_MESSAGE_BYTES_MAX : messageBytesMax,
      'grpc.max_send_message_length': -1,
      'grpc.max_concurrent_streams': isStranger ? STRANGER_CALLS_MAX : 10_000,
      'grpc.keepalive_time_ms': withinTimerRange(keepalive?.timeMs ?? 30_000),
      'grpc.keepalive_timeout_ms': withinTimerRange(keepalive?.timeoutMs ?? 20_000),
      // channelz stays on, because `forceShutdown` ends only the connections in its records.
      interceptors: [...interceptors],
    });
    const { cancellations = CANCELLATIONS_OF_CLIENTS, windowBytes } = this.options;
    if (!isStranger) allowCancellations(server, cancellations);
    if (windowBytes && isOfCluster(caller)) widenStreams(server, windowBytes);
    const services = this.services[caller];
    for (const [name, implementation] of services) {
      const definition = this.raw.has(name) ? rawDefinition(name) : loadService(name).definition;
      server.addService(definition, implementation);
    }
    if (reflection && isOfCluster(caller)) addReflection(server, [...services.keys()]);
    this.servers = [...this.servers, server];
    return server;
  }

  /** Gives open calls 500 ms to end, then cuts them. */
  async stop(): Promise<void> {
    this.health.shutdown();
    this.gate?.close();
    for (const listener of this.listeners) listener.close();
    const { servers } = this;
    this.servers = [];
    this.listeners = [];
    await Promise.all(servers.map(shutDown));
    // Some clients have not sent anything.
    for (const socket of this.sockets) socket.destroy();
    this.bound = 0;
  }
}

const isOfCluster = (caller: Caller): boolean => caller !== 'stranger' && caller !== 'peer';

const dualStack =
  (open: (address: string) => Promise<number>) =>
  (address: string): Promise<number> => {
    const target = splitHostPort(address);
    if (target?.host !== '0.0.0.0') return open(address);
    return listenDualStack(target.host, (host) => open(joinHostPort(host, target.port)));
  };

function bind(server: Server, address: string): Promise<number> {
  return new Promise((resolve, reject) =>
    server.bindAsync(address, ServerCredentials.createInsecure(), (error, port) =>
      error ? reject(error) : resolve(port),
    ),
  );
}

/** For open calls to end, and then for their connections to close. Milliseconds. */
const DRAIN_MS = 500;
const CLOSE_MS = 100;

function shutDown(server: Server): Promise<void> {
  noteStopping(server);
  return new Promise((resolve) => {
    const cut = foregroundClock.setTimer(DRAIN_MS, () => {
      server.forceShutdown();
      // The machine of a client can be gone: its connection closes after many minutes.
      foregroundClock.setTimer(CLOSE_MS, resolve);
    });
    server.tryShutdown(() => {
      cut.cancel();
      resolve();
    });
  });
}

/** Answers every call of a service with the reason why the caller may not make it. */
export function refused(name: ServiceName, reason: string): UntypedServiceImplementation {
  const error = { code: status.PERMISSION_DENIED, details: reason };
  const refuse = (call: EventEmitter, callback?: (error: Partial<ServiceError>) => void): void =>
    callback ? callback(error) : void call.emit('error', error);
  return Object.fromEntries(
    Object.values(loadService(name).definition).map(({ originalName }) => [originalName!, refuse]),
  ) as unknown as UntypedServiceImplementation;
}

/** Adapts an async function to a unary handler; thrown values become statuses. */
export function unary<Request, Response>(
  handle: (request: Request, call: ServerUnaryCall<Request, Response>) => Response | Promise<Response>,
): (
  call: ServerUnaryCall<Request, Response>,
  callback: (error: Partial<ServiceError> | null, value?: Response) => void,
) => void {
  return (call, callback) => {
    Promise.resolve()
      .then(() => handle(call.request, call))
      .then(
        (response) => callback(null, response),
        (thrown: unknown) => callback(toServiceError(thrown)),
      );
  };
}
