import type { Random } from '@tribune/platform';

/** Clusters up to this size sync at the base interval (Consul, "Anti-Entropy"). */
const NODES_AT_BASE = 128;

/** Each doubling of the cluster adds one base interval, so that the load on the servers grows with the logarithm. */
export function syncScale(nodes: number): number {
  return nodes <= NODES_AT_BASE ? 1 : Math.ceil(Math.log2(nodes / NODES_AT_BASE)) + 1;
}

/**
 * The delay before the next full sync: the scaled interval and a random part of another one, so that agents do not sync
 * at the same time.
 */
export function fullSyncDelayMs(baseMs: number, nodes: number, random: Random): number {
  return baseMs * syncScale(nodes) * (1 + random.next());
}

/** The delay after a failed sync: it doubles up to the maximum, with a jitter of 25 %. */
export function retryDelayMs(failures: number, maxMs: number, random: Random): number {
  const doubled = Math.min(maxMs, 250 * 2 ** Math.min(failures - 1, 20));
  return doubled * (1 + random.next() / 4);
}

/** The delay of outputs: between 0.5 and 1.5 intervals (Consul's `check_update_interval`). */
export function outputDelayMs(intervalMs: number, random: Random): number {
  return intervalMs * (0.5 + random.next());
}
