import type { SecureContextOptions } from 'node:tls';
import { splitHostPort, withTrust } from '@tribune/platform';
import { expectedServer } from '@tribune/platform/http';
import { TlsCredentials } from './tls-credentials';

export interface ProbeTls {
  /** `host:port` */
  readonly address: string;
  /** Name to expect in the certificate; '' for the host's. */
  readonly tlsServerName: string;
  readonly tlsSkipVerify: boolean;
  /** Authorities and a certificate to use; otherwise those of the system, and none. */
  readonly agentTls?: SecureContextOptions;
}

/** Returns the credentials for TLS to a service of a user. */
export function probeCredentials({ address, tlsServerName, tlsSkipVerify, agentTls }: ProbeTls): TlsCredentials {
  const options = withTrust({
    ...expectedServer(tlsServerName, splitHostPort(address)?.host),
    ...agentTls,
    rejectUnauthorized: !tlsSkipVerify,
  });
  return new TlsCredentials(() => options);
}
