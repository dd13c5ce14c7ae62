import type { CheckDefinition } from '@tribune/model';
import type { AddressGuard } from '@tribune/platform';
import { OUTPUT_BYTES_MAX } from '../core/output';
import { dockerProbe } from './docker/docker-probe';
import { grpcProbe } from './grpc/grpc-probe';
import { guardedProbe } from './guarded-probe';
import { h2pingProbe } from './h2ping/h2ping-probe';
import { httpProbe } from './http/http-probe';
import { osServiceProbe } from './os-service/os-service-probe';
import { timeoutMsOf, type AgentTls, type Probe } from './probe';
import { SCRIPT_TIMEOUT_MS, scriptProbe } from './script/script-probe';
import { tcpProbe } from './tcp/tcp-probe';
import { udpProbe } from './udp/udp-probe';

/** The kinds of checks, with Consul's names for `Type`. */
export type CheckKind =
  | 'http'
  | 'tcp'
  | 'udp'
  | 'grpc'
  | 'h2ping'
  | 'script'
  | 'docker'
  | 'os_service'
  | 'ttl'
  | 'alias';

/** Consul's order of precedence when a definition has several fields. */
export function kindOf(check: CheckDefinition): CheckKind {
  if (check.ttlNs > 0) return 'ttl';
  if (check.http !== '') return 'http';
  if (check.tcp !== '') return 'tcp';
  if (check.udp !== '') return 'udp';
  if (check.grpc !== '') return 'grpc';
  if (check.h2ping !== '') return 'h2ping';
  if (check.osService !== '') return 'os_service';
  if (check.dockerContainerId !== '') return 'docker';
  if (check.args.length > 0) return 'script';
  return 'alias';
}

/** Whether a check connects to an address that its definition names. */
export const connects = (check: CheckDefinition): boolean =>
  ['http', 'tcp', 'udp', 'grpc', 'h2ping'].includes(kindOf(check));

export interface ProbeLimits {
  /** The agent's `check_output_max_size`; a check may have a lower limit. */
  readonly outputBytesMax: number;
  readonly dockerHost: string;
  readonly agentTls?: AgentTls;
  /** With it, checks reach only the addresses that it returns, and run no programs. */
  readonly guard?: AddressGuard;
}

export const outputBytesMaxOf = (check: CheckDefinition, agentMax = OUTPUT_BYTES_MAX): number =>
  check.outputMaxSize > 0 ? Math.min(check.outputMaxSize, agentMax) : agentMax;

/** The probe of a definition that runs at intervals; undefined for `ttl` and `alias`. */
export function probeOf(check: CheckDefinition, limits: ProbeLimits): Probe | undefined {
  const kind = kindOf(check);
  if (!limits.guard || kind === 'http') return directProbeOf(check, limits, grpcAuthorityOf(check));
  if (kind !== 'tcp' && kind !== 'udp' && kind !== 'grpc' && kind !== 'h2ping') return undefined;
  return guardedProbe(check[kind], limits.guard, ({ target, host, authority }) => {
    const resolved = { ...check, [kind]: target, tlsServerName: check.tlsServerName || host };
    return directProbeOf(resolved, limits, grpcAuthorityOf(check, authority))!;
  });
}

/** As in grpc-go, the name that is expected in the certificate comes first. */
const grpcAuthorityOf = ({ grpcUseTls, tlsServerName }: CheckDefinition, named?: string): string | undefined =>
  (grpcUseTls && tlsServerName) || named;

function directProbeOf(check: CheckDefinition, limits: ProbeLimits, authority?: string): Probe | undefined {
  const timeoutMs = timeoutMsOf(check.timeoutNs);
  const outputBytesMax = outputBytesMaxOf(check, limits.outputBytesMax);
  const { agentTls } = limits;
  const tls = { tlsServerName: check.tlsServerName, tlsSkipVerify: check.tlsSkipVerify, agentTls };
  switch (kindOf(check)) {
    case 'http':
      return httpProbe({ ...check, ...tls, url: check.http, guard: limits.guard, timeoutMs, outputBytesMax });
    case 'tcp':
      return tcpProbe({ ...tls, target: check.tcp, useTls: check.tcpUseTls, timeoutMs });
    case 'udp':
      return udpProbe({ target: check.udp, timeoutMs });
    case 'grpc':
      return grpcProbe({ ...tls, target: check.grpc, authority, useTls: check.grpcUseTls, timeoutMs, outputBytesMax });
    case 'h2ping':
      return h2pingProbe({ ...tls, target: check.h2ping, useTls: check.h2pingUseTls, timeoutMs });
    case 'script':
      return scriptProbe({
        args: check.args,
        timeoutMs: timeoutMsOf(check.timeoutNs, SCRIPT_TIMEOUT_MS),
        outputBytesMax,
      });
    case 'docker': {
      const { dockerHost } = limits;
      return dockerProbe({
        container: check.dockerContainerId,
        // As in Consul, `shell` has no effect on `args`.
        args: check.args,
        dockerHost,
        timeoutMs: timeoutMsOf(check.timeoutNs, SCRIPT_TIMEOUT_MS),
        outputBytesMax,
      });
    }
    case 'os_service':
      return osServiceProbe(check.osService);
    case 'ttl':
    case 'alias':
      return undefined;
  }
}
