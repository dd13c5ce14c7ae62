import { isHttpLike } from '@tribune/config-entry';
import type { TerminatedService, TerminatingGatewayState } from '@tribune/mesh';
import { jwtClusters } from '../intentions/jwt-clusters';
import { untold } from '../listener/forwarded-certificate';
import { seconds, type Message } from '../message';
import { remembered } from '../remembered';
import { NO_RESOURCES, together, type ResourceLists } from '../resource-lists';
import { validatesClusters } from '../route/chain-routes';
import { callersSecret } from '../secrets';
import { hashPolicies } from '../route/hash-policy';
import { ALL_REQUESTS } from '../route/route-match';
import { terminatedClusters, terminatedEndpoints } from './clusters';
import { fileSecrets } from './files';
import { clusterNames } from './cluster-names';
import { connectingPeers, isTold, terminatingListener } from './listener';

export const terminatingResources = (state: TerminatingGatewayState): ResourceLists => ({
  ...together([...state.services.map((one) => serviceResources(one, state)), tokenResources(state.revision, state)]),
  listeners: state.bindings.map((binding) => terminatingListener(binding, state)),
});

/** What the verification of tokens needs. */
const tokenResources = remembered((_: object, { jwtProviders }: TerminatingGatewayState): ResourceLists => ({
  ...NO_RESOURCES,
  clusters: jwtClusters(jwtProviders),
}));

const serviceResources = remembered((one: TerminatedService, state: TerminatingGatewayState): ResourceLists => ({
  ...NO_RESOURCES,
  secrets: [callersSecret(one.service, state, connectingPeers(one)), ...fileSecrets(one)],
  clusters: terminatedClusters(one, state),
  endpoints: terminatedEndpoints(one, state),
  routes: isHttpLike(one.protocol) ? clusterNames(one, state).map((cluster) => route(cluster, one, state)) : [],
}));

/** All requests go to the service, with its own host name if the gateway's entry does not say otherwise. */
function route(cluster: string, one: TerminatedService, state: TerminatingGatewayState): Message {
  const { resolver, link, destination, callingPeers } = one;
  const changes = untold({ callingPeers, isTold: isTold(state) });
  const action = {
    cluster,
    ...hashPolicies(resolver.LoadBalancer),
    autoHostRewrite: (link.AutoHostRewrite && !destination && !one.function) || undefined,
    timeout: resolver.RequestTimeout === 0 ? undefined : seconds(resolver.RequestTimeout),
  };
  return {
    name: cluster,
    virtualHosts: [{ name: cluster, domains: ['*'], routes: [{ match: ALL_REQUESTS, route: action, ...changes }] }],
    validateClusters: validatesClusters(state),
  };
}
