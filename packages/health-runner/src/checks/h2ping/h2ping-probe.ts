import type { Socket } from 'node:net';
import { addressProblem, dialErrorText, messageOf, splitHostPort } from '@tribune/platform';
import { Attempt } from '../connection/attempt';
import { dial, dialTls, tlsOptionsOf, type TlsChoices } from '../connection/dial';
import { CLOSED, http2Session } from '../connection/http2-session';
import { critical, passing, withLocalHost, type Probe } from '../probe';

export interface H2PingProbeOptions extends TlsChoices {
  /** `host:port` */
  readonly target: string;
  /** Without TLS the connection uses HTTP/2 directly (h2c, prior knowledge). */
  readonly useTls: boolean;
  readonly timeoutMs: number;
}

/** Passing when a PING frame is answered (RFC 9113 §6.7). */
export function h2pingProbe(options: H2PingProbeOptions): Probe {
  const { target, useTls, timeoutMs } = options;
  const named = withLocalHost(target);
  const address = splitHostPort(named) ?? splitHostPort(`${named}:${useTls ? 443 : 80}`);
  return {
    async run(signal) {
      if (!address) return critical(`Failed to dial to ${target}: ${addressProblem('tcp', target)}`);
      const attempt = new Attempt(signal, timeoutMs);
      let socket: Socket | undefined;
      try {
        socket = await (useTls
          ? dialTls(attempt, address, { ...tlsOptionsOf(options, address.host), ALPNProtocols: ['h2'] })
          : dial(attempt, address));
        await ping(attempt, socket);
        return passing('HTTP2 ping was successful');
      } catch (thrown) {
        if (socket) return critical(`HTTP2 ping failed: ${attempt.isOverdue ? messageOf(thrown) : CLOSED.message}`);
        return critical(`Failed to dial to ${target}: ${dialErrorText('tcp', target, thrown)}`);
      } finally {
        attempt.end();
      }
    },
  };
}

const ping = (attempt: Attempt, socket: Socket): Promise<void> =>
  attempt.step((resolve, reject) => {
    const session = http2Session(attempt, socket, reject);
    session.once('connect', () => {
      // Node also reports the connection of a session that was destroyed meanwhile.
      if (!session.destroyed) session.ping((failure) => (failure ? reject(failure) : resolve()));
    });
  });
