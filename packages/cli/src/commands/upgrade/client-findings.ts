/** Finds the settings of a client agent that will have more effect than before. */
import type { AgentConfig } from '@tribune/config';

const DEFAULT_SIZE = 512 * 1024;

export function forwardingLimits(config: AgentConfig | undefined): readonly string[] {
  if (!config || config.keys.server) return [];
  const { limits, discovery_max_stale: maxStale } = config.keys;
  const areTight = {
    'limits.kv_max_value_size': limits.kv_max_value_size < DEFAULT_SIZE,
    'limits.txn_max_req_len': limits.txn_max_req_len < DEFAULT_SIZE,
    'limits.rpc_rate': limits.rpc_rate >= 0,
    discovery_max_stale: maxStale > 0,
  };
  return Object.entries(areTight)
    .filter(([, isTight]) => isTight)
    .map(([key]) => `This agent's ${key} will also apply to the requests that it forwards.`);
}

export function outageLimits(config: AgentConfig | undefined): readonly string[] {
  if (!config || config.keys.server || config.keys.acl.down_policy !== 'deny') return [];
  return ['Without servers, this agent will stop serving DNS after acl.token_ttl, because its down_policy is "deny".'];
}
