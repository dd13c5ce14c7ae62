import { SESSION_TTL_MS, type SessionTiming } from '../session';

/** The time between SIGTERM and SIGKILL, as in Consul. */
export const KILL_GRACE_MS = 5_000;
export const MONITOR_RETRIES = 3;
export const MONITOR_RETRY_MS = 1_000;
/** Duration of one blocking read, as in Consul. */
export const WAIT_MS = 15_000;
/** The work has ended this long before the servers can give the lock to another. */
const MARGIN_MS = 1_000;
/** Servers cut longer lock delays to this. */
const LOCK_DELAY_MS_MAX = 60_000;
/** Frequent renewals leave most of the tolerance for an election. */
const RENEWAL_MS = 1_500;

export interface LockTiming extends SessionTiming {
  /** The holder stops its work when no renewal has succeeded for this long. */
  readonly toleranceMs: number;
}

/**
 * The TTL is also the lock delay. So after a renewal, nobody else gets the lock for one TTL, whether the session then expires or
 * a check invalidates it. Each additional retry of the monitor extends all times by its pause.
 */
export function lockTiming(monitorRetries: number): LockTiming {
  const extraMs = Math.max(0, monitorRetries - MONITOR_RETRIES) * MONITOR_RETRY_MS;
  const ttlMs = Math.min(SESSION_TTL_MS + extraMs, LOCK_DELAY_MS_MAX);
  return { ttlMs, intervalMs: RENEWAL_MS, toleranceMs: ttlMs - KILL_GRACE_MS - MARGIN_MS };
}
