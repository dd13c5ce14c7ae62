import type { PublicApiOptions } from '@tribune/catalog-api';
import { sizeLimitsOf, type AgentConfig } from '@tribune/config';
import { checkNetworksOf } from './check-networks';

/** Returns the options of the public gRPC API. Those of the HTTP API are in `http-options.ts`. */
export function publicApiOptionsOf(config: AgentConfig): PublicApiOptions {
  const { datacenter, nodeName, segment, keys } = config;
  return {
    datacenter,
    nodeName,
    segment,
    leaderHoldMs: keys.performance.rpc_hold_timeout,
    valueBytesMax: sizeLimitsOf(keys.limits).kvMaxValueSize,
    sessionTtlMinNs: keys.session_ttl_min * 1e6,
    checkNetworks: checkNetworksOf(config),
  };
}
