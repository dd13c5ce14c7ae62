import { ACL_KINDS, tokenOf } from '@tribune/acl';
import { parseTime } from '@tribune/http-api';
import type { Timer } from '@tribune/platform';
import type { Delta, EntryRow } from '@tribune/state-store';
import type { Duty, DutyCollaborators } from './duty';

/** As in Consul. */
const INTERVAL_MS = 1_000;
const TOKENS_PER_ROUND = 4_096;

/** Deletes access tokens that have expired. They are invalid from that moment, whether they have been deleted or not. */
export class ExpireTokens implements Duty {
  readonly name = 'expire-tokens';
  /** Tokens with an expiration time, by the names of their entries. */
  private readonly expiring = new Map<string, { readonly row: EntryRow; readonly expiresMs: number }>();
  private timer: Timer | undefined;
  private unfollow: (() => void) | undefined;

  constructor(
    private readonly collaborators: DutyCollaborators,
    /** Only local tokens: the primary datacenter deletes the others. */
    private readonly isSecondary = false,
  ) {}

  begin(): void {
    const { view, clock } = this.collaborators;
    for (const row of view.tables.entries.ofKind(ACL_KINDS.token)) this.add(row);
    this.unfollow = view.follow((_revision, deltas) => this.observe(deltas), ['entries']);
    this.timer = clock.setTimer(INTERVAL_MS, () => void this.expire());
  }

  end(): void {
    this.unfollow?.();
    this.timer?.cancel();
    this.timer = undefined;
    this.expiring.clear();
  }

  private observe(deltas: readonly Delta[]): void {
    for (const delta of deltas) {
      if (delta.table !== 'entries' || delta.row.kind !== ACL_KINDS.token) continue;
      if (delta.op === 'put') this.add(delta.row);
      else this.expiring.delete(delta.row.name);
    }
  }

  private add(row: EntryRow): void {
    const expiresMs = expiryOf(row);
    if (expiresMs === undefined || (this.isSecondary && !tokenOf(row).Local)) return;
    this.expiring.set(row.name, { row, expiresMs });
  }

  private async expire(): Promise<void> {
    const { clock, logger, propose } = this.collaborators;
    const { timer } = this;
    const nowMs = clock.wallMs();
    const expired = [...this.expiring.values()].filter(({ expiresMs }) => expiresMs < nowMs).slice(0, TOKENS_PER_ROUND);
    if (expired.length > 0) logger.info('deleting expired access tokens', { tokens: expired.length });
    const deletions = expired.map(({ row: { kind, name, modifyIndex } }) =>
      propose({ type: 'entry-delete', kind, name, cas: modifyIndex }, 'token expired'),
    );
    // The next round tries those again that failed.
    await Promise.all(deletions);
    if (timer && timer === this.timer) this.timer = clock.setTimer(INTERVAL_MS, () => void this.expire());
  }
}

/** The text is searched first: most tokens never expire, and a new leader has no time to read them all. */
function expiryOf(row: EntryRow): number | undefined {
  if (!row.value.includes('"ExpirationTime"')) return undefined;
  try {
    return parseTime(tokenOf(row).ExpirationTime ?? '');
  } catch {
    // A restored backup can contain anything, and must not stop the leader. Nobody can use such a token.
    return undefined;
  }
}
