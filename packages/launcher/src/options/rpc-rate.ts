import type { AgentConfig } from '@tribune/config';
import type { Rate } from '@tribune/platform';

/** Of the requests of a client agent to its servers. Undefined: no limit. */
export const rpcRateOf = ({ keys: { limits } }: AgentConfig): Rate | undefined =>
  limits.rpc_rate >= 0 ? { perSecond: limits.rpc_rate, burst: limits.rpc_max_burst } : undefined;
