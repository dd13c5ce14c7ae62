import type { Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { ConnectionAttempt } from './abortable-credentials';
import { TlsCredentials } from './tls-credentials';

export interface ProbeConnection {
  /** Without them, the connection is not encrypted. */
  readonly tls: ConnectionOptions | undefined;
  /** Gets each socket, because grpc-js hides why one has failed, and waits for ever for a target to close it. */
  readonly opened: (socket: Socket) => void;
}

/** Connects to a service of a user. */
export class ProbeCredentials extends TlsCredentials {
  constructor(private readonly connection: ProbeConnection) {
    super(() => connection.tls!);
  }

  override _isSecure(): boolean {
    return this.connection.tls !== undefined;
  }

  protected override begin(connection: Socket): ConnectionAttempt {
    const attempt = super.begin(connection);
    this.connection.opened(attempt.socket);
    return attempt;
  }
}
