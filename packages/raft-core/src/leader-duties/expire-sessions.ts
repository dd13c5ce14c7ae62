import { parseGoDuration } from '@tribune/http-api';
import type { Timer } from '@tribune/platform';
import type { Session } from '@tribune/model';
import type { Delta } from '@tribune/state-store';
import type { Duty, DutyCollaborators } from './duty';
import { ReconnectGrace } from './reconnect-grace';

/** The TTL is a lower bound: like Consul's, the leader waits twice as long. */
const TTL_MULTIPLIER = 2;
const RETRY_MS = 1_000;

/**
 * Invalidates sessions that were not renewed. The timers exist only on the leader. They start at creation, at each
 * renewal, and when another server becomes leader, so a change of leader can only extend a session.
 */
export class ExpireSessions implements Duty {
  readonly name = 'expire-sessions';
  private readonly timers = new Map<string, Timer>();
  /** When the TTL of each session last began. */
  private readonly armedAtMs = new Map<string, number>();
  /** Their invalidation was proposed. */
  private readonly ending = new Set<string>();
  private readonly grace: ReconnectGrace;
  private unfollow: (() => void) | undefined;

  constructor(private readonly collaborators: DutyCollaborators) {
    this.grace = new ReconnectGrace(collaborators);
  }

  begin(): void {
    const { view } = this.collaborators;
    this.grace.begin();
    for (const session of view.tables.sessions.rows()) this.arm(session);
    this.unfollow = view.follow((_revision, deltas) => this.observe(deltas), ['sessions']);
  }

  end(): void {
    this.unfollow?.();
    this.unfollow = undefined;
    for (const timer of this.timers.values()) timer.cancel();
    this.timers.clear();
    this.armedAtMs.clear();
    this.ending.clear();
  }

  /**
   * Renews a session. `confirm` asks a quorum whether this server leads, and resolves with an index that includes
   * everything acknowledged before; undefined: it does not lead.
   *
   * The timer is set first. A server that becomes leader after the confirmation starts it even later, so that a client
   * that was told `renewed` has the full TTL, even if this process was suspended. After the confirmation the session
   * must still exist: its invalidation may have been proposed meanwhile.
   */
  async renew(id: string, confirm: () => Promise<number | undefined>): Promise<'renewed' | 'unknown' | undefined> {
    const { view } = this.collaborators;
    const session = view.tables.sessions.get(id);
    // Before `begin` there are no timers.
    if (session && this.unfollow && !this.ending.has(id)) this.arm(session);
    const index = await confirm();
    if (index === undefined) return undefined;
    await view.atLeast(index);
    return view.tables.sessions.get(id) && !this.ending.has(id) ? 'renewed' : 'unknown';
  }

  /** Sessions whose TTL runs on this server; for the metric. */
  get active(): number {
    return this.timers.size;
  }

  private observe(deltas: readonly Delta[]): void {
    for (const delta of deltas) {
      if (delta.table !== 'sessions') continue;
      if (delta.op === 'delete') this.cancelTimer(delta.row.id);
      else this.arm(delta.row);
    }
  }

  private arm(session: Session): void {
    const delayMs = expiryMs(session);
    if (delayMs === undefined) return;
    const nowMs = this.collaborators.clock.monotonicMs();
    if (nowMs - (this.armedAtMs.get(session.id) ?? nowMs) > delayMs / TTL_MULTIPLIER) this.grace.renewalWasLate();
    this.armedAtMs.set(session.id, nowMs);
    this.schedule(session, delayMs);
  }

  private schedule(session: Session, delayMs: number): void {
    this.timers.get(session.id)?.cancel();
    const timer = this.collaborators.clock.setTimer(delayMs, () => void this.expire(session, timer));
    this.timers.set(session.id, timer);
  }

  private async expire(session: Session, timer: Timer): Promise<void> {
    const { logger, propose } = this.collaborators;
    const leftMs = this.ending.has(session.id) ? 0 : this.grace.leftMs(expiryMs(session)!);
    if (leftMs > 0) return this.schedule(session, leftMs);
    this.ending.add(session.id);
    logger.debug('session TTL has passed', { session: session.id, node: session.node });
    const result = await propose({ type: 'session-destroy', id: session.id }, 'session expired');
    // If leadership was lost and regained meanwhile, the session has a new timer with its full TTL.
    if (result.kind === 'applied' || this.timers.get(session.id) !== timer) return;
    logger.warn('session could not be ended, retrying', { session: session.id, reason: result.reason });
    this.schedule(session, RETRY_MS);
  }

  private cancelTimer(id: string): void {
    this.timers.get(id)?.cancel();
    this.timers.delete(id);
    this.armedAtMs.delete(id);
    this.ending.delete(id);
  }
}

/** Time without a renewal after which a session is invalidated; undefined for a session without a TTL. */
function expiryMs({ ttl }: Session): number | undefined {
  const ns = ttl === '' ? undefined : parseGoDuration(ttl);
  return ns ? (ns / 1e6) * TTL_MULTIPLIER : undefined;
}
