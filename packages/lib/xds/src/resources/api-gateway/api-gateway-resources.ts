import { isHttpLike } from '@tribune/config-entry';
import type { ApiGatewayListener, ApiGatewayState, GatewayBinding } from '@tribune/mesh';
import { listenerTls } from '../ingress/listener-tls';
import { domains, requestManager } from '../ingress/request-manager';
import { listener } from '../listener/listener';
import { TLS_INSPECTOR } from '../listener/listener-filters';
import { tcpProxy } from '../listener/tcp-proxy';
import { onlyCluster, upstreamFilter } from '../listener/upstream-filter';
import type { Message } from '../message';
import { together, type ResourceLists } from '../resource-lists';
import { validatesClusters, virtualHost } from '../route/chain-routes';
import { upstreamResources } from '../upstream-resources';
import { isForSomePaths } from '../route/route-match';
import { callersSecret } from '../secrets';
import { jwtClusters } from '../intentions/jwt-clusters';
import { tokenFilters, tokenIssuers, tokensOfRoute } from './tokens';
import { providedSecrets, providedTls, type ProvidedTls } from './provided-tls';

export function apiGatewayResources(state: ApiGatewayState): ResourceLists {
  const used = state.listeners.filter(({ upstreams }) => upstreams.length > 0);
  const upstreams = used.flatMap((one) => one.upstreams);
  const behind = together(upstreams.map((upstream) => upstreamResources(upstream, state)));
  return {
    ...behind,
    secrets: [...behind.secrets, callersSecret(state.identity, state), ...used.flatMap(providedSecrets)],
    listeners: state.bindings.flatMap((binding) => used.map((one) => gatewayListener(one, binding, state))),
    clusters: [...behind.clusters, ...jwtClusters(tokenIssuers(used, state))],
    routes: used.filter(isHttp).map((one) => routes(one, state)),
  };
}

const isHttp = ({ protocol }: ApiGatewayListener): boolean => isHttpLike(protocol);

function gatewayListener(one: ApiGatewayListener, { address }: GatewayBinding, state: ApiGatewayState): Message {
  const { port, protocol, upstreams } = one;
  const provided = providedTls(one, state);
  const withCertificates = provided.map((tls) => providedChain(tls, one, state));
  const usual = {
    filters: [isHttp(one) ? manager(String(port), one, state) : upstreamFilter(upstreams[0]!, state)],
    transportSocket: listenerTls(one.tls, protocol, state),
  };
  return {
    ...listener({
      name: isHttp(one) ? protocol : upstreams[0]!.id,
      binding: { address, port },
      direction: 'OUTBOUND',
      accessLogs: state.accessLogs,
      filterChains: provided.length > 0 ? withCertificates : [usual],
    }),
    listenerFilters: provided.length > 0 ? [TLS_INSPECTOR] : undefined,
  };
}

/** Connections for the hosts of a certificate. */
const providedChain = (
  { name, hosts, tls }: ProvidedTls,
  one: ApiGatewayListener,
  state: ApiGatewayState,
): Message => ({
  filterChainMatch: hosts.length > 0 ? { serverNames: hosts } : undefined,
  filters: [
    isHttp(one)
      ? manager(name, one, state)
      : tcpProxy(`ingress_upstream_${name}`, onlyCluster(one.upstreams[0]!), state.accessLogs),
  ],
  transportSocket: tls,
});

const manager = (stats: string, one: ApiGatewayListener, state: ApiGatewayState): Message =>
  requestManager({ stats, routes: String(one.port) }, one.protocol, state, {
    maxRequestHeadersKb: one.MaxRequestHeadersKB ?? undefined,
    filters: tokenFilters(one, state),
    guardsPaths: one.upstreams.some(routesByPath),
  });

function routesByPath({ chain }: ApiGatewayListener['upstreams'][number]): boolean {
  const start = chain.nodes.get(chain.start)!;
  return (
    start.type === 'router' &&
    start.routes.some(({ definition: { Match } }) => Match?.HTTP && isForSomePaths(Match.HTTP))
  );
}

const routes = ({ port, upstreams }: ApiGatewayListener, state: ApiGatewayState): Message => ({
  name: String(port),
  virtualHosts: [...upstreams]
    .sort((a, b) => (a.id < b.id ? -1 : 1))
    .map((upstream) => virtualHost(upstream, domains(upstream.hosts, port), (route) => tokensOfRoute(route, state))),
  validateClusters: validatesClusters(state),
});
