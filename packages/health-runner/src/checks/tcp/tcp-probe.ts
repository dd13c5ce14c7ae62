import { addressProblem, dialErrorText, splitHostPort } from '@tribune/platform';
import { Attempt } from '../connection/attempt';
import { dial, dialTls, tlsOptionsOf, type TlsChoices } from '../connection/dial';
import { critical, passing, withLocalHost, type Probe } from '../probe';

export interface TcpProbeOptions extends TlsChoices {
  /** `host:port`; both address families are tried. */
  readonly target: string;
  /** Also requires a TLS handshake. */
  readonly useTls: boolean;
  readonly timeoutMs: number;
}

/** Passing when a connection can be established, with TLS if configured; no data is sent. */
export function tcpProbe(options: TcpProbeOptions): Probe {
  const { target, useTls, timeoutMs } = options;
  const address = splitHostPort(withLocalHost(target));
  const success = passing(`${useTls ? 'TCP+TLS' : 'TCP'} connect ${target}: Success`);
  return {
    async run(signal) {
      if (!address) return critical(addressProblem('tcp', target)!);
      const attempt = new Attempt(signal, timeoutMs);
      try {
        await (useTls ? dialTls(attempt, address, tlsOptionsOf(options, address.host)) : dial(attempt, address));
        return success;
      } catch (thrown) {
        return critical(attempt.isOverdue ? `dial tcp ${target}: i/o timeout` : dialErrorText('tcp', target, thrown));
      } finally {
        attempt.end();
      }
    },
  };
}
