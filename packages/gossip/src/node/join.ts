import { type Clock, type Logger, messageOf, sleep } from '@tribune/platform';
import type { Snapshot } from './snapshot-replay';

export interface RetryJoinOptions {
  readonly addresses: readonly string[];
  readonly intervalMs: number;
  readonly signal: AbortSignal;
}

/**
 * Tries to join until another member is known. Only this agent may have answered, since it can be in its own list: then it
 * tries again as long as other addresses fail. Otherwise agents that start at the same moment, before their names can be
 * resolved, would never find each other.
 */
export async function retryJoin(
  { addresses, intervalMs, signal }: RetryJoinOptions,
  join: (addresses: readonly string[]) => Promise<{ readonly joined: number; readonly errors: readonly string[] }>,
  { clock, logger, isAlone }: { readonly clock: Clock; readonly logger: Logger; readonly isAlone: () => boolean },
): Promise<void> {
  for (let attempt = 1; !signal.aborted; attempt++) {
    const outcome = await join(addresses).catch((error: unknown) => ({ joined: 0, errors: [messageOf(error)] }));
    const isComplete = outcome.errors.length === 0 || !isAlone();
    if (outcome.joined > 0 && isComplete) return logger.info('joined', { joined: outcome.joined, attempt });
    if (signal.aborted) return;
    logger.warn('join failed, will try again', { attempt, retryInMs: intervalMs, errors: outcome.errors });
    await sleep(clock, intervalMs, signal);
  }
}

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
