import type { ReadTables } from '@tribune/state-store';

/** Each node and each proxy can have a connection to a server. */
const CLIENTS_PER_STEP = 1_000;
const INSTANCES_PER_STEP = 25_000;
const KEYS_PER_STEP = 250_000;
/** A value is copied and encoded in one turn of the event loop. */
const VALUE_BYTES_PER_STEP = 2 << 20;
/** The election timeout is then still shorter than with Consul's default `raft_multiplier`. */
const FACTOR_MAX = 10;

/**
 * How many election timeouts servers wait for a silent leader. A large datacenter means longer garbage collections and bursts of
 * requests, and an election that such a pause causes would only add to the load.
 */
export function patienceFor({ nodes, services, kv }: ReadTables, valueBytesMax = 0): number {
  const clients = nodes.size + services.meshSize;
  const steps = clients / CLIENTS_PER_STEP + services.size / INSTANCES_PER_STEP + kv.size / KEYS_PER_STEP;
  // A client agent can have a higher limit than this server.
  const valueBytes = Math.max(valueBytesMax, kv.largestValueBytes ?? 0);
  return Math.min(FACTOR_MAX, 1 + Math.floor(steps) + Math.floor(valueBytes / VALUE_BYTES_PER_STEP));
}
