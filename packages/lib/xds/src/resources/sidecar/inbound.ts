import type { LocalPort, Sidecar } from '@tribune/mesh';
import { isHttpLike } from '@tribune/config-entry';
import { LOCAL_APP, portCluster } from '../cluster/local-cluster';
import { connectionAuthorization } from '../intentions/rules';
import { WITHOUT_CERTIFICATE } from '../listener/forwarded-certificate';
import { httpConnectionManager, listedRoutes } from '../listener/http-connection-manager';
import { listener } from '../listener/listener';
import { ORIGINAL_DESTINATION, TLS_INSPECTOR } from '../listener/listener-filters';
import { tcpProxy } from '../listener/tcp-proxy';
import { extension, milliseconds, type Message } from '../message';
import { remembered } from '../remembered';
import { ALL_REQUESTS } from '../route/route-match';
import { inboundTls, portProtocol } from '../tls';
import { callerMembers, hidesCaller, requestFilters } from './inbound-http';
import { ownInboundListener } from './own-inbound-listener';
import { limitedRoutes } from './rate-limits';

const NAME = 'public_listener';

/** Where the sidecar accepts connections. */
export const inboundAddress = ({ settings, address, hosts }: Sidecar): string =>
  settings.BindAddress || address || hosts.any;

/** Accepts connections of other services. */
export function inboundListener(state: Sidecar): Message {
  const { settings, accessLogs } = state;
  if (settings.EnvoyPublicListenerJSON) return ownInboundListener(settings.EnvoyPublicListenerJSON, state);
  const listenerFilters = [
    ...(takesOthers(state) ? [ORIGINAL_DESTINATION] : []),
    ...(state.ports.length > 0 ? [TLS_INSPECTOR] : []),
  ];
  return {
    ...listener({
      name: NAME,
      binding: { address: inboundAddress(state), port: settings.BindPort || state.port },
      direction: 'INBOUND',
      accessLogs,
      balance: settings.BalanceInboundConnections,
      filterChains: filterChains(state.inboundRevision, state),
    }),
    listenerFilters: listenerFilters.length > 0 ? listenerFilters : undefined,
  };
}

const takesOthers = ({ isPermissive, local }: Sidecar): boolean => isPermissive && local.port > 0;

/** The sidecars of a service share them, so that they are encoded once. */
const filterChains = remembered((_: object, state: Sidecar): readonly Message[] => [
  ...state.ports.map((port) => portChain(port, state)),
  { filters: filters(state, LOCAL_APP), transportSocket: inboundTls(state) },
  ...(takesOthers(state) ? [withoutMesh(state)] : []),
]);

/** Connections whose callers have named a port. */
function portChain({ name, protocol, intentions, rateLimits }: LocalPort, all: Sidecar): Message {
  const state = { ...all, protocol, intentions, rateLimits };
  return {
    filterChainMatch: { applicationProtocols: [portProtocol(name)] },
    filters: filters(state, portCluster(name)),
    transportSocket: inboundTls(state),
  };
}

function filters(state: Sidecar, cluster: string): readonly Message[] {
  const { settings, protocol, accessLogs } = state;
  const limit = settings.MaxInboundConnections > 0 ? [connectionLimit(settings.MaxInboundConnections)] : [];
  if (!isHttpLike(protocol)) return [connectionAuthorization(state), ...limit, tcpProxy(NAME, cluster, accessLogs)];
  const manager = httpConnectionManager({
    statPrefix: NAME,
    protocol,
    routes: listedRoutes(NAME, NAME, localRoutes(state, cluster)),
    accessLogs,
    filters: requestFilters(state),
    settings,
    more: callerMembers(state),
  });
  return [...limit, manager];
}

function localRoutes(state: Sidecar, cluster: string): readonly Message[] {
  const route = { route: localRoute(state, cluster), ...(hidesCaller(state) ? WITHOUT_CERTIFICATE : {}) };
  return state.rateLimits ? limitedRoutes(state.rateLimits, route) : [{ match: ALL_REQUESTS, ...route }];
}

function localRoute({ settings }: Sidecar, cluster: string): Message {
  const { LocalRequestTimeoutMs, LocalIdleTimeoutMs } = settings;
  return {
    cluster,
    timeout: LocalRequestTimeoutMs === null ? undefined : milliseconds(LocalRequestTimeoutMs),
    idleTimeout: LocalIdleTimeoutMs === null ? undefined : milliseconds(LocalIdleTimeoutMs),
  };
}

const connectionLimit = (maxConnections: number): Message =>
  extension(
    'envoy.filters.network.connection_limit',
    'envoy.extensions.filters.network.connection_limit.v3.ConnectionLimit',
    { statPrefix: 'inbound_connection_limit', maxConnections },
  );

/** Connections to the service's own port: their callers are not in the mesh yet. */
const withoutMesh = ({ local, accessLogs }: Sidecar): Message => ({
  filterChainMatch: { destinationPort: local.port },
  filters: [tcpProxy(`permissive_${NAME}`, LOCAL_APP, accessLogs)],
});
