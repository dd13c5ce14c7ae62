import type { Socket } from 'node:net';
import { connect, type ConnectionOptions } from 'node:tls';
import { ChannelCredentials, credentials } from '@grpc/grpc-js';

type Connector = ReturnType<ChannelCredentials['_createSecureConnector']>;

/**
 * Connects with the TLS options that `current` returns at that moment. The credentials of grpc-js would parse the certificates for
 * every attempt, also at a server that is down, and would send an IP address as server name, which Node 26 refuses.
 */
export class TlsCredentials extends ChannelCredentials {
  constructor(private readonly current: () => ConnectionOptions) {
    super();
  }

  override _isSecure(): boolean {
    return true;
  }

  override _equals(other: ChannelCredentials): boolean {
    return this === other;
  }

  override _createSecureConnector(
    ...[, , calls = credentials.createEmpty()]: Parameters<ChannelCredentials['_createSecureConnector']>
  ): Connector {
    return {
      connect: (socket) => this.connect(socket),
      waitForReady: () => Promise.resolve(),
      getCallCredentials: () => calls,
      destroy: () => undefined,
    };
  }

  private connect(socket: Socket): ReturnType<Connector['connect']> {
    return new Promise((resolve, reject) => {
      const options = { ...this.current(), ALPNProtocols: ['h2'], socket };
      const secured = connect(options, () => resolve({ socket: secured, secure: true }));
      secured.on('error', reject);
    });
  }
}
