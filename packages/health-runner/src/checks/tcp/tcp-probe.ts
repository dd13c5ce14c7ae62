import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { addressProblem, dialErrorText, foregroundClock, splitHostPort, withTrust } from '@tribune/platform';
import { expectedServer } from '@tribune/platform/http';
import { critical, passing, type AgentTls, type Probe } from '../probe';

export interface TcpProbeOptions {
  /** `host:port`; both address families are tried. */
  readonly target: string;
  /** Also requires a TLS handshake. */
  readonly useTls: boolean;
  /** Name expected in the certificate; '' for the host of the target. */
  readonly tlsServerName: string;
  readonly tlsSkipVerify: boolean;
  /** `enable_agent_tls_for_checks` */
  readonly agentTls?: AgentTls;
  readonly timeoutMs: number;
}

/** Passing when a connection can be established, with TLS if configured; no data is sent. */
export function tcpProbe(options: TcpProbeOptions): Probe {
  const { target, useTls, timeoutMs } = options;
  return {
    run: (signal) =>
      new Promise((resolve) => {
        const address = splitHostPort(target);
        if (!address) return resolve(critical(addressProblem('tcp', target)!));
        const to = { host: address.host || '127.0.0.1', port: address.port, autoSelectFamily: true };
        const socket = useTls ? openTls(to, options) : connect(to);
        const settle = (observation: ReturnType<typeof passing>): void => {
          limit.cancel();
          signal.removeEventListener('abort', abandon);
          socket.destroy();
          resolve(observation);
        };
        const abandon = (): void => settle(critical('check stopped'));
        const limit = foregroundClock.setTimer(timeoutMs, () => settle(critical(`dial tcp ${target}: i/o timeout`)));
        signal.addEventListener('abort', abandon, { once: true });
        socket.once(useTls ? 'secureConnect' : 'connect', () =>
          settle(passing(`${useTls ? 'TCP+TLS' : 'TCP'} connect ${target}: Success`)),
        );
        // Further errors may follow.
        socket.on('error', (error) => settle(critical(dialErrorText('tcp', target, error))));
        socket.once('close', () => settle(critical(`dial tcp ${target}: connection closed`)));
      }),
  };
}

interface Target {
  readonly host: string;
  readonly port: number;
  readonly autoSelectFamily: boolean;
}

const openTls = (to: Target, { tlsServerName, tlsSkipVerify, agentTls }: TcpProbeOptions): Socket =>
  connectTls(
    withTrust({
      ...to,
      ...agentTls?.(),
      ...expectedServer(tlsServerName, to.host),
      rejectUnauthorized: !tlsSkipVerify,
    }),
  );
