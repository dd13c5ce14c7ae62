import { connect, type SecureClientSessionOptions } from 'node:http2';
import { dialErrorText, foregroundClock, splitHostPort, withTrust } from '@tribune/platform';
import { expectedServer } from '@tribune/platform/http';
import { critical, passing, withLocalHost, type AgentTls, type Probe } from '../probe';

export interface H2PingProbeOptions {
  /** `host:port` */
  readonly target: string;
  /** Without TLS the connection uses HTTP/2 directly (h2c, prior knowledge). */
  readonly useTls: boolean;
  readonly tlsServerName: string;
  readonly tlsSkipVerify: boolean;
  /** `enable_agent_tls_for_checks` */
  readonly agentTls?: AgentTls;
  readonly timeoutMs: number;
}

/** Passing when a PING frame is answered (RFC 9113 §6.7). */
export function h2pingProbe(options: H2PingProbeOptions): Probe {
  const { target, useTls, timeoutMs } = options;
  const address = withLocalHost(target);
  return {
    run: (signal) =>
      new Promise((resolve) => {
        const session = useTls ? connect(`https://${address}`, tlsOf(options, address)) : connect(`http://${address}`);
        const settle = (observation: ReturnType<typeof passing>): void => {
          limit.cancel();
          signal.removeEventListener('abort', abandon);
          session.destroy();
          resolve(observation);
        };
        const abandon = (): void => settle(critical('check stopped'));
        const limit = foregroundClock.setTimer(timeoutMs, () =>
          settle(critical(`Failed to send HTTP2 ping: context deadline exceeded`)),
        );
        signal.addEventListener('abort', abandon, { once: true });
        session.on('error', (error) =>
          settle(critical(`Failed to dial to ${target}: ${dialErrorText('tcp', target, error)}`)),
        );
        session.on('close', () => settle(critical(`Failed to send HTTP2 ping: connection closed`)));
        session.once('connect', () => {
          // Node also reports the connection of a session that was destroyed meanwhile.
          if (session.destroyed) return;
          session.ping((failure) =>
            settle(
              failure
                ? critical(`Failed to send HTTP2 ping: ${failure.message}`)
                : passing('HTTP2 ping was successful'),
            ),
          );
        });
      }),
  };
}

const tlsOf = (
  { agentTls, tlsServerName, tlsSkipVerify }: H2PingProbeOptions,
  address: string,
): SecureClientSessionOptions =>
  withTrust({
    ...agentTls?.(),
    ...expectedServer(tlsServerName, splitHostPort(address)?.host),
    rejectUnauthorized: !tlsSkipVerify,
  });
