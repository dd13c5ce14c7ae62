import type { Endpoint } from '@tribune/mesh';
import { distanceBetween, levelsOf, type Locality } from '@tribune/model';
import { socketAddress, type Message } from '../message';

export const loadAssignment = (clusterName: string, endpoints: readonly Endpoint[]): Message => ({
  clusterName,
  endpoints: [{ lbEndpoints: endpoints.map(lbEndpoint) }],
});

/**
 * The same, by their distance from the proxy. Envoy uses a level for the part of the requests that the healthy instances of the levels
 * before it cannot take.
 */
export const nearestFirst = (clusterName: string, endpoints: readonly Endpoint[], own: Locality | null): Message => {
  const levels = levelsOf(endpoints, ({ locality = null }) => distanceBetween(own, locality));
  return levels.length < 2
    ? loadAssignment(clusterName, endpoints)
    : {
        clusterName,
        endpoints: levels.map(({ members }, priority) => ({ priority, lbEndpoints: members.map(lbEndpoint) })),
      };
};

export const lbEndpoint = ({ address, port, isHealthy, weight }: Endpoint): Message => ({
  endpoint: { address: socketAddress(address, port) },
  healthStatus: isHealthy ? 'HEALTHY' : 'UNHEALTHY',
  loadBalancingWeight: weight,
});
