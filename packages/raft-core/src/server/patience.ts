import type { ReadTables } from '@tribune/state-store';

const INSTANCES_PER_STEP = 10_000;
const KEYS_PER_STEP = 100_000;
/** The election timeout is then about that of Consul's default `raft_multiplier`. */
const FACTOR_MAX = 10;

/**
 * How many election timeouts servers wait for a silent leader. A large state means longer garbage collections and thousands of
 * clients, and an election that such a pause causes would only add to the load.
 */
export const patienceFor = ({ services, kv }: ReadTables): number =>
  Math.min(FACTOR_MAX, 1 + Math.floor(services.size / INSTANCES_PER_STEP + kv.size / KEYS_PER_STEP));
