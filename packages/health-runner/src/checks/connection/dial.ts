import { connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect as connectTls, type ConnectionOptions, type TLSSocket } from 'node:tls';
import { withTrust } from '@tribune/platform';
import { expectedServer } from '@tribune/platform/http';
import type { AgentTls } from '../probe';
import type { Attempt } from './attempt';

export interface TlsChoices {
  /** The name that the certificate must have; '' for the host of the target. */
  readonly tlsServerName: string;
  readonly tlsSkipVerify: boolean;
  /** `enable_agent_tls_for_checks` */
  readonly agentTls?: AgentTls | undefined;
}

/** Both address families of a name are tried. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/** Returns the options of a TLS connection to `host`. Checks with the same certificates share one context. */
export const tlsOptionsOf = ({ agentTls, tlsServerName, tlsSkipVerify }: TlsChoices, host: string): ConnectionOptions =>
  withTrust({ ...agentTls?.(), ...expectedServer(tlsServerName, host), rejectUnauthorized: !tlsSkipVerify });

export const dial = (attempt: Attempt, address: Address): Promise<Socket> =>
  attempt.step((resolve, reject) => {
    const socket: Socket = attempt.hold(connect(address, () => resolve(socket))).on('error', reject);
  });

/** Resolves after the handshake, with an address or over a proxy's tunnel. */
export const dialTls = (
  attempt: Attempt,
  to: Address | { readonly socket: Duplex },
  options: ConnectionOptions,
): Promise<TLSSocket> =>
  attempt.step((resolve, reject) => {
    const socket = attempt.hold(connectTls({ ...options, ...to }));
    socket.on('secureConnect', () => resolve(socket)).on('error', reject);
  });
