import type { ExposedPath, Sidecar } from '@tribune/mesh';
import { isHttpLike } from '@tribune/config-entry';
import { ipVersion } from '@tribune/platform';
import { ONLY_HTTP2, speaksHttp2 } from '../cluster/http-options';
import { LOCAL_APP, localAddress } from '../cluster/local-cluster';
import { httpConnectionManager, inlineRoutes } from '../listener/http-connection-manager';
import { listener } from '../listener/listener';
import { tcpProxy } from '../listener/tcp-proxy';
import type { Message } from '../message';
import { inboundAddress } from './inbound';

/** Clusters of exposed paths that another port than the usual one serves. */
export const exposedClusters = (state: Sidecar): readonly Message[] =>
  state.exposedPaths
    .filter(({ localPort }) => localPort !== state.local.port)
    .map(({ localPort, protocol }) => ({
      ...localAddress(nameOf(localPort), localPort, state),
      typedExtensionProtocolOptions: speaksHttp2(protocol) ? ONLY_HTTP2 : undefined,
    }));

const nameOf = (port: number): string => `exposed_cluster_${port}`;

/** Offers one path to callers without a certificate. */
export function exposedListener(exposed: ExposedPath, state: Sidecar): Message {
  const name = exposed.path.replace(/[^a-zA-Z0-9]+/g, '');
  return listener({
    name: `exposed_path_${name}`,
    binding: { address: inboundAddress(state), port: exposed.listenerPort },
    direction: 'INBOUND',
    accessLogs: state.accessLogs,
    filterChains: [
      {
        filterChainMatch: exposed.onlyFrom ? { sourcePrefixRanges: ownAddresses(exposed.onlyFrom) } : undefined,
        filters: [filter(`exposed_path_filter_${name}_${exposed.listenerPort}`, exposed, state)],
      },
    ],
  });
}

const ownAddresses = (address: string): readonly Message[] => [
  { addressPrefix: '127.0.0.1', prefixLen: 8 },
  ...(ipVersion(address) === 0 ? [] : [{ addressPrefix: address, prefixLen: ipVersion(address) === 4 ? 32 : 128 }]),
  { addressPrefix: '::1', prefixLen: 128 },
];

function filter(name: string, { path, localPort, protocol }: ExposedPath, state: Sidecar): Message {
  const { accessLogs, settings, local } = state;
  const cluster = localPort === local.port ? LOCAL_APP : nameOf(localPort);
  if (!isHttpLike(protocol)) return tcpProxy(name, cluster, accessLogs);
  return httpConnectionManager({
    statPrefix: name,
    protocol,
    routes: inlineRoutes(name, name, { cluster }, { path }),
    accessLogs,
    // Its tracing is for requests of the mesh.
    settings: { ...settings, EnvoyListenerTracingJSON: null },
  });
}
