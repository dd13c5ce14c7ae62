import type { AccessLogs, CommonState } from '@tribune/mesh';
import { adsSource } from '../cluster/ads';
import { speaksHttp2 } from '../cluster/http-options';
import { extension, ownResource, type Message } from '../message';
import { filterLog } from './access-log';
import { statPrefixOf } from './tcp-proxy';

export const FILTERS = 'envoy.extensions.filters.http';
const MANAGER = 'envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager';

export interface HttpOptions {
  readonly statPrefix: string;
  readonly protocol: string;
  /** Where requests go: see {@link routesByName} and {@link inlineRoutes}. */
  readonly routes: Message;
  readonly accessLogs: AccessLogs;
  /** Filters that a request passes before it is routed. */
  readonly filters?: readonly Message[];
  readonly settings: CommonState['settings'];
  /** Further members, such as how paths are normalized. */
  readonly more?: Message;
}

/** Passes single requests on. */
export function httpConnectionManager(options: HttpOptions): Message {
  const { EnvoyListenerTracingJSON: ownTracing, EnvoySuppressEnvoyHeaders, EnvoyServerHeaderName } = options.settings;
  return extension('envoy.filters.network.http_connection_manager', MANAGER, {
    statPrefix: statPrefixOf(options.statPrefix),
    ...options.routes,
    httpFilters: [
      ...(options.protocol === 'grpc' ? GRPC_FILTERS : []),
      ...(options.filters ?? []),
      extension('envoy.filters.http.router', `${FILTERS}.router.v3.Router`, {
        suppressEnvoyHeaders: EnvoySuppressEnvoyHeaders || undefined,
      }),
    ],
    accessLog: filterLog(options.accessLogs),
    tracing: ownTracing ? ownResource(ownTracing) : { randomSampling: {} },
    upgradeConfigs: [{ upgradeType: 'websocket' }],
    http2ProtocolOptions: speaksHttp2(options.protocol) ? {} : undefined,
    serverName: EnvoyServerHeaderName || undefined,
    maxRequestHeadersKb: options.settings.MaxRequestHeadersKB || undefined,
    ...options.more,
  });
}

/** Statistics of each method, and clients that speak HTTP/1.1. */
const GRPC_FILTERS: readonly Message[] = [
  extension('envoy.filters.http.grpc_stats', `${FILTERS}.grpc_stats.v3.FilterConfig`, { statsForAllMethods: true }),
  extension('envoy.filters.http.grpc_http1_bridge', `${FILTERS}.grpc_http1_bridge.v3.Config`),
];

/** Envoy asks for the routes by their name. */
export const routesByName = (routeConfigName: string, state: CommonState): Message => ({
  rds: { routeConfigName, configSource: adsSource(state) },
});

/** All requests, or those for one path, go to the same cluster. */
export const inlineRoutes = (
  name: string,
  virtualHost: string,
  action: Message,
  match: Message = { prefix: '/' },
): Message => listedRoutes(name, virtualHost, [{ match, route: action }]);

/** The first route that matches a request decides. */
export const listedRoutes = (name: string, virtualHost: string, routes: readonly Message[]): Message => ({
  routeConfig: { name, virtualHosts: [{ name: virtualHost, domains: ['*'], routes }] },
});
