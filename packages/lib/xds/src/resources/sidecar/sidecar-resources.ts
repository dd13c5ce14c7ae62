import type { BoundUpstream, CommonState, Sidecar, Upstream } from '@tribune/mesh';
import { localCluster, localPortCluster } from '../cluster/local-cluster';
import { jwtClusters } from '../intentions/jwt-clusters';
import { hasRoutes } from '../listener/upstream-filter';
import { remembered } from '../remembered';
import { NO_RESOURCES, together, type ResourceLists } from '../resource-lists';
import { callersSecret, rootsSecret } from '../secrets';
import { upstreamRoutes } from '../route/chain-routes';
import { destinationEndpoints, transparentClusters } from '../transparent/clusters';
import { dnsListeners } from '../transparent/dns-listeners';
import { transparentListener } from '../transparent/listener';
import { destinationRoutes } from '../transparent/routes';
import { upstreamResources } from '../upstream-resources';
import { exposedClusters, exposedListener } from './exposed';
import { inboundListener } from './inbound';
import { outboundListener } from './outbound';

export const sidecarResources = (state: Sidecar): ResourceLists =>
  together([
    inboundResources(state.inboundRevision, state),
    ownResources(state.ownRevision, state),
    outboundResources(state.upstreams, state),
  ]);

/** The sidecars of a service share these. */
const inboundResources = remembered((_: object, state: Sidecar): ResourceLists => ({
  ...NO_RESOURCES,
  // Transparent proxies need the roots for what is outside of the mesh, too.
  secrets: [callersSecret(state.identity, state, state.callingPeers), rootsSecret(state)],
  clusters: [localCluster(state), ...state.ports.map((port) => localPortCluster(port, state))],
}));

/** These depend on the address of the sidecar, or on the paths that it exposes. */
const ownResources = remembered((_: object, state: Sidecar): ResourceLists => ({
  ...NO_RESOURCES,
  clusters: [...exposedClusters(state), ...jwtClusters(state.jwtProviders)],
  listeners: [inboundListener(state), ...state.exposedPaths.map((path) => exposedListener(path, state))],
}));

/** The list of upstreams is another object after each change of an upstream, also of a transparent one. */
const outboundResources = remembered((upstreams: readonly BoundUpstream[], state: Sidecar): ResourceLists =>
  together([
    ...(state.transparent?.upstreams ?? []).map((upstream) => routedResources(upstream, state)),
    // Chains can lead to the same clusters. What is registered for a peer counts more, so it comes last.
    ...upstreams
      .toSorted((a, b) => Number(Boolean(a.peer)) - Number(Boolean(b.peer)))
      .map((upstream) => boundResources(upstream, state)),
    ...(state.transparent ? [transparentResources(state)] : []),
  ]),
);

const routedResources = remembered((upstream: Upstream, state: CommonState): ResourceLists => ({
  ...upstreamResources(upstream, state),
  routes: hasRoutes(upstream) ? [upstreamRoutes(upstream, state)] : [],
}));

const boundResources = remembered((upstream: BoundUpstream, state: CommonState): ResourceLists => ({
  ...routedResources(upstream, state),
  listeners: [outboundListener(upstream, state)],
}));

function transparentResources(state: Sidecar): ResourceLists {
  const listener = transparentListener(state);
  return {
    ...NO_RESOURCES,
    clusters: transparentClusters(state),
    endpoints: destinationEndpoints(state),
    listeners: [...(listener ? [listener] : []), ...dnsListeners(state)],
    routes: destinationRoutes(state),
  };
}
