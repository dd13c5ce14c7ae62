import { serviceDefaults, serviceResolver, terminatingGateway, type ServiceResolver } from '@tribune/config-entry';
import { FEDERATION_STATE, VIRTUAL_ADDRESS, type CheckServiceNode, type ServiceInstance } from '@tribune/model';
import { DEFAULT_NAME, lowerCased, type StoredName } from '@tribune/tenancy';
import { endpointOf, type Endpoint } from '../endpoint/endpoint';
import { acceptingHere } from '../endpoint/gateways';
import { instanceSubsets, type InstanceSubset } from '../endpoint/subsets';
import { gatewayState, type GatewayState } from '../gateway/gateway-state';
import { servedBy } from '../gateway/served';
import type { UpstreamSettings } from '../registration/settings';
import type { MaybeKnown } from '../sources';
import type { Surroundings } from '../surroundings';
import { federatedServers, type NamedServers } from './federated-servers';
import { ownServers, type OwnServers } from './own-servers';
import { exportedUpstreams, importedServices, type ExportedService, type ImportedService } from './peered-services';
import { replicatedGateways } from './replicated-gateways';

/** A service of the mesh that can be reached from other datacenters. */
export interface GatewayedService {
  readonly service: StoredName;
  readonly resolver: ServiceResolver;
  readonly subsets: readonly InstanceSubset[];
}

/** Another datacenter, or another partition of this one, with its mesh gateways. */
export interface RemoteDatacenter {
  readonly name: string;
  readonly partition: string;
  readonly gateways: MaybeKnown<readonly Endpoint[]>;
}

/**
 * Connects the meshes of several datacenters and of peered clusters. It cannot read what it passes on, as services encrypt from end to
 * end; only HTTP from peered clusters is decrypted, and routed here.
 */
export interface MeshGatewayState extends GatewayState {
  readonly kind: 'mesh-gateway';
  readonly services: readonly GatewayedService[];
  readonly datacenters: readonly RemoteDatacenter[];
  readonly exported: readonly ExportedService[];
  readonly imported: readonly ImportedService[];
  readonly servers: OwnServers | undefined;
  readonly federation: readonly NamedServers[];
  /** For connections to each of them. */
  readonly limits: UpstreamSettings['Limits'];
}

export function meshGatewayState(instance: ServiceInstance, surroundings: Surroundings): MaybeKnown<MeshGatewayState> {
  const { configuration } = surroundings;
  const common = gatewayState(instance, surroundings);
  const exported = exportedUpstreams(surroundings);
  // Servers and other datacenters belong to the default partition.
  const isFederated = configuration.partition === DEFAULT_NAME;
  const datacenters = isFederated ? remoteDatacenters(surroundings) : [];
  if (!datacenters) return undefined;
  return {
    kind: 'mesh-gateway',
    ...common,
    problems: [...common.problems, ...exported.problems],
    services: [...configuration.rows(VIRTUAL_ADDRESS), ...linkedServices(surroundings)]
      .filter(({ name }) => configuration.isOwn(name))
      .flatMap((row) => configuration.once([row, 'gatewayed'], () => gatewayedService(row.name, surroundings)) ?? []),
    datacenters: [...datacenters, ...otherPartitions(surroundings)],
    exported: exported.upstreams,
    imported: importedServices(surroundings),
    servers: isFederated ? ownServers(surroundings) : undefined,
    federation: isFederated ? federatedServers(instance, surroundings) : [],
    limits: configuration.entries.get(serviceDefaults, instance.service)?.UpstreamConfig?.Defaults?.Limits ?? null,
  };
}

/** Services outside of the mesh, which are reached through terminating gateways. */
function linkedServices(surroundings: Surroundings): readonly { readonly name: StoredName }[] {
  const { configuration } = surroundings;
  const links = configuration
    .stored(terminatingGateway)
    .filter(({ entry }) => configuration.isOwn(entry.Name))
    .flatMap((gateway) => servedBy(gateway, surroundings));
  const names = new Set(links.map(({ Service }) => Service.Name));
  return [...names]
    .filter((name) => !configuration.row(VIRTUAL_ADDRESS, lowerCased(name)))
    .map((name) => configuration.once(`linked service ${name}`, () => ({ name })));
}

/** Undefined for a service without instances in the mesh, and for named ports: gateways pass on which one is meant. */
function gatewayedService(service: StoredName, surroundings: Surroundings): GatewayedService | undefined {
  const { configuration } = surroundings;
  const { instances = [], port } = acceptingHere(service, surroundings);
  const resolver = configuration.entries.get(serviceResolver, service) ?? serviceResolver.type.zero;
  if (instances.length === 0 || port !== '') return undefined;
  return { service, resolver, subsets: instanceSubsets(instances, resolver, surroundings) };
}

/** After a restart, gossip lacks the datacenters whose servers are down, while the replicated gateways still name them. */
function remoteDatacenters({ catalog, configuration, sources }: Surroundings): MaybeKnown<readonly RemoteDatacenter[]> {
  if (!sources.remote) return [];
  const { names } = sources.remote;
  if (!names) return undefined;
  const replicated = configuration
    .rows(FEDERATION_STATE)
    .map(({ name }) => name)
    .filter((name) => name !== sources.datacenter && replicatedGateways(name, sources)?.length);
  return [...new Set([...names, ...replicated])]
    .sort()
    .flatMap((name) => reachedBy(catalog.remoteGateways(name), name, DEFAULT_NAME));
}

const otherPartitions = ({ catalog, configuration, sources }: Surroundings): readonly RemoteDatacenter[] =>
  configuration.otherPartitions.flatMap((one) => reachedBy(catalog.meshGateways(one), sources.datacenter, one));

/** Those without a gateway cannot be reached. */
const reachedBy = (
  gateways: MaybeKnown<readonly CheckServiceNode[]>,
  name: string,
  partition: string,
): readonly RemoteDatacenter[] =>
  gateways?.length === 0
    ? []
    : [{ name, partition, gateways: gateways?.map((one) => endpointOf(one, { isRemote: true })) }];
