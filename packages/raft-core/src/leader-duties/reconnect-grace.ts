import { SERF_HEALTH_CHECK_ID } from '@tribune/model';
import type { DutyCollaborators } from './duty';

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

  constructor(private readonly collaborators: Pick<DutyCollaborators, 'view' | 'clock' | 'congestedAtMs'>) {}

  begin(): void {
    const { view, clock } = this.collaborators;
    const agents = view.tables.checks.ofService('').filter(({ checkId }) => checkId === SERF_HEALTH_CHECK_ID).length;
    this.beganMs = clock.monotonicMs();
    this.expectedEndMs = this.beganMs + Math.min(Math.floor(agents / AGENTS_PER_SECOND) * 1_000, EXPECTED_MS_MAX);
  }

  /** Returns how long a TTL that has run out must still be honoured: it begins anew at the end of the grace. */
  leftMs(ttlMs: number): number {
    const { clock, congestedAtMs } = this.collaborators;
    const congestionEndMs = Math.min(congestedAtMs?.() ?? -Infinity, this.beganMs + GRACE_MS_MAX);
    const endMs = Math.max(this.expectedEndMs, congestionEndMs);
    return endMs > this.beganMs ? endMs + ttlMs - clock.monotonicMs() : 0;
  }
}
