import type { GatewayBinding, MeshGatewayState, NamedServers, RemoteDatacenter } from '@tribune/mesh';
import { partitionServerName } from '@tribune/model';
import { DEFAULT_NAME } from '@tribune/tenancy';
import { circuitBreakers } from '../cluster/outlier-detection';
import { loadAssignment } from '../endpoint/load-assignment';
import { hasNames } from '../cluster/named-endpoints';
import { gatewayCluster, withoutHashing, type GatewayClusterOptions } from '../gateway/gateway-cluster';
import { serviceCluster } from '../gateway/names';
import { byServerName } from '../gateway/server-name';
import { listener } from '../listener/listener';
import { TLS_INSPECTOR } from '../listener/listener-filters';
import { tcpProxy } from '../listener/tcp-proxy';
import type { Message } from '../message';
import { NO_RESOURCES, together, type ResourceLists } from '../resource-lists';
import { exportedChain, exportedResources } from './exported-services';

export function meshGatewayResources(state: MeshGatewayState): ResourceLists {
  const clusters = [
    ...serviceClusters(state),
    ...datacenterClusters(state),
    ...importedClusters(state),
    ...serverClusters(state),
    ...federationClusters(state),
  ];
  const own = {
    ...NO_RESOURCES,
    clusters: clusters.map((one) => limitedCluster(one, state)),
    endpoints: clusters.flatMap(({ name, endpoints }) =>
      endpoints && !hasNames(endpoints) ? [loadAssignment(name, endpoints)] : [],
    ),
    listeners: state.bindings.map((binding) => gatewayListener(binding, state)),
  };
  return together([own, ...state.exported.map((service) => exportedResources(service, state))]);
}

const limitedCluster = (options: GatewayClusterOptions, state: MeshGatewayState): Message => ({
  ...gatewayCluster(options, state),
  circuitBreakers: state.limits ? circuitBreakers(state.limits) : undefined,
});

const serviceClusters = (state: MeshGatewayState): readonly GatewayClusterOptions[] =>
  state.services.flatMap(({ service, resolver, subsets }) =>
    subsets.map((subset) => ({
      name: serviceCluster(service, subset, state),
      endpoints: subset.endpoints,
      connectTimeoutNs: resolver.ConnectTimeout,
      loadBalancer: withoutHashing(resolver.LoadBalancer),
      isRemote: false,
    })),
  );

const datacenterClusters = (state: MeshGatewayState): readonly GatewayClusterOptions[] =>
  state.datacenters.map((datacenter) => ({
    name: datacenterCluster(datacenter, state),
    endpoints: datacenter.gateways,
    connectTimeoutNs: 0,
    loadBalancer: null,
    isRemote: true,
  }));

/** Own proxies can use this gateway instead of connecting to peered clusters themselves. */
const importedClusters = (state: MeshGatewayState): readonly GatewayClusterOptions[] =>
  state.imported.map(({ serverName, gateways }) => ({
    name: serverName,
    endpoints: gateways,
    connectTimeoutNs: 0,
    loadBalancer: null,
    isRemote: true,
  }));

/** Connections find them by the server name. */
const serverClusters = ({ servers }: MeshGatewayState): readonly GatewayClusterOptions[] =>
  (servers?.names ?? []).map((name) => ({
    ...{ name, endpoints: servers!.endpoints, connectTimeoutNs: 0, loadBalancer: null, isRemote: false },
  }));

const federationClusters = ({ federation }: MeshGatewayState): readonly GatewayClusterOptions[] =>
  federation.map(({ name, endpoints, isRemote }) => ({
    ...{ name, endpoints, isRemote, connectTimeoutNs: 0, loadBalancer: null },
  }));

/** The mesh gateways of another datacenter or partition. The names of all services there end with it. */
const datacenterCluster = ({ name, partition }: RemoteDatacenter, { trustDomain }: MeshGatewayState): string =>
  partitionServerName(partition, name, trustDomain);

/** The server name says whether a connection is for this datacenter or for another one. */
const gatewayListener = ({ name, address, port }: GatewayBinding, state: MeshGatewayState): Message => ({
  ...listener({
    name,
    binding: { address, port },
    accessLogs: state.accessLogs,
    filterChains: [
      ...state.exported.map((service) => exportedChain(service, state)),
      ...state.datacenters.map((datacenter) => {
        const cluster = datacenterCluster(datacenter, state);
        const place =
          datacenter.partition === DEFAULT_NAME ? datacenter.name : `${datacenter.partition}.${datacenter.name}`;
        const filter = tcpProxy(`mesh_gateway_remote.${name}.${place}`, cluster, state.accessLogs);
        return { filterChainMatch: { serverNames: [`*.${cluster}`] }, filters: [filter] };
      }),
      ...state.federation
        .filter(({ aliases }) => aliases.length > 0)
        .map((servers) => federationChain(servers, name, state)),
      ...(state.servers?.names.slice(0, 1) ?? []).map((cluster) => ({
        filterChainMatch: { serverNames: [cluster] },
        filters: [tcpProxy(`mesh_gateway_local_peering_server.${name}.${state.datacenter}`, cluster, state.accessLogs)],
      })),
      byServerName(`mesh_gateway_local.${name}`, state.accessLogs),
    ],
  }),
  listenerFilters: [TLS_INSPECTOR],
});

/** What has a cluster of exactly its name needs no filter chain of its own, but statistics tell these apart. */
const federationChain = (
  { datacenter, name, aliases, isRemote }: NamedServers,
  listenerName: string,
  { accessLogs }: MeshGatewayState,
): Message => ({
  filterChainMatch: { serverNames: aliases },
  filters: [
    tcpProxy(`mesh_gateway_${isRemote ? 'remote' : 'local_server'}.${listenerName}.${datacenter}`, name, accessLogs),
  ],
});
