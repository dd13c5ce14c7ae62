import { constants, type X509Certificate } from 'node:crypto';
import type { Socket } from 'node:net';
import { createServer, type Server, type TLSSocket } from 'node:tls';
import { tlsReason, withinTimerRange } from '@tribune/platform';
import type { Caller } from './agent-api';
import type { Inbound } from './configuration';
import { dial } from './dial';
import type { Identity } from './identity';
import { Listener, type ListenerPorts, type ProxyPort } from './listener';
import { uriOf } from './spiffe';
import { within } from './within';

/** Whom a port lets in, and as whom it shows itself. A session is never resumed: certificates and intentions change. */
const tlsOf = ({ tls }: Identity) => ({ ...tls, secureOptions: constants.SSL_OP_NO_TICKET });

/** Connects other services to the application, if the intentions allow it. */
export class InboundPort implements ProxyPort {
  private readonly server: Server;
  private readonly listener: Listener;

  constructor(
    private readonly service: string,
    private readonly inbound: Inbound,
    identity: Identity,
    private readonly ports: ListenerPorts,
  ) {
    this.server = createServer({
      ...tlsOf(identity),
      requestCert: true,
      // `callerOf` refuses them, with the reason in the log.
      rejectUnauthorized: false,
      allowHalfOpen: true,
      noDelay: true,
      handshakeTimeout: withinTimerRange(inbound.handshakeMs),
    });
    if (inbound.connectionsMax > 0) this.server.maxConnections = inbound.connectionsMax;
    this.server.on('tlsClientError', (error, socket) => {
      ports.logger.debug('failed TLS handshake', { error: tlsReason(error) });
      // Node leaves it open after its timeout.
      socket.destroy();
    });
    this.listener = new Listener({
      ...{ name: 'public listener', listen: inbound.listen, server: this.server, event: 'secureConnection' },
      ...{ dial: (socket, signal) => this.connect(socket as TLSSocket, signal), logger: ports.logger.child('inbound') },
    });
  }

  open(): Promise<void> {
    return this.listener.open();
  }

  renew(identity: Identity): void {
    this.server.setSecureContext(tlsOf(identity));
  }

  close(): void {
    this.listener.close();
  }

  private async connect(socket: TLSSocket, signal: AbortSignal): Promise<Socket> {
    const { application, connectMs, handshakeMs } = this.inbound;
    const caller = callerOf(socket);
    await within(handshakeMs, signal, (limited) => this.authorize(caller, limited));
    return within(connectMs, signal, (limited) => dial(application, limited));
  }

  private async authorize(caller: Caller, signal: AbortSignal): Promise<void> {
    const verdict = await this.ports.api.authorize(this.service, caller, signal);
    if (!verdict.isAllowed) throw new Error(`authz denied: ${verdict.reason}`);
  }
}

function callerOf(socket: TLSSocket): Caller {
  if (!socket.authorized) throw new Error(`failed TLS verification: ${String(socket.authorizationError)}`);
  const certificate: X509Certificate | undefined = socket.getPeerX509Certificate();
  const uri = certificate && uriOf(certificate);
  if (uri === undefined) throw new Error('invalid leaf certificate: no URIs set');
  return { uri, serialNumber: certificate!.serialNumber };
}
