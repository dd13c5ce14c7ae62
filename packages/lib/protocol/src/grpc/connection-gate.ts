import { constants, X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import {
  createSecureContext,
  createServer,
  type SecureContext,
  type Server as TlsServer,
  type TLSSocket,
} from 'node:tls';
import {
  certificateText,
  HandshakeQueue,
  systemClock,
  tlsReason,
  unmappedAddress,
  type Logger,
  type TransportSecurity,
} from '@tribune/platform';
import { Abandonments } from './abandonments';
import { nameAmongServers } from './channel-security';
import { holdBytes, peek } from './first-bytes';
import { likelyReason } from './handshake-failures';
import { RefusalLog } from './refusal-log';

/** Who is at the other end: a server, another agent, a client that has no certificate although one is needed, or a peered cluster. */
export type Caller = 'server' | 'agent' | 'stranger' | 'peer';

export interface GateOptions {
  readonly security: TransportSecurity;
  /** Plain text is accepted, too, as long as no client certificate is needed: a running cluster can change to TLS. */
  readonly acceptsPlain: boolean;
  /** Clients without a certificate are let in as strangers. */
  readonly acceptsStrangers: boolean;
  /** Agents of Consul are let in. */
  readonly acceptsConsul: boolean;
  /** The certificate for peered clusters, which ask for a name of its own and have no certificates. */
  readonly peers?: TransportSecurity | undefined;
  readonly isStarting?: (() => boolean) | undefined;
  /** What else servers can negotiate (ALPN), and who takes these connections. */
  readonly protocols: ReadonlyMap<string, (socket: Socket) => void>;
}

/** The first byte of a TLS connection: a handshake record. */
const HANDSHAKE = 0x16;
/** Agents of Consul say in a byte of its own that TLS follows, with and without a certificate of theirs. */
const ANNOUNCED_TLS: ReadonlySet<number | undefined> = new Set([0x03, 0x07]);
/** By which peered clusters know servers: `server.dc1.peering.<trust domain>`. */
const PEERING_NAME = /^server\.[^.]+\.peering\./;

/** A TLS socket has the same route as the raw one below it. */
const routeOf = ({ remoteAddress, remotePort }: Socket): string => `${remoteAddress} ${remotePort}`;

/** Takes the raw connections of a listener through their TLS handshake. */
export class ConnectionGate {
  private tls: TlsServer | undefined;
  private forPeers: SecureContext | undefined;
  private readonly unfollow: readonly (() => void)[];
  private readonly refusals: RefusalLog;
  /** What to call at the end of each handshake that the queue has begun, by route. */
  private readonly shaking = new Map<string, () => void>();
  private readonly queue = new HandshakeQueue(systemClock, () => this.options.isStarting?.() ?? false);
  /** It is apart from the refusals, so that it hides none of them. */
  private readonly abandonmentLog: RefusalLog;
  private readonly abandonments = new Abandonments();
  private readonly refused = new WeakSet<Socket>();
  private isClosed = false;

  constructor(
    private readonly options: GateOptions,
    private readonly enter: (socket: Socket, caller: Caller) => void,
    logger: Logger,
  ) {
    this.refusals = new RefusalLog(logger);
    this.abandonmentLog = new RefusalLog(logger);
    // Handshakes that have begun end with the certificates that they began with.
    this.unfollow = [
      options.security.follow(() => (this.tls = undefined)),
      ...(options.peers ? [options.peers.follow(() => (this.forPeers = undefined))] : []),
    ];
  }

  get congestedAtMs(): number {
    return this.queue.congestedAtMs;
  }

  accept(socket: Socket): void {
    const { security, acceptsPlain, acceptsConsul } = this.options;
    const allowsPlain = acceptsPlain && !security.settings.verifyIncoming;
    peek(socket, security.settings.handshakeTimeoutMs, (bytes) => {
      const [first] = bytes;
      const isAnnounced = acceptsConsul && ANNOUNCED_TLS.has(first);
      if (isAnnounced) socket.read(1);
      // Without the other servers there is no leader, so they do not wait behind the agents.
      if (first === HANDSHAKE && bytes.includes(nameAmongServers(security))) this.shake(socket);
      else if (isAnnounced || first === HANDSHAKE || !allowsPlain) this.enqueue(socket);
      else this.enter(socket, 'server');
    });
  }

  close(): void {
    this.isClosed = true;
    for (const unfollow of this.unfollow) unfollow();
    this.queue.close();
  }

  private enqueue(socket: Socket): void {
    const putBack = holdBytes(socket);
    this.queue.add({
      begin: (ended) => {
        if (socket.destroyed) return ended();
        this.whenShaken(socket, ended);
        putBack();
        this.shake(socket);
      },
      drop: () => socket.destroyed || this.refuse(socket, 'too many clients are waiting for their TLS handshake'),
    });
  }

  private whenShaken(socket: Socket, ended: () => void): void {
    const route = routeOf(socket);
    const end = (): void => {
      this.shaking.delete(route);
      socket.off('close', end);
      ended();
    };
    this.shaking.set(route, end);
    socket.on('close', end);
  }

  private shake(socket: Socket): void {
    if (!this.options.security.hasCertificate) return this.refuse(socket, 'this agent has no certificate');
    this.tls ??= this.newServer();
    this.tls.emit('connection', socket);
  }

  /** It does not listen: connections are handed to it. */
  private newServer(): TlsServer {
    const { security, acceptsStrangers, protocols, peers } = this.options;
    const options = { ...security.serverOptions(), ALPNProtocols: ['h2', ...protocols.keys()] };
    // `identify` refuses clients, too, and it can still name their certificates.
    if (acceptsStrangers || peers || security.protocol === 'internal_rpc') options.rejectUnauthorized = false;
    // Agents resume no sessions, and to put the client's certificate into tickets takes a fifth of a handshake.
    if (security.protocol === 'internal_rpc') options.secureOptions = constants.SSL_OP_NO_TICKET;
    if (peers) options.SNICallback = (name, done) => done(null, this.contextFor(name, peers));
    const server = createServer(options, (socket) => {
      security.connections.add(socket);
      // The authorities may have changed during the handshake.
      if (server !== this.tls && socket.authorized) security.connections.closeUntrusted([socket]);
      if (!socket.destroyed) this.identify(socket);
    });
    server.on('tlsClientError', (error: NodeJS.ErrnoException, socket) => {
      if (socket.authorizationError) this.refuseCertificate(socket);
      else if (error.code === 'ECONNRESET') this.abandoned(socket, socket.remoteAddress);
      else this.refuse(socket, error.message.includes('SSL routines') ? `tls: ${tlsReason(error)}` : error.message);
    });
    return server;
  }

  /** Undefined: that of all others. */
  private contextFor(name: string, peers: TransportSecurity): SecureContext | undefined {
    if (!PEERING_NAME.test(name) || !peers.hasCertificate) return undefined;
    return (this.forPeers ??= createSecureContext(peers.contextOptions()));
  }

  private identify(socket: TLSSocket): void {
    const { security, peers, acceptsStrangers } = this.options;
    const { verifyIncoming } = security.settings;
    this.shaking.get(routeOf(socket))?.();
    const { remoteAddress } = socket;
    socket.once('close', () => socket.bytesRead === 0 && this.abandoned(socket, remoteAddress));
    socket.on('error', () => socket.destroy());
    // On the side of a server, Node's types lack the name that the client has asked for.
    const { servername } = socket as { readonly servername?: string | false };
    if (peers && servername && PEERING_NAME.test(servername)) return this.enter(socket, 'peer');
    if (!verifyIncoming) return this.admit(socket, 'server');
    if (socket.authorized)
      return this.admit(socket, !security.separatesRoles || security.isServer(socket) ? 'server' : 'agent');
    if (!socket.getPeerX509Certificate())
      return acceptsStrangers ? this.enter(socket, 'stranger') : this.refuse(socket, 'the client has no certificate');
    this.refuseCertificate(socket);
  }

  /**
   * A client on Node sends no alert if it distrusts this side, but closes the connection before its first request. Load balancers
   * check public ports in the same way, so only the port for agents reports it.
   */
  private abandoned(socket: Socket, address = ''): void {
    const { security } = this.options;
    socket.destroy();
    if (security.protocol !== 'internal_rpc' || this.isClosed || this.refused.has(socket)) return;
    const peer = unmappedAddress(address) || 'a client';
    if (!this.abandonments.repeats(peer, systemClock.monotonicMs())) return;
    const own = security.contextOptions().cert as string;
    const why = `${likelyReason(new X509Certificate(own), 'the issuer or the name')} (${certificateText(own)})`;
    const reason = `the client has ended the handshake several times, and may have refused this agent's certificate: ${why}`;
    security.reportFailure({ refused: 'served', peer, reason });
    this.abandonmentLog.report(peer, reason);
  }

  private refuseCertificate(socket: TLSSocket): void {
    const presented = socket.destroyed ? undefined : socket.getPeerX509Certificate();
    const named = presented ? ` (${certificateText(presented.raw)})` : '';
    const reason = `the client's certificate is not valid: ${String(socket.authorizationError)}${named}`;
    this.options.security.reportFailure({
      refused: 'client',
      peer: unmappedAddress(socket.remoteAddress ?? ''),
      reason,
    });
    this.refuse(socket, reason);
  }

  private admit(socket: TLSSocket, caller: Caller): void {
    const take = this.options.protocols.get(socket.alpnProtocol || '');
    if (!take) return this.enter(socket, caller);
    // They are from other datacenters.
    const { security } = this.options;
    if (caller === 'server' || security.isServer(socket, 'any')) take(socket);
    else this.refuse(socket, 'only servers may use this protocol');
  }

  private refuse(socket: Socket, reason: string): void {
    this.refused.add(socket);
    this.refusals.refuse(socket, reason);
  }
}
