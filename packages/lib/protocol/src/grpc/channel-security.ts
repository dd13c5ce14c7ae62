import { isIP } from 'node:net';
import { checkServerIdentity, type ConnectionOptions } from 'node:tls';
import type { ChannelCredentials } from '@grpc/grpc-js';
import { withTrust, type Security, type TransportSecurity } from '@tribune/platform';
import { PlainCredentials } from './abortable-credentials';
import { TlsCredentials } from './tls-credentials';

/** A server asks the other servers for this name in the TLS handshake. It proves nothing, and only spares it the wait for its turn. */
export const nameAmongServers = ({ settings }: TransportSecurity): string => `raft.${settings.serverName}`;

const authoritiesOf = (security: TransportSecurity): readonly string[] =>
  security.protocol === 'internal_rpc' && security.verifiesServerName
    ? security.serverAuthorities
    : security.authorities;

/** How a channel connects: each new connection uses the current settings and certificates. */
export function channelCredentials(security: Security, isAmongServers = false): ChannelCredentials {
  if (security === 'plain') return new PlainCredentials();
  const servername = isAmongServers ? nameAmongServers(security) : security.settings.serverName;
  const current = (): ConnectionOptions => ({
    // The system's authorities stay out of the context, also if the agent has none of its own.
    ...withTrust({ ...security.clientOptions(authoritiesOf(security)), rejectUnauthorized: false }),
    // Only an agent that asks servers for its first certificate may have no authorities.
    rejectUnauthorized: security.authorities.length > 0,
    // An IP address is never sent as server name (RFC 6066, 3).
    servername: isIP(servername) ? '' : servername,
    // The name is that of the role, not of the host: agents find one another by address.
    checkServerIdentity: (_host, certificate) =>
      security.verifiesServerName ? checkServerIdentity(security.settings.serverName, certificate) : undefined,
  });
  return new TlsCredentials(current, security);
}
