import { connect } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect as connectTls } from 'node:tls';
import type { AgentConfig, ListenAddress } from '@tribune/config';
import { splice, type Security } from '@tribune/platform';
import type { ApiAddress } from '@tribune/protocol';
import type { Listening } from './composition';

/** HTTP, or HTTPS if that is all there is. */
export function ownApi(
  { http, https }: AgentConfig,
  listening: Pick<Listening, 'http' | 'https'>,
  security: Security,
): ApiAddress {
  const [secure] = http.length > 0 ? [] : https;
  if (!secure || security === 'plain') return reached(http[0], listening.http);
  const { cert, key } = security.contextOptions();
  // It is this agent, which holds the port, whatever its certificate says.
  const tls = { cert, key, rejectUnauthorized: false };
  return { ...reached(secure, listening.https), tls };
}

function reached(address: ListenAddress | undefined, port: number): ApiAddress {
  if (address && 'path' in address) return { socketPath: address.path };
  const host = !address || address.host === '0.0.0.0' ? '127.0.0.1' : address.host === '::' ? '::1' : address.host;
  return { host, port };
}

/** Serves a connection of HTTP without TLS as if its client were on this machine. */
export function passToOwnApi({ tls, ...address }: ApiAddress, connection: Duplex): void {
  const target = 'socketPath' in address ? { path: address.socketPath } : address;
  splice(connection, tls ? connectTls({ ...target, ...tls }) : connect(target));
}
