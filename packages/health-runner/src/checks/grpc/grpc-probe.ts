import type { Socket } from 'node:net';
import { dialErrorText, messageOf, splitHostPort } from '@tribune/platform';
import { openHealthProbe, type HealthProbeClient } from '@tribune/protocol';
import { Attempt } from '../connection/attempt';
import { tlsOptionsOf, type TlsChoices } from '../connection/dial';
import { critical, passing, withLocalHost, type Probe } from '../probe';

export interface GrpcProbeOptions extends TlsChoices {
  /** `host:port`, or `host:port/service`. */
  readonly target: string;
  /** @default the `host:port` of the target */
  readonly authority?: string | undefined;
  readonly useTls: boolean;
  readonly timeoutMs: number;
}

type Result = Awaited<ReturnType<HealthProbeClient['check']>>;

/** Calls `grpc.health.v1.Health/Check`; only SERVING is passing. Each run connects anew, because an old connection proves nothing. */
export function grpcProbe(options: GrpcProbeOptions): Probe {
  const { target, timeoutMs } = options;
  const [address = '', ...path] = withLocalHost(target).split('/');
  const { authority = address } = options;
  const host = splitHostPort(address)?.host ?? address;
  return {
    async run(signal) {
      const attempt = new Attempt(signal, timeoutMs);
      let client: HealthProbeClient | undefined;
      let refusal: string | undefined;
      const opened = (socket: Socket): void => {
        attempt.hold(socket, () => undefined).on('error', (error) => (refusal ??= handshakeFailure(address, error)));
      };
      try {
        const result = await attempt.step<Result>((resolve, reject) => {
          const tls = options.useTls ? tlsOptionsOf(options, host) : undefined;
          client = openHealthProbe({ address, authority, tls, opened });
          client.check(path.join('/'), timeoutMs).then(resolve, reject);
        });
        if (result.kind === 'failed') return failed(result.code, describe(result.details, refusal));
        if (result.status === 'SERVING') return passing(`gRPC check ${target}: success`);
        return critical(`gRPC ${target} serving status: ${result.status}`);
      } catch (thrown) {
        return failed(attempt.isOverdue ? 'DeadlineExceeded' : 'Canceled', messageOf(thrown));
      } finally {
        // This sends GOAWAY.
        client?.close();
        attempt.end();
      }
    },
  };
}

const failed = (code: string, reason: string): ReturnType<typeof critical> =>
  critical(`rpc error: code = ${code} desc = ${reason}`);

/** Returns nothing for an error of the system, which tells only that the connection has ended. */
function handshakeFailure(address: string, error: NodeJS.ErrnoException): string | undefined {
  if (error.code === undefined || /^E[A-Z]+$/.test(error.code)) return undefined;
  return `connection error: desc = "transport: authentication handshake failed: ${dialErrorText('tcp', address, error)}"`;
}

/**
 * Errors of grpc-js for failed connections contain the time of the last attempt, so that each text would be written to
 * the catalog as a change. These are the texts of grpc-go, which do not change.
 */
function describe(details: string, refusal: string | undefined): string {
  if (details.startsWith('Deadline exceeded after')) return 'context deadline exceeded';
  const unresolved = /^Name resolution failed for target dns:(.+):\d+/.exec(details);
  if (unresolved) return dialing(`dial tcp: lookup ${unresolved[1]}: no such host`);
  const refused = /connect ECONNREFUSED (\S+?)\.? /.exec(details);
  if (refused) return dialing(`dial tcp ${refused[1]}: connect: connection refused`);
  return details.startsWith('No connection established') ? (refusal ?? 'connection closed') : details;
}

const dialing = (failure: string): string => `connection error: desc = "transport: Error while dialing ${failure}"`;
