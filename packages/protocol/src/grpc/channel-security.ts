import { checkServerIdentity } from 'node:tls';
import { credentials, experimental, type ChannelCredentials, type ChannelOptions } from '@grpc/grpc-js';
import { trustAnchors, type Security, type TransportSecurity } from '@tribune/platform';

/** A server asks the other servers for this name in the TLS handshake. It proves nothing, and only spares it the wait for its turn. */
export const nameAmongServers = ({ settings }: TransportSecurity): string => `raft.${settings.serverName}`;

/** How a channel connects: each new connection uses the current certificates. */
export function channelSecurity(
  security: Security,
  isAmongServers = false,
): {
  readonly credentials: ChannelCredentials;
  readonly options: ChannelOptions;
} {
  if (security === 'plain' || !security.dialsSecurely)
    return { credentials: credentials.createInsecure(), options: {} };
  const provider = new CurrentCertificates(security);
  return {
    credentials: experimental.createCertificateProviderChannelCredentials(
      provider,
      security.dialedKeyPair ? provider : null,
      // The name is that of the role, not of the host: agents find one another by address.
      {
        // Only an agent that asks servers for its first certificate may have no authorities.
        rejectUnauthorized: security.authorities.length > 0,
        checkServerIdentity: (_host, certificate) =>
          security.verifiesServerName ? checkServerIdentity(security.settings.serverName, certificate) : undefined,
      },
    ),
    options: {
      'grpc.ssl_target_name_override': isAmongServers ? nameAmongServers(security) : security.settings.serverName,
    },
  };
}

type AuthorityListener = experimental.CaCertificateUpdateListener;
type KeyPairListener = experimental.IdentityCertificateUpdateListener;

/** Tells grpc-js the certificates of a {@link TransportSecurity}, now and after each change. */
class CurrentCertificates implements experimental.CertificateProvider {
  private readonly unfollow = new Map<AuthorityListener | KeyPairListener, () => void>();

  constructor(private readonly security: TransportSecurity) {}

  addCaCertificateListener(listener: AuthorityListener): void {
    this.add(listener, () =>
      listener({ caCertificate: Buffer.from(trustAnchors(this.security.authorities).join('\n')) }),
    );
  }

  addIdentityCertificateListener(listener: KeyPairListener): void {
    this.add(listener, () => {
      const pair = this.security.dialedKeyPair;
      if (pair) listener({ certificate: Buffer.from(pair.certificate), privateKey: Buffer.from(pair.privateKey) });
    });
  }

  removeCaCertificateListener(listener: AuthorityListener): void {
    this.remove(listener);
  }

  removeIdentityCertificateListener(listener: KeyPairListener): void {
    this.remove(listener);
  }

  private add(listener: AuthorityListener | KeyPairListener, tell: () => void): void {
    this.unfollow.set(listener, this.security.follow(tell));
    tell();
  }

  private remove(listener: AuthorityListener | KeyPairListener): void {
    this.unfollow.get(listener)?.();
    this.unfollow.delete(listener);
  }
}
