import { SERF_HEALTH_CHECK_ID } from '@tribune/model';
import { NO_NAME } from '@tribune/tenancy';
import { lastCongestionMs, type DutyCollaborators } from './duty';

/** Busy servers accept at least this many agents per second, each with its TLS handshake and its subscriptions. */
const AGENTS_PER_SECOND = 100;
const EXPECTED_MS_MAX = 60_000;
/** Anybody who reaches the port can keep its queue full, but must not keep a lock from its next holder for long. */
const GRACE_MS_MAX = 300_000;

/**
 * The time in which a new leader lets no TTL of a session or lease run. After the loss of servers, an agent cannot renew them until
 * it is its turn to reconnect, and the reconnections of others slow every renewal.
 */
export class ReconnectGrace {
  private beganMs = 0;
  private expectedEndMs = 0;
  private lateAtMs = -Infinity;

  constructor(private readonly collaborators: Pick<DutyCollaborators, 'view' | 'clock' | 'congestedAtMs'>) {}

  begin(): void {
    const { view, clock } = this.collaborators;
    const agents = view.tables.checks
      .ofService(NO_NAME)
      .filter(({ checkId }) => checkId === SERF_HEALTH_CHECK_ID).length;
    this.beganMs = clock.monotonicMs();
    this.lateAtMs = -Infinity;
    this.expectedEndMs = this.beganMs + Math.min(Math.floor(agents / AGENTS_PER_SECOND) * 1_000, EXPECTED_MS_MAX);
  }

  /**
   * A holder has renewed later than its TTL asks. In a large datacenter this shows that others are still delayed, also where they
   * wait at a follower, whose queue the leader does not see.
   */
  renewalWasLate(): void {
    if (this.expectedEndMs > this.beganMs) this.lateAtMs = this.collaborators.clock.monotonicMs();
  }

  /** Returns how long a TTL that has run out must still be honoured: it begins anew at the end of the grace. */
  leftMs(ttlMs: number): number {
    const { clock } = this.collaborators;
    const delayedAtMs = Math.max(lastCongestionMs(this.collaborators), this.lateAtMs);
    const congestionEndMs = Math.min(delayedAtMs, this.beganMs + GRACE_MS_MAX);
    const endMs = Math.max(this.expectedEndMs, congestionEndMs);
    return endMs > this.beganMs ? endMs + ttlMs - clock.monotonicMs() : 0;
  }
}
