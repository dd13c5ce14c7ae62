import { isDeepStrictEqual } from 'node:util';
import { openHealthProbe, type HealthProbeClient } from '@tribune/protocol';
import { critical, passing, withLocalHost, type AgentTls, type Probe } from '../probe';

export interface GrpcProbeOptions {
  /** `host:port`, or `host:port/service`. */
  readonly target: string;
  /** The `host:port` that the target was resolved from. */
  readonly authority?: string | undefined;
  readonly useTls: boolean;
  readonly tlsServerName: string;
  readonly tlsSkipVerify: boolean;
  /** `enable_agent_tls_for_checks` */
  readonly agentTls?: AgentTls;
  readonly timeoutMs: number;
}

/** Calls `grpc.health.v1.Health/Check`; only SERVING is passing. The channel is reused between runs. */
export function grpcProbe(options: GrpcProbeOptions): Probe {
  const { target, timeoutMs } = options;
  const [address, ...service] = withLocalHost(target).split('/');
  let client: HealthProbeClient | undefined;
  let agentTls: ReturnType<AgentTls> | undefined;
  const close = (): void => {
    client?.close();
    client = undefined;
  };
  return {
    async run() {
      const currentTls = options.agentTls?.();
      // A channel keeps the certificates that it was opened with.
      if (!isDeepStrictEqual(currentTls, agentTls)) close();
      agentTls = currentTls;
      client ??= openHealthProbe({ ...options, address: address!, agentTls });
      const result = await client.check(service.join('/'), timeoutMs);
      // The service may be back at the same address while the connection is still waiting for its predecessor.
      if (result.kind === 'failed' && result.code === 'DeadlineExceeded') close();
      if (result.kind === 'failed')
        return critical(`rpc error: code = ${result.code} desc = ${describe(result.details)}`);
      return result.serving
        ? passing(`gRPC check ${target}: success`)
        : critical("gRPC application didn't report service healthy");
    },
    close,
  };
}

/**
 * Errors of grpc-js for failed connections contain the time of the last attempt, so that each text would be written to
 * the catalog as a change. These are the texts of grpc-go, which do not change.
 */
function describe(details: string): string {
  if (details.startsWith('Deadline exceeded after')) return 'context deadline exceeded';
  const unresolved = /^Name resolution failed for target dns:(.+):\d+/.exec(details);
  if (unresolved) return dialing(`dial tcp: lookup ${unresolved[1]}: no such host`);
  const refused = /connect ECONNREFUSED (\S+?)\.? /.exec(details);
  if (refused) return dialing(`dial tcp ${refused[1]}: connect: connection refused`);
  return details.startsWith('No connection established') ? 'connection closed' : details;
}

const dialing = (failure: string): string => `connection error: desc = "transport: Error while dialing ${failure}"`;
