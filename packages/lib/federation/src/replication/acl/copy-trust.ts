import { distrustIn, entryKey, type Distrust } from '@tribune/acl';
import { ACL_CONFIRMATION, ACL_DISTRUST } from '@tribune/model';
import type { Clock } from '@tribune/platform';
import type { EntryRow, View } from '@tribune/state-store';
import { FROM_PRIMARY, nothingFrom } from '../primary/status';
import type { ServerWrites } from '../server-writes';
import { isRecent, statusNamed } from '../status-record';

const TTL_MS = 30_000;
/** A shorter TTL would keep the log and the WAN busy. */
const TTL_MS_MIN = 1_000;
/** The list must fit into one entry. */
const OUTDATED_MAX = 4_096;
/** A review usually reaches the primary within this time after it has become due. A later one has met an outage. */
const REVIEW_MS = 3_000;

const EXPIRED = 'the primary datacenter cannot confirm the token, and down_policy is deny';
const TOO_MANY = `replication is broken, and more than ${OUTDATED_MAX} ACL objects differ in the primary datacenter`;

/** What a confirmation does not cover. */
export interface Exceptions {
  readonly outdated: readonly EntryRow[];
  /** The primary has shown only the roles and policies of global tokens. */
  readonly omitsLocalTokens?: boolean;
}

/** The age of a secondary's ACL copies, and which of them are refused. Both are in the log, so all its processes agree. */
export class CopyTrust {
  readonly ttlMs: number;
  /** Replication confirms the copies this often. */
  readonly periodMs: number;
  private seen: { readonly index: number; readonly atMs: number } | undefined;

  constructor(
    { aclCopyTtlMs = TTL_MS }: { readonly aclCopyTtlMs?: number },
    private readonly view: View,
    private readonly writes: ServerWrites,
    private readonly clock: Clock,
  ) {
    this.ttlMs = Math.max(TTL_MS_MIN, aclCopyTtlMs);
    this.periodMs = this.ttlMs / 4;
  }

  /** The time since the last confirmation. Its server's clock may be ahead, so the time since its arrival counts, too. */
  get ageMs(): number {
    const { view, clock } = this;
    const row = view.tables.entries.get(ACL_CONFIRMATION.kind, ACL_CONFIRMATION.name);
    if (!row || row.modifyIndex < view.tables.indexes.floor) return Infinity;
    if (this.seen?.index !== row.modifyIndex) this.seen = { index: row.modifyIndex, atMs: clock.monotonicMs() };
    return Math.max(clock.wallMs() - Number(row.value), clock.monotonicMs() - this.seen.atMs);
  }

  get distrustsAny(): boolean {
    return distrustIn(this.view.tables) !== undefined;
  }

  get refusesLocalTokens(): boolean {
    return distrustIn(this.view.tables)?.ofLocal?.isRefused === true;
  }

  get doubtsLocalTokens(): boolean {
    return distrustIn(this.view.tables)?.ofLocal?.isRefused === false;
  }

  /**
   * Returns the wall time by which the roles and policies of local tokens must be copied again. After an outage, the TTL begins
   * anew. A server that has reached the primary just before, `sinceContactMs` ago, was only busy.
   */
  deadlineMs(sinceContactMs: number): number {
    const { ageMs, ttlMs, periodMs } = this;
    const isAfterOutage = Math.min(ageMs - ttlMs / 2, sinceContactMs) > REVIEW_MS;
    const remainingMs = ttlMs - (isAfterOutage ? 0 : Math.min(ageMs, ttlMs)) - Math.min(REVIEW_MS, periodMs);
    return Math.floor(this.clock.wallMs() + remainingMs);
  }

  get hasReplicatedRecently(): boolean {
    return isRecent(statusNamed(this.view.tables, FROM_PRIMARY) ?? nothingFrom(''), this.clock.wallMs());
  }

  /** All copies except these were like their originals at this wall time. */
  async confirm(atMs: number, except: Exceptions = { outdated: [] }): Promise<void> {
    const outdated = Object.fromEntries(
      except.outdated.map(({ kind, name, modifyIndex }) => [entryKey(kind, name), modifyIndex]),
    );
    const ofLocal = except.omitsLocalTokens ? distrustIn(this.view.tables)?.ofLocal : undefined;
    const isTooMany = Object.keys(outdated).length > OUTDATED_MAX;
    await this.distrust(isTooMany ? { ofAll: TOO_MANY, outdated: {} } : { ofLocal, outdated });
    // A long review must not replace a later confirmation.
    if (this.ageMs < this.clock.wallMs() - atMs) return;
    await this.writes.ask({ type: 'entry-set', ...ACL_CONFIRMATION, value: String(Math.floor(atMs)) });
  }

  /** Refuses all copies until the next confirmation, or takes that back. */
  async setExpired(isExpired: boolean): Promise<void> {
    const { ofAll, ofLocal, outdated = {} } = distrustIn(this.view.tables) ?? {};
    if (ofAll !== TOO_MANY) await this.distrust({ ofAll: isExpired ? EXPIRED : undefined, ofLocal, outdated });
  }

  /** This server has not been able to copy the roles and policies. The others have until the deadline to do so. */
  async doubtLocalTokens(deadlineMs: number): Promise<void> {
    const { ofAll, ofLocal = { deadlineMs, isRefused: false }, outdated = {} } = distrustIn(this.view.tables) ?? {};
    await this.distrust({ ofAll, ofLocal: ofAll === undefined ? ofLocal : { ...ofLocal, isRefused: true }, outdated });
  }

  /** The refusal lasts until the roles and policies have been copied. */
  async refuseOverdueLocalTokens(): Promise<void> {
    const { ofAll, ofLocal, outdated = {} } = distrustIn(this.view.tables) ?? {};
    if (ofLocal && this.clock.wallMs() >= ofLocal.deadlineMs)
      await this.distrust({ ofAll, ofLocal: { ...ofLocal, isRefused: true }, outdated });
  }

  async trustLocalTokens(): Promise<void> {
    const { ofAll, outdated = {} } = distrustIn(this.view.tables) ?? {};
    await this.distrust({ ofAll, outdated });
  }

  private async distrust(distrust: Distrust): Promise<void> {
    const isEmpty = !distrust.ofAll && !distrust.ofLocal && Object.keys(distrust.outdated).length === 0;
    const value = isEmpty ? undefined : JSON.stringify(distrust);
    if (value === this.view.tables.entries.get(ACL_DISTRUST.kind, ACL_DISTRUST.name)?.value) return;
    await this.writes.ask(
      value ? { type: 'entry-set', ...ACL_DISTRUST, value } : { type: 'entry-delete', ...ACL_DISTRUST },
    );
  }
}
