import {
  anything,
  bool,
  duration,
  int,
  list,
  map,
  omitEmpty,
  optional,
  record,
  text,
  uint32,
  type ValueOf,
} from '@tribune/http-api';
import { firstProblem, listOf, nameText } from '../kind';

/** Settings of proxies that several kinds share. */
export const meshGateway = record('MeshGatewayConfig', { Mode: omitEmpty(text) });

export const transparentProxy = record('TransparentProxyConfig', {
  OutboundListenerPort: omitEmpty(int),
  DialedDirectly: omitEmpty(bool),
});

export const expose = record('ExposeConfig', {
  Checks: omitEmpty(bool),
  Paths: omitEmpty(
    list(
      record('ExposePath', {
        ListenerPort: omitEmpty(int),
        Path: omitEmpty(text),
        LocalPathPort: omitEmpty(int),
        Protocol: omitEmpty(text),
        ParsedFromCheck: omitEmpty(bool),
      }),
    ),
  ),
});

export const accessLogs = record('AccessLogsConfig', {
  Enabled: omitEmpty(bool),
  DisableListenerLogs: omitEmpty(bool),
  Type: omitEmpty(text),
  Path: omitEmpty(text),
  JSONFormat: omitEmpty(text),
  TextFormat: omitEmpty(text),
});

export function accessLogsProblem(logs: ValueOf<typeof accessLogs>): string | undefined {
  if (!['', 'file', 'stderr', 'stdout'].includes(logs.Type)) return `invalid access log type: ${logs.Type}`;
  if (logs.Type === 'file' && logs.Path === '') return 'path must be specified when using file type access logs';
  if (logs.JSONFormat !== '' && logs.TextFormat !== '')
    return 'cannot specify both access log JSONFormat and TextFormat';
  if (logs.Type !== 'file' && logs.Path !== '') return 'path is only valid for file type access logs';
  return logs.JSONFormat === '' ? undefined : jsonProblem(logs.JSONFormat);
}

function jsonProblem(format: string): string | undefined {
  try {
    JSON.parse(format);
    return undefined;
  } catch (error) {
    const { message } = error as Error;
    // Node names the position, but its words for a text that is cut off differ from version to version.
    const position = Number(/at position (\d+)/.exec(message)?.[1] ?? format.length);
    const isCutOff = position >= format.length || message.startsWith('Unterminated string');
    return `invalid access log json for JSON format: ${isCutOff ? 'unexpected end of JSON input' : message}`;
  }
}

export const headerModifiers = record('HTTPHeaderModifiers', {
  Add: omitEmpty(map(text)),
  Set: omitEmpty(map(text)),
  Remove: omitEmpty(list(text)),
});
export type HeaderModifiers = ValueOf<typeof headerModifiers>;

export const passiveHealthCheck = record('PassiveHealthCheck', {
  Interval: omitEmpty(duration),
  MaxFailures: omitEmpty(uint32),
  EnforcingConsecutive5xx: optional(uint32),
  EnforcingConsecutiveGatewayFailure: optional(uint32),
  Consecutive5xx: optional(uint32),
  ConsecutiveGatewayFailure: optional(uint32),
  MaxEjectionPercent: optional(uint32),
  BaseEjectionTime: optional(duration),
});

const limits = {
  MaxConnections: optional(int),
  MaxPendingRequests: optional(int),
  MaxConcurrentRequests: optional(int),
};
export const upstreamLimits = record('UpstreamLimits', limits);

/** Those of API gateways, for all services or for one. */
export const gatewayLimits = record('UpstreamLimits', { ...limits, PassiveHealthCheck: optional(passiveHealthCheck) });
type GatewayLimits = ValueOf<typeof gatewayLimits>;

export const upstreamConfig = record('UpstreamConfig', {
  Name: omitEmpty(nameText),
  Peer: text,
  EnvoyListenerJSON: omitEmpty(text),
  EnvoyClusterJSON: omitEmpty(text),
  Protocol: omitEmpty(text),
  ConnectTimeoutMs: omitEmpty(int),
  Limits: optional(upstreamLimits),
  PassiveHealthCheck: optional(passiveHealthCheck),
  MeshGateway: meshGateway,
  BalanceOutboundConnections: omitEmpty(text),
});
export type UpstreamConfig = ValueOf<typeof upstreamConfig>;

export const normalizedUpstream = (upstream: UpstreamConfig): UpstreamConfig => ({
  ...upstream,
  Protocol: upstream.Protocol.toLowerCase(),
  ConnectTimeoutMs: Math.max(upstream.ConnectTimeoutMs, 0),
});

/** Problems of the values, without those of the name. */
export function upstreamProblem({
  PassiveHealthCheck,
  Limits,
  BalanceOutboundConnections,
}: UpstreamConfig): string | undefined {
  const problems = [
    PassiveHealthCheck && passiveHealthCheckProblem(PassiveHealthCheck),
    Limits && limitsProblem(Limits),
    isConnectionBalance(BalanceOutboundConnections)
      ? undefined
      : `invalid value for balance_outbound_connections: ${BalanceOutboundConnections}`,
  ];
  return listOf(problems.filter((problem) => typeof problem === 'string'));
}

export const isConnectionBalance = (value: string): boolean => value === '' || value === 'exact_balance';

function passiveHealthCheckProblem(check: ValueOf<typeof passiveHealthCheck>): string | undefined {
  const isPercentage = (value: number | null): boolean => value === null || value <= 100;
  const isCount = (value: number | null): boolean => value === null || value >= 1;
  return firstProblem(
    () => (check.Interval < 0 ? 'passive health check interval cannot be negative' : undefined),
    () =>
      isPercentage(check.EnforcingConsecutive5xx)
        ? undefined
        : 'passive health check enforcing_consecutive_5xx must be a percentage between 0 and 100',
    () =>
      isPercentage(check.EnforcingConsecutiveGatewayFailure)
        ? undefined
        : 'passive health check enforcing_consecutive_gateway_failure must be a percentage between 0 and 100',
    () => (isCount(check.Consecutive5xx) ? undefined : 'passive health check consecutive_5xx must be greater than 0'),
    () =>
      isCount(check.ConsecutiveGatewayFailure)
        ? undefined
        : 'passive health check consecutive_gateway_failure must be greater than 0',
    () =>
      isPercentage(check.MaxEjectionPercent)
        ? undefined
        : 'passive health check max_ejection_percent must be a percentage between 0 and 100',
    () =>
      (check.BaseEjectionTime ?? 0) < 0 ? 'passive health check base_ejection_time cannot be negative' : undefined,
  );
}

export const gatewayLimitsProblem = (limits: GatewayLimits | null): string | undefined =>
  limits
    ? (limitsProblem(limits) ?? (limits.PassiveHealthCheck && passiveHealthCheckProblem(limits.PassiveHealthCheck))) ||
      undefined
    : undefined;

function limitsProblem(limits: ValueOf<typeof upstreamLimits>): string | undefined {
  if ((limits.MaxConnections ?? 0) < 0) return 'max connections cannot be negative';
  if ((limits.MaxPendingRequests ?? 0) < 0) return 'max pending requests cannot be negative';
  return (limits.MaxConcurrentRequests ?? 0) < 0 ? 'max concurrent requests cannot be negative' : undefined;
}

export const envoyExtension = record('EnvoyExtension', {
  Name: text,
  Required: bool,
  Arguments: map(anything),
  ConsulVersion: text,
  EnvoyVersion: text,
});
export type EnvoyExtension = ValueOf<typeof envoyExtension>;

const MUTUAL_TLS_MODES = ['', 'strict', 'permissive'];

export const mutualTlsProblem = (mode: string): string | undefined =>
  MUTUAL_TLS_MODES.includes(mode)
    ? undefined
    : `Invalid MutualTLSMode ${JSON.stringify(mode)}. Must be one of "", "strict", or "permissive".`;
