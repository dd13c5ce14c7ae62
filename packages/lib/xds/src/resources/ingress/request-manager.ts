import type { GatewayState } from '@tribune/mesh';
import { httpConnectionManager, routesByName } from '../listener/http-connection-manager';
import { requestNormalization } from '../listener/request-normalization';
import type { Message } from '../message';

interface Names {
  /** Of the statistics. */
  readonly stats: string;
  readonly routes: string;
}

interface Options {
  readonly maxRequestHeadersKb?: number;
  /** Which a request passes before it is routed. */
  readonly filters?: readonly Message[];
  /** The routes offer only some paths. */
  readonly guardsPaths?: boolean;
}

/** Passes on requests from outside of the mesh. */
export const requestManager = (
  { stats, routes }: Names,
  protocol: string,
  state: GatewayState,
  { maxRequestHeadersKb, filters, guardsPaths }: Options = {},
): Message =>
  httpConnectionManager({
    statPrefix: `ingress_upstream_${stats}`,
    protocol,
    routes: routesByName(routes, state),
    accessLogs: state.accessLogs,
    filters,
    settings: {
      ...state.settings,
      EnvoyListenerTracingJSON: null,
      MaxRequestHeadersKB: maxRequestHeadersKb ?? state.settings.MaxRequestHeadersKB,
    },
    more: requestNormalization(state, guardsPaths),
  });

/** Clients may name the port in the `Host` header. */
export const domains = (hosts: readonly string[], port: number): readonly string[] => [
  ...new Set([...hosts, ...hosts.filter((host) => !/:\d+$/.test(host)).map((host) => `${host}:${port}`)]),
];
