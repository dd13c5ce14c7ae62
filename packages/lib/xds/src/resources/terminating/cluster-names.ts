import type { TerminatedService, TerminatingGatewayState } from '@tribune/mesh';
import { serviceCluster } from '../gateway/names';
import { destinationCluster } from '../transparent/destination-names';

/** All clusters of a service. Callers ask for them by these names. */
export const clusterNames = (
  { service, subsets, destination }: TerminatedService,
  state: TerminatingGatewayState,
): readonly string[] => [
  ...subsets.map((subset) => serviceCluster(service, subset, state)),
  ...(destination?.addresses ?? []).map((address) => destinationCluster(service, address, state)),
];
