import { KEY_RULES, type KvEntry } from '@tribune/model';
import type { Command, Delta } from '@tribune/state-store';
import type { Approvals } from '../server/key-rules/approvals';
import type { DutyCollaborators } from './duty';
import { RetriedDuty } from './retried-duty';

const REASON = 'its changes need approval, and the end of its session would delete it';

/**
 * A key that needs approval cannot be locked, but it may have been locked before its rule was written. Where the end of the session
 * would delete the key, the leader releases the lock and keeps the value.
 */
export class ReleaseRuledLocks extends RetriedDuty {
  readonly name = 'release-ruled-locks';
  private unfollow: (() => void) | undefined;

  constructor(
    private readonly approvals: Pick<Approvals, 'areInUse' | 'areNeeded'>,
    duty: DutyCollaborators,
  ) {
    super(duty);
  }

  override begin(): void {
    this.unfollow = this.duty.view.follow((_revision, deltas) => this.observe(deltas), ['entries']);
    super.begin();
  }

  override end(): void {
    this.unfollow?.();
    super.end();
  }

  protected async attempt(): Promise<string | undefined> {
    const { propose, logger } = this.duty;
    const locked = this.lockedKeys();
    if (locked.length === 0) return undefined;
    logger.warn('releasing locks on keys that need approval', { count: locked.length, first: locked[0]!.key });
    await Promise.all(locked.map((entry) => propose(releaseOf(entry), REASON)));
    return this.lockedKeys().length === 0 ? undefined : 'a key was written meanwhile, or the release was refused';
  }

  /** The releases are proposed before the rule is acknowledged, so they precede every write that begins after that. */
  private observe(deltas: readonly Delta[]): void {
    if (!deltas.some(({ table, row }) => table === 'entries' && row.kind === KEY_RULES)) return;
    super.end();
    super.begin();
  }

  private lockedKeys(): readonly KvEntry[] {
    if (!this.approvals.areInUse) return [];
    const { sessions, kv } = this.duty.view.tables;
    return [...sessions.rows()]
      .flatMap(({ id, behavior }) => (behavior === 'delete' ? [...kv.heldBy(id)] : []))
      .filter(({ key }) => this.approvals.areNeeded(key));
  }
}

/** A release also writes the value, so it must not follow another write of the key. */
const releaseOf = ({ key, value, flags, session, modifyIndex: index }: KvEntry): Command => ({
  type: 'txn',
  operations: [
    { kind: 'kv', operation: { verb: 'check-index', key, index } },
    { kind: 'kv', operation: { verb: 'unlock', key, value, flags, session } },
  ],
});
