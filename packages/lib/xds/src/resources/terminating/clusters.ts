import type { InstanceSubset, TerminatedService, TerminatingGatewayState } from '@tribune/mesh';
import { ipVersion } from '@tribune/platform';
import { ONLY_HTTP2, speaksHttp2 } from '../cluster/http-options';
import { loadAssignment } from '../endpoint/load-assignment';
import { functionCluster } from '../extensions/aws-lambda';
import { byName, hasNames } from '../cluster/named-endpoints';
import { defaultConnectTimeout, gatewayCluster } from '../gateway/gateway-cluster';
import { serviceCluster } from '../gateway/names';
import { socketAddress, type Message } from '../message';
import { tlsToService } from './files';
import { destinationCluster } from '../transparent/destination-names';

/** The clusters of a service outside of the mesh: one for each subset, or for each address of a destination. */
export function terminatedClusters(one: TerminatedService, state: TerminatingGatewayState): readonly Message[] {
  const clusters = [
    ...one.subsets.map((subset) => subsetCluster(one, subset, state)),
    ...(one.destination?.addresses ?? []).map((address) => addressCluster(one, address, state)),
  ];
  const called = one.function;
  return called ? clusters.map((cluster) => functionCluster(cluster, called)) : clusters;
}

function subsetCluster(one: TerminatedService, subset: InstanceSubset, state: TerminatingGatewayState): Message {
  const { service, protocol, resolver } = one;
  const cluster = gatewayCluster(
    {
      name: serviceCluster(service, subset, state),
      endpoints: subset.endpoints,
      connectTimeoutNs: resolver.ConnectTimeout,
      loadBalancer: resolver.LoadBalancer,
      isRemote: true,
    },
    state,
  );
  return {
    ...cluster,
    transportSocket: tlsToService(one, state),
    typedExtensionProtocolOptions: speaksHttp2(protocol) ? ONLY_HTTP2 : undefined,
  };
}

function addressCluster(one: TerminatedService, address: string, state: TerminatingGatewayState): Message {
  const name = destinationCluster(one.service, address, state);
  const endpoint = { address: socketAddress(address, one.destination!.port) };
  return {
    name,
    connectTimeout: defaultConnectTimeout(state),
    outlierDetection: {},
    ...(ipVersion(address) === 0 ? { type: 'LOGICAL_DNS', ...byName(state) } : { type: 'STATIC' }),
    loadAssignment: { clusterName: name, endpoints: [{ lbEndpoints: [{ endpoint }] }] },
    transportSocket: tlsToService(one, state),
  };
}

/** Instances with IP addresses. Those with names are part of their cluster. */
export const terminatedEndpoints = (
  { service, subsets, function: called }: TerminatedService,
  state: TerminatingGatewayState,
): readonly Message[] =>
  subsets
    .filter(({ endpoints }) => !called && !hasNames(endpoints))
    .map((subset) => loadAssignment(serviceCluster(service, subset, state), subset.endpoints));
