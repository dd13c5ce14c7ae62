import type { Destination, DirectTarget, Sidecar } from '@tribune/mesh';
import { serviceIdentity } from '@tribune/model';
import { adsSource } from '../cluster/ads';
import { loadAssignment } from '../endpoint/load-assignment';
import { seconds, type Message } from '../message';
import { upstreamTls } from '../tls';
import { destinationCluster } from './destination-names';

const CONNECT_TIMEOUT = '5s';

/** Connections go where they were meant to go before the proxy took them over. */
const WHERE_MEANT: Message = { type: 'ORIGINAL_DST', lbPolicy: 'CLUSTER_PROVIDED' };

export const ANYWHERE = 'original-destination';

/** Whether connections to addresses that the mesh does not know are passed on. */
export const allowsOthers = ({ mesh }: Sidecar): boolean => !mesh?.TransparentProxy.MeshDestinationsOnly;

/** Clusters that only a transparent proxy needs, besides those of its upstreams. */
export function transparentClusters(state: Sidecar): readonly Message[] {
  const { directTargets, destinations } = state.transparent!;
  return [
    ...(allowsOthers(state) ? [{ name: ANYWHERE, ...WHERE_MEANT, connectTimeout: CONNECT_TIMEOUT }] : []),
    ...directTargets.map((target) => directCluster(target, state)),
    ...destinations.flatMap((destination) => destinationClusters(destination, state)),
  ];
}

export const directClusterName = ({ sni }: DirectTarget): string => `passthrough~${sni}`;

const directCluster = (target: DirectTarget, state: Sidecar): Message => ({
  name: directClusterName(target),
  ...WHERE_MEANT,
  connectTimeout: seconds(target.connectTimeoutNs),
  transportSocket: upstreamTls(target, state),
});

const destinationClusters = ({ service, addresses }: Destination, state: Sidecar): readonly Message[] =>
  addresses.map((address) => {
    const name = destinationCluster(service, address, state);
    return {
      name,
      altStatName: name,
      type: 'EDS',
      edsClusterConfig: { edsConfig: adsSource(state) },
      connectTimeout: CONNECT_TIMEOUT,
      commonLbConfig: { healthyPanicThreshold: {} },
      outlierDetection: {},
      transportSocket: upstreamTls(
        {
          sni: name,
          spiffeIds: [serviceIdentity(state.trustDomain, state.datacenter, service)],
          trustDomain: state.trustDomain,
        },
        state,
      ),
    };
  });

/** The gateways that lead to each address. */
export const destinationEndpoints = (state: Sidecar): readonly Message[] =>
  state.transparent!.destinations.flatMap(({ service, addresses, gateways }) =>
    addresses.map((address) => loadAssignment(destinationCluster(service, address, state), gateways)),
  );
