import { int, jwtRequirement, list, optional, quoteGo, record, text, uint32, type ValueOf } from '@tribune/http-api';
import { firstProblem, head, listOf, meta, metaProblems, type Kind } from '../kind';
import { gatewayTls, gatewayTlsProblem, secretDiscovery } from '../settings/gateway-tls';
import { hasInnerWildcard } from '../settings/host-name';
import { reference, status, withStatusOf } from '../settings/resource';
import { isHttpLike } from '../settings/protocol';
import { jwtProblem } from '../settings/permission';
import { tlsProblem } from '../settings/tls';
import { gatewayLimits, gatewayLimitsProblem } from './proxy-settings';

const policy = record('APIGatewayPolicy', { JWT: optional(jwtRequirement) });

const listener = record('APIGatewayListener', {
  Name: text,
  Hostname: text,
  Port: int,
  Protocol: text,
  TLS: record('APIGatewayTLSConfiguration', {
    Certificates: list(reference),
    SDS: optional(secretDiscovery),
    MaxVersion: text,
    MinVersion: text,
    CipherSuites: list(text),
  }),
  /** Comes before what routes say. */
  Override: optional(policy),
  /** For routes that say nothing. */
  Default: optional(policy),
  MaxRequestHeadersKB: optional(uint32),
});
type Listener = ValueOf<typeof listener>;
type SecretDiscovery = ValueOf<typeof secretDiscovery>;

const type = record('APIGatewayConfigEntry', {
  ...head,
  TLS: gatewayTls,
  Listeners: list(listener),
  Defaults: optional(gatewayLimits),
  Status: status,
  ...meta,
});
export type ApiGateway = ValueOf<typeof type>;

const INLINE = 'inline-certificate';
const CERTIFICATE_KINDS = ['file-system-certificate', INLINE];

/** Lets requests in that its routes match. */
export const apiGateway: Kind<ApiGateway> = {
  kind: 'api-gateway',
  type,
  normalize: (entry) => ({ ...entry, Listeners: entry.Listeners?.map(normalized) ?? null }),
  problemOf: ({ Meta, TLS, Defaults, Listeners }) =>
    firstProblem(
      () => listOf(metaProblems(Meta)),
      () => gatewayTlsProblem(TLS) ?? secretProblem(TLS.SDS, false, '(gateway)'),
      () => gatewayLimitsProblem(Defaults),
      () => (Listeners?.length ? undefined : 'api gateway must have at least one listener'),
      () => namesProblem(Listeners ?? []),
      () => sharedPortProblem(Listeners ?? []),
      ...(Listeners ?? []).map((one) => () => listenerProblem(one, Boolean(TLS.SDS?.ClusterName))),
    ),
  replace: withStatusOf,
  added: ['TLS'],
};

const normalized = (one: Listener): Listener => ({
  ...one,
  Protocol: one.Protocol.toLowerCase(),
  TLS: {
    ...one.TLS,
    Certificates: one.TLS.Certificates?.map((given) => ({ ...given, Kind: given.Kind || INLINE })) ?? null,
  },
});

const LISTENER_NAME = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

function namesProblem(listeners: readonly Listener[]): string | undefined {
  const found = new Set<string>();
  for (const { Name } of listeners) {
    if (!LISTENER_NAME.test(Name))
      return `listener name ${quoteGo(Name)} is invalid, must be at least 1 character and contain only letters, numbers, or dashes`;
    if (found.has(Name)) return `found multiple listeners with the name ${quoteGo(Name)}`;
    found.add(Name);
  }
  return undefined;
}

/** Listeners on the same port become one. */
function sharedPortProblem(listeners: readonly Listener[]): string | undefined {
  const byPort = new Map<number, Listener>();
  for (const one of listeners) {
    const other = byPort.get(one.Port);
    if (other && (other.Hostname !== one.Hostname || other.Protocol !== one.Protocol))
      return `listeners ${quoteGo(other.Name)} and ${quoteGo(one.Name)} cannot be merged`;
    byPort.set(one.Port, one);
  }
  return undefined;
}

/** Envoy needs to know the cluster that has the certificate. */
function secretProblem(given: SecretDiscovery | null, hasCluster: boolean, where: string): string | undefined {
  if (!given) return undefined;
  const { ClusterName, CertResource } = given;
  return CertResource !== '' && ClusterName === '' && !hasCluster
    ? `TLS.SDS.ClusterName is required if CertResource is set ${where}`
    : undefined;
}

function listenerSecretProblem({ Name, TLS }: Listener, hasCluster: boolean): string | undefined {
  if (!TLS.SDS) return undefined;
  const where = `(listener ${quoteGo(Name)})`;
  if (TLS.SDS.ClusterName !== '' && TLS.SDS.CertResource === '')
    return `TLS.SDS.CertResource is required if ClusterName is set ${where}`;
  if (TLS.Certificates?.length) return `listener ${quoteGo(Name)} cannot specify both TLS.Certificates and TLS.SDS`;
  return secretProblem(TLS.SDS, hasCluster, where);
}

function listenerProblem(given: Listener, hasCluster: boolean): string | undefined {
  const { Protocol, Hostname, Port, TLS } = given;
  if (Protocol !== 'tcp' && !isHttpLike(Protocol))
    return `unsupported listener protocol ${quoteGo(Protocol)}, must be one of 'tcp', or 'http'`;
  if (Protocol === 'tcp' && Hostname !== '') return 'hostname specification is not supported when using TCP';
  if (Port <= 0 || Port > 65_535) return `listener port ${Port} not in the range 1-65535`;
  if (hasInnerWildcard(Hostname))
    return `host ${quoteGo(Hostname)} is not valid, a wildcard specifier is only allowed as the left-most label`;
  for (const { Kind: kind, Name } of TLS.Certificates ?? []) {
    if (!CERTIFICATE_KINDS.includes(kind))
      return `unsupported certificate kind: ${quoteGo(kind)}, must be 'file-system-certificate' or 'inline-certificate'`;
    if (Name === '') return 'certificate reference must have a name';
  }
  return (
    listenerSecretProblem(given, hasCluster) ??
    jwtProblem(given.Override?.JWT) ??
    jwtProblem(given.Default?.JWT) ??
    tlsProblem({ min: TLS.MinVersion, max: TLS.MaxVersion, cipherSuites: TLS.CipherSuites })
  );
}
