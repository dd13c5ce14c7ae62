import type { Logger } from '@tribune/platform';
import type { Snapshot } from './snapshot-replay';

/** Members of the snapshot that are contacted although another one has answered. */
const FURTHER_MAX = 16;

export interface RejoiningPool {
  /** Undefined: the member is not known yet. */
  member(name: string): unknown;
  join(addresses: readonly string[]): Promise<{ readonly joined: number }>;
}

/**
 * Rejoins the pool through the members in the snapshot, one after another. Members that are known by then are mostly
 * skipped.
 */
export async function rejoin(
  before: Snapshot['alive'],
  pool: RejoiningPool,
  signal: AbortSignal,
  logger: Logger,
): Promise<void> {
  logger.info('attempting re-join to previously known members', { members: before.size });
  let reached = 0;
  let further = FURTHER_MAX;
  for (const [name, address] of before) {
    if (signal.aborted) return;
    // A member that restarted at the same time knows no others either: continue with members that are still unknown.
    if (reached > 0 && (pool.member(name) || further-- <= 0)) continue;
    const outcome = await pool.join([`${name}/${address}`]).catch(() => ({ joined: 0 }));
    reached += outcome.joined;
  }
  // This is usual when all members have restarted with new addresses. A failure of `retry_join` has its own warning.
  if (reached === 0) logger.info('failed to re-join any previously known member');
}
