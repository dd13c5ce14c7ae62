import type { CommonState, Upstream } from '@tribune/mesh';
import { upstreamClusters } from './cluster/upstream-clusters';
import { upstreamEndpoints } from './endpoint/upstream-endpoints';
import { remembered } from './remembered';
import { rootsSecret } from './secrets';
import { NO_RESOURCES, type ResourceLists } from './resource-lists';

/** What the upstreams of sidecars and gateways have in common: where their instances are. */
export const upstreamResources = remembered((upstream: Upstream, state: CommonState): ResourceLists => ({
  ...NO_RESOURCES,
  secrets: [...upstream.targets.values()].map(rootsSecret),
  clusters: upstreamClusters(upstream, state),
  endpoints: upstreamEndpoints(upstream, state),
}));
