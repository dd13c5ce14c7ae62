import { availableParallelism } from 'node:os';

/** Each worker has a copy of the state, so a server has one for this many proxies. */
const STREAMS_PER_WORKER = 1_000;
/** A worker takes no further proxies of its services while it has this many more than the least busy one. */
const LEAD_MAX = 500;

/** The agent needs a core for itself, and it carries the connections of all workers. */
export const workersMax = (cores = availableParallelism()): number => Math.min(Math.max(cores - 1, 1), 4);

/**
 * Chooses the worker for a proxy. Those of one service go to the same worker, where they share a certificate and most resources.
 *
 * @param loads the open streams of each worker that may run
 * @param expected how many streams the server will have
 */
export function chosenWorker(service: string, loads: readonly number[], expected: number): number {
  const streams = Math.max(
    expected,
    loads.reduce((sum, load) => sum + load, 1),
  );
  const used = loads.slice(0, Math.ceil(streams / STREAMS_PER_WORKER));
  const usual = hashOf(service) % used.length;
  const least = Math.min(...used);
  return used[usual]! - least < LEAD_MAX ? usual : used.indexOf(least);
}

/** FNV-1a, without its weak lowest bits. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 8;
}
