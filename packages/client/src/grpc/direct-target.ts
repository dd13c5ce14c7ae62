import type { experimental } from '@grpc/grpc-js';

const PROXY_VARIABLES = ['grpc_proxy', 'https_proxy', 'http_proxy'];
const NO_PORT = ':direct';

/** Returns the name in `tribune:///NAME`. */
export const nameOf = ({ path }: experimental.GrpcUri): string =>
  path.endsWith(NO_PORT) ? path.slice(0, -NO_PORT.length) : path;

/**
 * With a proxy in the environment, grpc-js skips the resolver and asks the proxy for a host with the name of the service. The
 * application owns the channel's options, so the target is changed instead: one that is no valid `host:port` is never proxied.
 */
export function bypassProxy(target: experimental.GrpcUri): void {
  if (PROXY_VARIABLES.some((name) => process.env[name])) target.path = nameOf(target) + NO_PORT;
}
