import { isHttpLike } from '@tribune/config-entry';
import type { Sidecar } from '@tribune/mesh';
import type { Message } from '../message';
import { validatesClusters } from '../route/chain-routes';
import { ALL_REQUESTS } from '../route/route-match';
import { destinationCluster, sharedRoutes } from './destination-names';

/** Routes to destinations outside of the mesh, by the name of the host. */
export function destinationRoutes(state: Sidecar): readonly Message[] {
  const hosts = new Map<string, Message[]>();
  for (const destination of state.transparent!.destinations) {
    if (!isHttpLike(destination.protocol)) continue;
    const name = sharedRoutes(destination, state);
    const clusters = destination.addresses.map((address) => {
      const cluster = destinationCluster(destination.service, address, state);
      return { name: cluster, domains: [address], routes: [{ match: ALL_REQUESTS, route: { cluster } }] };
    });
    hosts.set(name, [...(hosts.get(name) ?? []), ...clusters]);
  }
  return [...hosts].map(([name, virtualHosts]) => ({
    name,
    virtualHosts: virtualHosts.sort((a, b) => (String(a.name) < String(b.name) ? 1 : -1)),
    validateClusters: validatesClusters(state),
  }));
}
