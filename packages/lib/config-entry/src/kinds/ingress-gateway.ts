import { int, list, omitEmpty, optional, quoteGo, record, text, uint32, type ValueOf } from '@tribune/http-api';
import { isWildcard } from '@tribune/model';
import { firstProblem, head, listOf, meta, metaProblems, nameText, type Kind } from '../kind';
import { hasInnerWildcard, isDomainName } from '../settings/host-name';
import { gatewayTls, gatewayTlsProblem, secretDiscovery, serviceTls, type GatewayTls } from '../settings/gateway-tls';
import { isHttpLike } from '../settings/protocol';
import { headerModifiers, passiveHealthCheck, type HeaderModifiers } from './proxy-settings';

const service = record('IngressService', {
  Name: nameText,
  Hosts: list(text),
  TLS: optional(serviceTls),
  RequestHeaders: optional(headerModifiers),
  ResponseHeaders: optional(headerModifiers),
  MaxConnections: omitEmpty(uint32),
  MaxPendingRequests: omitEmpty(uint32),
  MaxConcurrentRequests: omitEmpty(uint32),
  PassiveHealthCheck: optional(passiveHealthCheck),
  ...meta,
});
type Service = ValueOf<typeof service>;

const listener = record('IngressListener', {
  Port: int,
  Protocol: text,
  TLS: optional(gatewayTls),
  Services: list(service),
});
type Listener = ValueOf<typeof listener>;

const type = record('IngressGatewayConfigEntry', {
  ...head,
  TLS: gatewayTls,
  Listeners: list(listener),
  Defaults: optional(
    record('IngressServiceConfig', {
      MaxConnections: uint32,
      MaxPendingRequests: uint32,
      MaxConcurrentRequests: uint32,
      PassiveHealthCheck: optional(passiveHealthCheck),
    }),
  ),
  ...meta,
});
export type IngressGateway = ValueOf<typeof type>;

const PROTOCOLS = ['tcp', 'http', 'http2', 'grpc'];

/** Lets requests from outside of the mesh in. */
export const ingressGateway: Kind<IngressGateway> = {
  kind: 'ingress-gateway',
  type,
  normalize: (entry) => ({
    ...entry,
    Listeners:
      entry.Listeners?.map((one) => ({ ...one, Protocol: one.Protocol === '' ? 'tcp' : one.Protocol.toLowerCase() })) ??
      null,
  }),
  problemOf: (entry) =>
    firstProblem(
      () => listOf(metaProblems(entry.Meta)),
      () => gatewayTlsProblem(entry.TLS),
      () => listenersProblem(entry),
    ),
  relatedServices: (entry) =>
    (entry.Listeners ?? []).flatMap(({ Services }) =>
      (Services ?? []).map(({ Name }) => Name).filter((name) => !isWildcard(name)),
    ),
};

function listenersProblem(entry: IngressGateway): string | undefined {
  const ports = new Set<number>();
  for (const one of entry.Listeners ?? []) {
    if (ports.has(one.Port)) return `port ${one.Port} declared on two listeners`;
    ports.add(one.Port);
    const problem = listenerProblem(one) ?? servicesProblem(entry, one);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function listenerProblem({ Port, Protocol, Services, TLS }: Listener): string | undefined {
  if (!PROTOCOLS.includes(Protocol))
    return `protocol must be 'tcp', 'http', 'http2', or 'grpc'. '${Protocol}' is an unsupported protocol`;
  if (!Services?.length) return `No service declared for listener with port ${Port}`;
  if (!isHttpLike(Protocol) && Services.length > 1)
    return `Multiple services per listener are only supported for L7 protocols, 'http', 'grpc' and 'http2'${onPort(Port)}`;
  return TLS ? gatewayTlsProblem(TLS) : undefined;
}

const onPort = (port: number): string => ` (listener on port ${port})`;

function servicesProblem(entry: IngressGateway, owner: Listener): string | undefined {
  const names = new Set<string>();
  const hosts = new Set<string>();
  for (const one of owner.Services ?? []) {
    const problem = serviceProblem(owner, one);
    if (problem !== undefined) return problem;
    if (names.has(one.Name)) return `Service ${one.Name} cannot be added multiple times${onPort(owner.Port)}`;
    names.add(one.Name);
    const secretProblem = secretsProblem(entry.TLS, owner, one);
    if (secretProblem !== undefined) return secretProblem;
    for (const host of one.Hosts ?? []) {
      if (hosts.has(host)) return `Hosts must be unique within a specific listener${onPort(owner.Port)}`;
      hosts.add(host);
      const unfit = hostProblem(entry.TLS.Enabled, host);
      if (unfit !== undefined) return unfit;
    }
  }
  return undefined;
}

function serviceProblem({ Port, Protocol }: Listener, one: Service): string | undefined {
  const hasHosts = (one.Hosts ?? []).length > 0;
  const where = ` (service ${quoteGo(one.Name)} on listener on port ${Port})`;
  for (const [title, headers] of Object.entries({ request: one.RequestHeaders, response: one.ResponseHeaders }))
    if (hasRules(headers) && !isHttpLike(Protocol))
      return `${title} headers only valid for http, http2 and grpc protocols${where}`;
  if (Protocol === 'tcp' && isWildcard(one.Name))
    return `Wildcard service name is only valid for protocol = 'http'${onPort(Port)}`;
  if (Protocol === 'tcp' && hasHosts)
    return `Associating hosts to a service is not supported for the ${Protocol} protocol${onPort(Port)}`;
  if (one.Name === '') return `Service name cannot be blank${onPort(Port)}`;
  return isWildcard(one.Name) && hasHosts
    ? `Associating hosts to a wildcard service is not supported${onPort(Port)}`
    : undefined;
}

const hasRules = (headers: HeaderModifiers | null): boolean =>
  Object.values(headers ?? {}).some((rules) => Object.keys(rules ?? {}).length > 0);

/** Certificates and the cluster that serves them can be set for the gateway, a listener and a service. */
function secretsProblem(gateway: GatewayTls, owner: Listener, one: Service): string | undefined {
  const where = onPort(owner.Port);
  const outer = gateway.SDS ?? secretDiscovery.zero;
  const inner = owner.TLS?.SDS ?? secretDiscovery.zero;
  const own = one.TLS?.SDS ?? secretDiscovery.zero;
  if (outer.ClusterName === '' && outer.CertResource !== '')
    return 'TLS.SDS.ClusterName is required if CertResource is set';
  if (outer.ClusterName !== '' && outer.CertResource === '' && inner.CertResource === '')
    return `TLS.SDS.CertResource is required if ClusterName is set for gateway${where}`;
  if (inner.ClusterName !== '' && inner.CertResource === '')
    return `TLS.SDS.CertResource is required if ClusterName is set for listener${where}`;
  const hasCluster = inner.ClusterName !== '' || outer.ClusterName !== '';
  if (inner.CertResource !== '' && !hasCluster) return `TLS.SDS.ClusterName is required if CertResource is set${where}`;
  if (own.CertResource === '') return undefined;
  const who = ` (service ${quoteGo(one.Name)} on listener on port ${owner.Port})`;
  if (!one.Hosts?.length) return `A service specifying TLS.SDS.CertResource must have at least one item in Hosts${who}`;
  return own.ClusterName === '' && !hasCluster
    ? `TLS.SDS.ClusterName is required if CertResource is set${who}`
    : undefined;
}

function hostProblem(hasTls: boolean, host: string): string | undefined {
  if (host === '*')
    return hasTls
      ? "Host '*' is not allowed when TLS is enabled, all hosts must be valid DNS records to add as a DNSSAN"
      : undefined;
  if (!isDomainName(host)) return `Host ${quoteGo(host)} must be a valid DNS hostname`;
  return hasInnerWildcard(host)
    ? `Host ${quoteGo(host)} is not valid, a wildcard specifier is only allowed as the leftmost label`
    : undefined;
}
