import { Decisions, matchIntentions, serviceDefaults, type Entries, type ServiceDefaults } from '@tribune/config-entry';
import { isWildcard, resourceName, VIRTUAL_ADDRESS } from '@tribune/model';
import { qualifyLike, type StoredName } from '@tribune/tenancy';
import { endpointOf, type Endpoint } from '../endpoint/endpoint';
import { terminatingGateways } from '../endpoint/gateways';
import { entriesWithSource, groupsIn } from '../intentions';
import { liveValue, type Derivation } from '../live-value';
import { isService, type RegisteredUpstream, type Registration } from '../registration/registration';
import { upstreamSettings } from '../registration/settings';
import type { Surroundings } from '../surroundings';
import type { Upstream, WantedUpstream } from '../upstream/upstream';
import { registeredFor, resolveAll, type Resolved } from '../upstream/upstreams';
import { isUsable } from '../upstream/usable';
import { virtualAddresses } from '../upstream/virtual-addresses';
import { answeredNames, askedForOthers } from './answered-names';
import { importedUpstreams } from './imported-upstreams';
import { directTargets, type DirectTarget } from './direct-targets';

/** An upstream that the service reaches by its virtual addresses. */
export interface VirtualUpstream extends Upstream {
  readonly addresses: readonly string[];
  /** The proxy itself answers DNS for these names, with the addresses. */
  readonly names: readonly string[];
}

/** Something outside of the mesh that is reached through terminating gateways. */
export interface Destination {
  readonly service: StoredName;
  readonly protocol: string;
  /** Names or IP addresses. */
  readonly addresses: readonly string[];
  readonly port: number;
  readonly gateways: readonly Endpoint[];
}

/** Takes over all connections of a service that knows nothing of its proxy. */
export interface TransparentProxy {
  /** The system sends the connections here. */
  readonly port: number;
  readonly upstreams: readonly VirtualUpstream[];
  /** Instances that the service connects to by their own address. */
  readonly directTargets: readonly DirectTarget[];
  readonly destinations: readonly Destination[];
  /** `address:port` of DNS servers that the proxy asks for names outside of the mesh. */
  readonly recursors: readonly string[];
}

const OUTBOUND_PORT = 15_001;

export function transparentProxy(
  registration: Registration,
  surroundings: Surroundings,
): Resolved<VirtualUpstream> & { readonly transparent: TransparentProxy } {
  const { services, destinations } = surroundings.configuration.once([registration, 'reachable'], () =>
    reachable(registration, surroundings),
  );
  const { upstreams, problems } = resolveAll(services, surroundings, ({ service, peer, addresses }) => ({
    addresses: peer ? addresses : [...addresses, ...registeredAddresses(service, surroundings)],
  }));
  const transparent = {
    port: registration.TransparentProxy.OutboundListenerPort || OUTBOUND_PORT,
    upstreams,
    directTargets: directTargets(upstreams, surroundings),
    destinations: destinations.map((service) => destination(service, surroundings)),
    recursors: askedForOthers(surroundings),
  };
  return { transparent, upstreams, problems };
}

interface Reachable {
  readonly services: readonly (WantedUpstream & Pick<VirtualUpstream, 'addresses' | 'names'>)[];
  readonly destinations: readonly StoredName[];
}

/** What the service may connect to. It depends on configuration entries only. */
function reachable(registration: Registration, surroundings: Surroundings): Reachable {
  const { identity, Upstreams } = registration;
  const allowed = reachableServices(identity, surroundings, 'service');
  const registered = (Upstreams ?? []).filter(isOnlyVirtual).map(({ DestinationName }) => DestinationName);
  const services = [
    ...[...new Set([...allowed, ...registered])].map((service) => wanted(service, registration, surroundings)),
    ...importedUpstreams(registration, surroundings.configuration),
  ];
  return {
    services: services.map((one) =>
      surroundings.configuration.shared({ ...one, names: answeredNames(one, surroundings) }),
    ),
    destinations: reachableServices(identity, surroundings, 'destination'),
  };
}

/** Services that the intentions let this one connect to. */
function reachableServices(
  own: StoredName,
  { configuration, sources }: Surroundings,
  kind: 'service' | 'destination',
): readonly StoredName[] {
  const isDestination = (service: StoredName): boolean => destinationOf(service, configuration.entries) !== undefined;
  const options = { ...groupsIn(configuration), ...(kind === 'service' && { isExternal: isDestination }) };
  const intentions = matchIntentions(entriesWithSource(own, configuration), 'source', own, options);
  const decisions = new Decisions(intentions, 'destination', sources.isAllowedByDefault);
  const listedIn = kind === 'service' ? VIRTUAL_ADDRESS : serviceDefaults.kind;
  // Where intentions name all that is allowed, a new service concerns only the proxies that may call it.
  const isOpenElsewhere = (): boolean =>
    sources.isAllowedByDefault ||
    intentions.some(({ DestinationName, Action }) => isWildcard(DestinationName) && Action === 'allow');
  const candidates =
    decisions.mayConnect(qualifyLike(own, '*')) || (isOpenElsewhere() && configuration.hasOtherTenants)
      ? configuration.rows(listedIn).map(({ name }) => name)
      : [
          ...new Set(intentions.flatMap(({ DestinationName }) => configuration.namesAround(listedIn, DestinationName))),
        ].sort();
  return candidates.filter(
    (service) =>
      service !== own &&
      decisions.mayConnect(service) &&
      configuration.mayRead(service) &&
      (kind === 'service' ? isUsable(service, configuration) : configuration.isOwn(service) && isDestination(service)),
  );
}

const isOnlyVirtual = (one: RegisteredUpstream): boolean =>
  isService(one) &&
  !one.CentrallyConfigured &&
  one.LocalBindPort === 0 &&
  `${one.LocalBindSocketPath}${one.DestinationPeer}${one.Datacenter}` === '';

/** Instances can be registered with an address that the platform has given to their service, such as that of Kubernetes. */
const registeredAddresses = (service: StoredName, surroundings: Surroundings): readonly string[] =>
  surroundings.configuration.isOwn(service)
    ? liveValue(`registered addresses ${service}`, REGISTERED_ADDRESSES, service, surroundings).value
    : [];

const REGISTERED_ADDRESSES: Derivation<StoredName, readonly string[]> = {
  isLocal: () => true,
  compute: (service, { catalog }) => [
    ...new Set(catalog.meshInstances(service).flatMap((one) => one.service.taggedAddresses?.virtual?.address || [])),
  ],
  shapeOf: (addresses) => addresses,
};

const destinationOf = (service: StoredName, entries: Entries): ServiceDefaults['Destination'] | undefined =>
  entries.get(serviceDefaults, service)?.Destination ?? undefined;

/** Settings are those that were made for this service, else those for all. */
function wanted(
  service: StoredName,
  registration: Registration,
  { configuration, sources }: Surroundings,
): WantedUpstream & Pick<VirtualUpstream, 'addresses'> {
  const given = registeredFor(service, registration) ?? registeredFor('*', registration);
  return {
    id: resourceName(service),
    service,
    datacenter: sources.datacenter,
    settings: given?.Config ?? upstreamSettings.zero,
    gatewayMode: (given ?? registration).MeshGateway.Mode,
    addresses: virtualAddresses(service, configuration),
  };
}

function destination(service: StoredName, surroundings: Surroundings): Destination {
  const { Protocol, Destination } = surroundings.configuration.entries.get(serviceDefaults, service)!;
  return {
    service,
    protocol: Protocol || 'tcp',
    addresses: Destination!.Addresses ?? [],
    port: Destination!.Port,
    gateways: terminatingGateways(service, surroundings).map((gateway) => endpointOf(gateway)),
  };
}
