import { isIP } from 'node:net';
import { float32, int, list, omitEmpty, optional, record, text, uint32, type ValueOf } from '@tribune/http-api';
import { isWildcard } from '@tribune/model';
import { head, listOf, meta, metaProblems, type Kind } from '../kind';
import { isDomainName } from '../settings/host-name';
import { extensionProblems } from './envoy-extensions';
import {
  envoyExtension,
  expose,
  isConnectionBalance,
  meshGateway,
  mutualTlsProblem,
  normalizedUpstream,
  transparentProxy,
  upstreamConfig,
  upstreamProblem,
  type UpstreamConfig,
} from './proxy-settings';
import { rateLimitProblems, serviceRateLimits } from './service-rate-limits';

export const destination = record('DestinationConfig', { Addresses: omitEmpty(list(text)), Port: omitEmpty(int) });

const type = record('ServiceConfigEntry', {
  ...head,
  Protocol: text,
  Mode: omitEmpty(text),
  TransparentProxy: transparentProxy,
  MutualTLSMode: omitEmpty(text),
  MeshGateway: meshGateway,
  Expose: expose,
  ExternalSNI: omitEmpty(text),
  UpstreamConfig: optional(
    record('UpstreamConfiguration', {
      Overrides: omitEmpty(list(upstreamConfig)),
      Defaults: optional(upstreamConfig),
    }),
  ),
  Destination: optional(destination),
  MaxInboundConnections: omitEmpty(int),
  LocalConnectTimeoutMs: omitEmpty(int),
  LocalRequestTimeoutMs: omitEmpty(int),
  BalanceInboundConnections: omitEmpty(text),
  RateLimits: optional(serviceRateLimits),
  EnvoyExtensions: omitEmpty(list(envoyExtension)),
  ...meta,
  MaxRequestHeadersKB: optional(uint32),
  /** Not in Consul: below this share of healthy instances, answers keep those that were healthy last. */
  ProtectionThreshold: omitEmpty(float32),
});
export type ServiceDefaults = ValueOf<typeof type>;

const PROTOCOLS = ['', 'http', 'http2', 'grpc', 'tcp'];

/** Settings of all instances of a service, and of the proxies that reach it. */
export const serviceDefaults: Kind<ServiceDefaults> = {
  kind: 'service-defaults',
  type,
  normalize: (entry) => ({
    ...entry,
    Protocol: entry.Protocol.toLowerCase(),
    UpstreamConfig: entry.UpstreamConfig && {
      Overrides: entry.UpstreamConfig.Overrides?.map(normalizedUpstream) ?? null,
      Defaults: entry.UpstreamConfig.Defaults && normalizedUpstream(entry.UpstreamConfig.Defaults),
    },
  }),
  problemOf(entry) {
    if (entry.Name === '') return 'Name is required';
    if (isWildcard(entry.Name)) return 'service-defaults name must be the name of a service, and not a wildcard';
    const problems = [...metaProblems(entry.Meta), ...valueProblems(entry)];
    // As in Consul, the rest is only checked when the two are not mixed.
    if (entry.UpstreamConfig && entry.Destination)
      return listOf([...problems, 'UpstreamConfig and Destination are mutually exclusive for service defaults']);
    problems.push(...upstreamProblems(entry.UpstreamConfig), ...destinationProblems(entry.Destination));
    problems.push(...rateLimitProblems(entry.RateLimits), ...extensionProblems(entry.EnvoyExtensions));
    return mutualTlsProblem(entry.MutualTLSMode) ?? listOf(problems);
  },
};

function valueProblems(entry: ServiceDefaults): readonly string[] {
  const { BalanceInboundConnections, Protocol, ProtectionThreshold } = entry;
  return [
    ...(isConnectionBalance(BalanceInboundConnections)
      ? []
      : [`invalid value for balance_inbound_connections: ${BalanceInboundConnections}`]),
    ...(PROTOCOLS.includes(Protocol) ? [] : [`invalid value for protocol: ${Protocol}`]),
    ...(ProtectionThreshold >= 0 && ProtectionThreshold <= 1
      ? []
      : [`ProtectionThreshold must be between 0 and 1, but is ${ProtectionThreshold}`]),
  ];
}

function upstreamProblems(config: ServiceDefaults['UpstreamConfig']): readonly string[] {
  const overrides = (config?.Overrides ?? []).flatMap((override) => {
    const problem = nameProblem(override) ?? upstreamProblem(override);
    const name = override.Name === '' ? ':' : `${override.Name}:${override.Peer}`;
    return problem === undefined ? [] : [`error in upstream override for ${name}: ${problem}`];
  });
  const { Defaults } = config ?? {};
  if (!Defaults) return overrides;
  const problem = Defaults.Name === '' ? upstreamProblem(Defaults) : 'Name must be empty';
  return problem === undefined ? overrides : [...overrides, `error in upstream defaults: ${problem}`];
}

function nameProblem({ Name }: UpstreamConfig): string | undefined {
  if (Name === '') return 'Name is required';
  return isWildcard(Name) ? 'Wildcard name is not supported' : undefined;
}

function destinationProblems(destination: ServiceDefaults['Destination']): readonly string[] {
  if (!destination) return [];
  const addresses = destination.Addresses ?? [];
  const problems = addresses.length === 0 ? ['Destination must contain at least one valid address'] : [];
  addresses.forEach((address, index) => {
    if (addresses.indexOf(address) < index) problems.push(`Duplicate address '${address}' is not allowed`);
    else if (isIP(address) === 0 && (!isDomainName(address) || address.includes('*')))
      problems.push(
        `Destination address '${address}' is invalid Could not validate address ${address} as an IP or Hostname`,
      );
  });
  const isPort = destination.Port >= 1 && destination.Port <= 65_535;
  return isPort ? problems : [...problems, `Invalid Port number ${destination.Port}`];
}
