import { isHttpLike } from '@tribune/config-entry';
import { hasIpv6, type Destination, type DirectTarget, type Sidecar, type VirtualUpstream } from '@tribune/mesh';
import { statisticsName } from '@tribune/model';
import { ipVersion } from '@tribune/platform';
import { httpConnectionManager, routesByName } from '../listener/http-connection-manager';
import { listener } from '../listener/listener';
import { HTTP_INSPECTOR, ORIGINAL_DESTINATION, TLS_INSPECTOR } from '../listener/listener-filters';
import { tcpProxy } from '../listener/tcp-proxy';
import { upstreamFilter } from '../listener/upstream-filter';
import { socketAddress, type Message } from '../message';
import { allowsOthers, ANYWHERE, directClusterName } from './clusters';
import { destinationCluster, sharedRoutes } from './destination-names';

interface Match {
  readonly prefixRanges?: readonly { readonly addressPrefix: string; readonly prefixLen: number }[];
  readonly serverNames?: readonly string[];
  readonly destinationPort?: number;
}

interface FilterChain extends Message {
  readonly filterChainMatch: Match;
}

/** Upstreams that the own service reaches by their virtual addresses. Those with a listener of their own are reached there only. */
export function reachedByAddress({ upstreams, transparent }: Sidecar): readonly VirtualUpstream[] {
  const bound = new Set(upstreams.map(({ id }) => id));
  return transparent!.upstreams.filter(({ id, addresses }) => addresses.length > 0 && !bound.has(id));
}

/** Takes all connections that the own service opens. Undefined when there is nothing that it may reach. */
export function transparentListener(state: Sidecar): Message | undefined {
  const { port, directTargets, destinations } = state.transparent!;
  const filterChains = [
    ...reachedByAddress(state).map((upstream) => upstreamChain(upstream, state)),
    ...directTargets.map((target) => directChain(target, state)),
    ...destinationChains(destinations, state),
  ].sort(byMatch);
  const others = allowsOthers(state)
    ? { filters: [tcpProxy(`upstream.${ANYWHERE}`, ANYWHERE, state.accessLogs)] }
    : undefined;
  if (filterChains.length === 0 && !others) return undefined;
  return {
    ...listener({
      name: 'outbound_listener',
      binding: { address: state.hosts.loopback, port },
      direction: 'OUTBOUND',
      accessLogs: state.accessLogs,
      filterChains,
    }),
    // Connections to IPv4 addresses are redirected to this one.
    additionalAddresses: hasIpv6(state.hosts) ? [{ address: socketAddress('127.0.0.1', port) }] : undefined,
    listenerFilters: listenerFilters(filterChains, destinations),
    defaultFilterChain: others,
  };
}

const upstreamChain = (upstream: VirtualUpstream, state: Sidecar): FilterChain => ({
  filterChainMatch: { prefixRanges: ranges(upstream.addresses) },
  filters: [upstreamFilter(upstream, state)],
});

const directChain = (target: DirectTarget, { accessLogs, datacenter }: Sidecar): FilterChain => ({
  filterChainMatch: { prefixRanges: ranges(target.addresses) },
  filters: [tcpProxy(`upstream.${statisticsName(target.service, datacenter)}`, directClusterName(target), accessLogs)],
});

function destinationChains(destinations: readonly Destination[], state: Sidecar): readonly FilterChain[] {
  const http = destinations.filter(({ protocol }) => isHttpLike(protocol));
  const byPort = new Map(http.map((destination) => [destination.port, destination]));
  const others = destinations.filter(({ protocol }) => !isHttpLike(protocol));
  return [
    ...[...byPort.values()].map((destination) => httpChain(destination, state)),
    ...others.flatMap((one) => one.addresses.map((address) => addressChain(one, address, state))),
  ];
}

function httpChain(destination: Destination, state: Sidecar): FilterChain {
  const name = sharedRoutes(destination, state);
  const { accessLogs, settings } = state;
  const { protocol, port } = destination;
  const routes = routesByName(name, state);
  return {
    filterChainMatch: { destinationPort: port },
    filters: [httpConnectionManager({ statPrefix: `upstream.${name}`, protocol, routes, accessLogs, settings })],
  };
}

function addressChain({ service, port }: Destination, address: string, state: Sidecar): FilterChain {
  const cluster = destinationCluster(service, address, state);
  const match = ipVersion(address) === 0 ? { serverNames: [address] } : { prefixRanges: ranges([address]) };
  return {
    filterChainMatch: { ...match, destinationPort: port },
    filters: [tcpProxy(`upstream.${cluster}`, cluster, state.accessLogs)],
  };
}

const ranges = (addresses: readonly string[]): NonNullable<Match['prefixRanges']> =>
  [...new Set(addresses)]
    .filter((address) => ipVersion(address) !== 0)
    .sort()
    .map((addressPrefix) => ({ addressPrefix, prefixLen: ipVersion(addressPrefix) === 4 ? 32 : 128 }));

/** A fixed order: each change of a listener closes connections. */
function byMatch(a: FilterChain, b: FilterChain): number {
  const key = ({ filterChainMatch: { prefixRanges, serverNames, destinationPort } }: FilterChain): string =>
    [prefixRanges?.[0]?.addressPrefix ?? '', serverNames?.[0] ?? '', destinationPort ?? ''].join(' ').trim();
  return key(a) < key(b) ? -1 : 1;
}

const listenerFilters = (chains: readonly FilterChain[], destinations: readonly Destination[]): readonly Message[] => [
  ORIGINAL_DESTINATION,
  ...(chains.some(({ filterChainMatch }) => filterChainMatch.serverNames) ? [TLS_INSPECTOR] : []),
  ...(destinations.some(({ protocol }) => isHttpLike(protocol)) ? [HTTP_INSPECTOR] : []),
];
