import type { Socket } from 'node:net';
import { connect, type ConnectionOptions, type SecureContextOptions } from 'node:tls';
import { ChannelCredentials, credentials } from '@grpc/grpc-js';
import { splitHostPort, withTrust } from '@tribune/platform';
import { expectedServer } from '@tribune/platform/http';

export interface ProbeTls {
  /** `host:port` */
  readonly address: string;
  /** Name to expect in the certificate; '' for the host's. */
  readonly tlsServerName: string;
  readonly tlsSkipVerify: boolean;
  /** Authorities and a certificate to use; otherwise those of the system, and none. */
  readonly agentTls?: SecureContextOptions;
}

type Connector = ReturnType<ChannelCredentials['_createSecureConnector']>;

/** TLS to a service of a user. The credentials of grpc-js would name the host as server also if it is an IP address, which Node 26 refuses. */
export class ProbeCredentials extends ChannelCredentials {
  private readonly options: ConnectionOptions;

  constructor({ address, tlsServerName, tlsSkipVerify, agentTls }: ProbeTls) {
    super();
    this.options = withTrust({
      ...expectedServer(tlsServerName, splitHostPort(address)?.host),
      ...agentTls,
      rejectUnauthorized: !tlsSkipVerify,
      ALPNProtocols: ['h2'],
    });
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
      const secured = connect({ ...this.options, socket }, () => resolve({ socket: secured, secure: true }));
      secured.on('error', reject);
    });
  }
}
