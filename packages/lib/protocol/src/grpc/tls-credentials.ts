import type { Socket } from 'node:net';
import { connect, type ConnectionOptions } from 'node:tls';
import type { TransportSecurity } from '@tribune/platform';
import { AbortableCredentials, type ConnectionAttempt } from './abortable-credentials';
import { reportFailures } from './handshake-failures';

/**
 * Connects with the TLS options that `current` returns at that moment. The credentials of grpc-js would parse the certificates for
 * every attempt, also at a server that is down, and would send an IP address as server name, which Node 26 refuses.
 * It connects in plain text while `security` has no `verify_outgoing`, which a reload can change.
 */
export class TlsCredentials extends AbortableCredentials {
  constructor(
    private readonly current: () => ConnectionOptions,
    private readonly security?: TransportSecurity,
  ) {
    super();
  }

  override _isSecure(): boolean {
    return this.security?.dialsSecurely ?? true;
  }

  protected override begin(connection: Socket): ConnectionAttempt {
    if (!this._isSecure()) return { socket: connection, ready: Promise.resolve() };
    const socket = connect({ ...this.current(), ALPNProtocols: ['h2'], socket: connection });
    if (this.security) reportFailures(socket, connection.remoteAddress ?? '', this.security);
    const ready = new Promise<void>((resolve, reject) => socket.once('secureConnect', resolve).on('error', reject));
    return { socket, ready };
  }
}
