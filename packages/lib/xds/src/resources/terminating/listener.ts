import { isHttpLike } from '@tribune/config-entry';
import { type GatewayBinding, type Peer, type TerminatedService, type TerminatingGatewayState } from '@tribune/mesh';
import { peeredServerName, statisticsName } from '@tribune/model';
import { functionCalls } from '../extensions/aws-lambda';
import { serviceCluster } from '../gateway/names';
import { byServerName } from '../gateway/server-name';
import { connectionAuthorization, guardsPaths, requestAuthorization, type Authorization } from '../intentions/rules';
import { tellingCallers } from '../listener/forwarded-certificate';
import { httpConnectionManager, routesByName } from '../listener/http-connection-manager';
import { listener } from '../listener/listener';
import { TLS_INSPECTOR } from '../listener/listener-filters';
import { requestNormalization } from '../listener/request-normalization';
import { tcpProxy } from '../listener/tcp-proxy';
import type { Message } from '../message';
import { meshContext, portProtocol, serverTls } from '../tls';
import { clusterNames } from './cluster-names';

/** Accepts connections for all services behind the gateway, with the certificate of each. */
export const terminatingListener = (
  { name, address, port }: GatewayBinding,
  state: TerminatingGatewayState,
): Message => ({
  ...listener({
    name,
    binding: { address, port },
    direction: 'INBOUND',
    accessLogs: state.accessLogs,
    filterChains: [
      ...state.services
        .flatMap((one) => clusterNames(one, state).map((cluster) => ({ one, cluster })))
        .sort((a, b) => (a.cluster < b.cluster ? -1 : 1))
        .map(({ one, cluster }) => filterChain(one, cluster, state)),
      byServerName(`terminating_gateway.${name}`, state.accessLogs),
    ],
  }),
  listenerFilters: [TLS_INSPECTOR],
});

/** Requests of peered clusters come from mesh gateways, connections from the peers themselves. */
export const connectingPeers = ({ protocol, callingPeers }: TerminatedService): readonly Peer[] =>
  isHttpLike(protocol) ? [] : callingPeers;

function filterChain(one: TerminatedService, cluster: string, state: TerminatingGatewayState): Message {
  const peers = connectingPeers(one);
  // Peers know no subsets, and each name belongs to one filter chain.
  const isWhole = cluster === clusterNames(one, state)[0];
  const peeredNames = isWhole ? peers.map(({ name }) => peeredServerName(one.service, name, state.trustDomain)) : [];
  const context = meshContext({ leaf: one.identity, callers: one.service }, state, state.mesh?.TLS?.Incoming);
  return {
    filterChainMatch:
      one.port === '' ? { serverNames: [cluster, ...peeredNames] } : portMatch(one, cluster, peeredNames, state),
    filters: filters(one, cluster, state),
    transportSocket: serverTls(context, { needsClientCertificate: true }),
  };
}

/** Callers ask for the service, and name the port in the handshake. The name of the cluster must not be left to the last filter chain. */
function portMatch(
  one: TerminatedService,
  cluster: string,
  peeredNames: readonly string[],
  state: TerminatingGatewayState,
): Message {
  const subset = one.subsets.find((subset) => serviceCluster(one.service, subset, state) === cluster)!;
  return {
    serverNames: [serviceCluster(one.identity, subset, state), cluster, ...peeredNames],
    applicationProtocols: [portProtocol(one.port)],
  };
}

/** Whether services are told who calls. */
export const isTold = ({ mesh }: TerminatingGatewayState): boolean => !mesh?.HTTP?.SanitizeXForwardedClientCert;

function filters(one: TerminatedService, cluster: string, state: TerminatingGatewayState): readonly Message[] {
  const { service, protocol, intentions, callingPeers, maxRequestHeadersKb } = one;
  const authorization: Authorization = { ...state, intentions, callingPeers };
  const statPrefix = `upstream.${statisticsName(service, state.datacenter)}`;
  const { accessLogs, settings } = state;
  if (!isHttpLike(protocol)) return [connectionAuthorization(authorization), tcpProxy(statPrefix, cluster, accessLogs)];
  const calls = functionCalls(one.function);
  const forwarded = tellingCallers({ callingPeers, isTold: isTold(state) });
  const manager = httpConnectionManager({
    statPrefix,
    protocol,
    routes: routesByName(cluster, state),
    accessLogs,
    filters: [...requestAuthorization(authorization), ...calls.filters],
    settings: { ...settings, MaxRequestHeadersKB: maxRequestHeadersKb ?? settings.MaxRequestHeadersKB },
    more: { ...requestNormalization(state, guardsPaths(one)), ...forwarded, ...calls.more },
  });
  return [manager];
}
