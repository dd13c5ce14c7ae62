import type { ProxyState } from '@tribune/mesh';
import { apiGatewayResources } from './api-gateway/api-gateway-resources';
import { withCertificates, type Certificates } from './certificates';
import { extendedResources } from './extensions/extended-resources';
import { ingressResources } from './ingress/ingress-resources';
import { meshGatewayResources } from './mesh-gateway/mesh-gateway-resources';
import type { Message } from './message';
import { forVersion } from './older-envoy';
import { asReferenced, leafSecrets } from './secrets';
import { currentEndpoints, type Endpoints, type ResourceLists } from './resource-lists';
import { sidecarResources } from './sidecar/sidecar-resources';
import { terminatingResources } from './terminating/terminating-resources';

/** What Envoy asks for, by name. The name of endpoints is that of their cluster. */
export type Resources = { readonly [kind in keyof ResourceLists]: ReadonlyMap<string, Message> };

/** The configuration of one Envoy. The same input gives the same output. It fits the version of Envoy. */
export const resourcesOf = (state: ProxyState, certificates: Certificates, envoyVersion?: string): Resources =>
  named(listsOf(state, certificates, envoyVersion));

/** Returns the same before the resources are named. The lists stay valid while only endpoints change in the state. */
export function listsOf(state: ProxyState, certificates: Certificates, envoyVersion?: string): ResourceLists {
  const usual = resourceLists(withCertificates(state, certificates));
  const lists = forVersion(extendedResources(usual, state, envoyVersion), envoyVersion);
  return { ...lists, secrets: asReferenced([...lists.secrets, ...leafSecrets(certificates)], state) };
}

export const named = ({ secrets, clusters, endpoints, listeners, routes }: ResourceLists): Resources => ({
  secrets: byName(secrets),
  clusters: byName(clusters),
  endpoints: namedEndpoints(endpoints),
  listeners: byName(listeners),
  routes: byName(routes),
});

export const namedEndpoints = (listed: readonly Endpoints[]): Resources['endpoints'] =>
  byName(listed.map(currentEndpoints), 'clusterName');

function resourceLists(state: ProxyState): ResourceLists {
  switch (state.kind) {
    case 'connect-proxy':
      return sidecarResources(state);
    case 'ingress-gateway':
      return ingressResources(state);
    case 'terminating-gateway':
      return terminatingResources(state);
    case 'mesh-gateway':
      return meshGatewayResources(state);
    case 'api-gateway':
      return apiGatewayResources(state);
  }
}

function byName(messages: readonly Message[], key = 'name'): ReadonlyMap<string, Message> {
  const found = new Map<string, Message>();
  for (const message of messages) found.set(String(message[key]), message);
  return found;
}
