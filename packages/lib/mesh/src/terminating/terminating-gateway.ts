import {
  defaultsOf,
  isSameName,
  protocolOf,
  resolverOf,
  serviceResolver,
  terminatingGateway,
  type GatewayService,
  type Intention,
  type JwtProvider,
  type ServiceResolver,
} from '@tribune/config-entry';
import { portNameOf, type NamedPort, type ServiceInstance } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { instanceSubsets, type InstanceSubset } from '../endpoint/subsets';
import { gatewayState, type GatewayState } from '../gateway/gateway-state';
import { servedBy } from '../gateway/served';
import { intentionsFor } from '../intentions';
import { jwtProvidersIn } from '../jwt-providers';
import { callingPeers } from '../peering/calling-peers';
import type { Peer } from '../peering/peers';
import type { Surroundings } from '../surroundings';
import { functionOf, type LambdaFunction } from '../upstream/function';
import { defaultPortName, instancesAt, linkedPort, portNames } from './outside-ports';

/** A service outside of the mesh, or a named port of one. The gateway is its proxy, and has its certificate. */
export interface TerminatedService {
  /** `<service>:<port>` for a named port. */
  readonly service: StoredName;
  /** The service in the certificate. */
  readonly identity: StoredName;
  /** In lower case; '' for the service as a whole. */
  readonly port: string;
  readonly protocol: string;
  /** Files with the certificates for TLS to the service, and its name. */
  readonly link: GatewayService;
  readonly intentions: readonly Intention[];
  /** Peered clusters whose services may call this one. */
  readonly callingPeers: readonly Peer[];
  /** Called instead of instances. */
  readonly function: LambdaFunction | undefined;
  readonly resolver: ServiceResolver;
  readonly subsets: readonly InstanceSubset[];
  /** Null: as for the whole gateway. */
  readonly maxRequestHeadersKb: number | null;
  /** Names or IP addresses, for a service that is not registered but has a `Destination`. */
  readonly destination: { readonly addresses: readonly string[]; readonly port: number } | undefined;
}

/** Lets the mesh reach services outside of it. */
export interface TerminatingGatewayState extends GatewayState {
  readonly kind: 'terminating-gateway';
  readonly services: readonly TerminatedService[];
  readonly jwtProviders: readonly JwtProvider[];
}

export function terminatingGatewayState(
  instance: ServiceInstance,
  surroundings: Surroundings,
): TerminatingGatewayState {
  const { configuration } = surroundings;
  const stored = configuration.storedNamed(terminatingGateway, instance.service);
  const links = stored ? configuration.once([stored, 'links'], () => servedBy(stored, surroundings)) : [];
  return {
    kind: 'terminating-gateway',
    ...gatewayState(instance, surroundings),
    services: links.flatMap((link) =>
      configuration.once([link, 'services'], () => linkedBy(link, links, surroundings)),
    ),
    jwtProviders: jwtProvidersIn(configuration),
  };
}

/** A link to a service leads to all its ports, but for those that the entry names itself. */
function linkedBy(
  link: GatewayService,
  links: readonly GatewayService[],
  surroundings: Surroundings,
): readonly TerminatedService[] {
  const service = link.Service.Name;
  const named = linkedPort(service, surroundings);
  const linkTo = (name: string) => links.find(({ Service }) => isSameName(Service.Name, name));
  // Of several spellings the first one counts: Envoy refuses a listener that has a port twice.
  if (named) return linkTo(service) === link ? [terminatedService(link, named, surroundings)] : [];
  const ports = link.ServiceKind === 'destination' ? [] : portNames(surroundings.catalog.instances(service));
  return ['', ...ports.filter((port) => !linkTo(portNameOf(service, port)))].map((port) =>
    terminatedService(link, { service, port }, surroundings),
  );
}

function terminatedService(
  link: GatewayService,
  { service: identity, port }: NamedPort,
  surroundings: Surroundings,
): TerminatedService {
  const { configuration, catalog } = surroundings;
  const { entries } = configuration;
  const service = portNameOf(identity, port);
  const resolver = resolverOf(entries, service) ?? serviceResolver.type.zero;
  const defaults = defaultsOf(entries, service);
  const outside = link.ServiceKind === 'destination' ? defaults?.Destination : undefined;
  // Not those of its proxies: the gateway takes their place.
  const all = outside ? [] : catalog.instances(identity);
  return {
    ...{ service, identity, port, link, resolver },
    protocol: protocolOf(entries, service),
    intentions: intentionsFor(portNameOf(identity, port || defaultPortName(all)), surroundings, port === ''),
    callingPeers: callingPeers(identity, surroundings),
    function: functionOf(service, surroundings),
    maxRequestHeadersKb: defaults?.MaxRequestHeadersKB ?? null,
    subsets: outside ? [] : instanceSubsets(port === '' ? all : instancesAt(port, all), resolver, surroundings),
    destination: outside ? { addresses: outside.Addresses ?? [], port: outside.Port } : undefined,
  };
}
