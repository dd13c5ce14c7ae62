import type { AgentConfig } from '@tribune/config';
import { pingSlackFor } from '@tribune/protocol';

/** Without any slack, a request needs this much of its hold time to leave a silent server for another one. */
const FAILOVER_MS = 7_000;

/** Returns how much longer than usual a client agent waits for a silent server. */
export function pingSlackOf({ keys: { performance } }: AgentConfig): number {
  const spareMs = Math.max(0, performance.rpc_hold_timeout - FAILOVER_MS);
  return Math.min(pingSlackFor(performance.raft_multiplier), spareMs);
}
