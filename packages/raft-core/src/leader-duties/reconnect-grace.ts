import { SERF_HEALTH_CHECK_ID } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';

/** Busy servers accept at least this many agents per second, each with its TLS handshake and its subscriptions. */
const AGENTS_PER_SECOND = 100;
const GRACE_MS_MAX = 60_000;

/**
 * For this time a new leader lets no TTL of a session or lease run. After the loss of servers, an agent cannot renew them until
 * it is its turn to reconnect, and the reconnections of others slow every renewal.
 */
export function reconnectGraceMs({ checks }: ReadTables): number {
  const agents = checks.ofService('').filter(({ checkId }) => checkId === SERF_HEALTH_CHECK_ID).length;
  return Math.min(Math.floor(agents / AGENTS_PER_SECOND) * 1_000, GRACE_MS_MAX);
}
