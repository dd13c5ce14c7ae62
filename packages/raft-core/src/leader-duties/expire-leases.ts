import { isDeepStrictEqual } from 'node:util';
import { declareSize, type Timer } from '@tribune/platform';
import {
  isNewerLease,
  LEASED_NODE,
  leasedNodeOf,
  PARTITION,
  type HealthCheck,
  type LeaseKey,
  type LeaseRenewal,
  type ServiceInstance,
} from '@tribune/model';
import { hasExpiredLease, type Delta } from '@tribune/state-store';
import { DEFAULT_NAME, inPartition, lowerCased, type StoredName } from '@tribune/tenancy';
import { Deadlines } from './deadlines';
import type { Duty, DutyCollaborators } from './duty';
import { NewestHolds } from './newest-holds';
import { ReconnectGrace } from './reconnect-grace';

const TICK_MS = 200;
/** A longer time between two ticks does not count: this process did not run, and heard no renewal. */
const PAUSE_MS = 1_000;
/** Instances that one command removes, and commands in flight: thousands of leases can end at the same moment. */
const BATCH = declareSize({ name: 'raft-core.expiredLeases', default: 256, min: 2 });
const COMMANDS_MAX = 4;
const RETRY_MS = 1_000;
/**
 * An instance whose lease has ended, but whose service has a `ProtectionThreshold`, is critical for this time. Then it is
 * removed, unless most others are critical, too.
 */
const CRITICAL_MS = 5 * 60_000;

/**
 * Removes instances whose leases were not renewed. The deadlines are only in the leader's memory. They start at
 * registration, at each renewal, and when another server becomes leader, so a change of leader can only extend a lease.
 */
export class ExpireLeases implements Duty {
  readonly name = 'expire-leases';
  private deadlines = new Deadlines<StoredName>(0, TICK_MS);
  private holds = new NewestHolds(0, TICK_MS);
  /** Their time is over, and their end is not yet proposed. */
  private readonly overdue = new Set<StoredName>();
  /** Instance → lease whose end was proposed. */
  private readonly ending = new Map<string, string>();
  private commands = 0;
  private term = 0;
  private timer: Timer | undefined;
  private unfollow: (() => void) | undefined;
  /** Time that this process has seen pass. */
  private countedMs = 0;
  private tickedAtMs = 0;
  private readonly grace: ReconnectGrace;

  constructor(private readonly collaborators: DutyCollaborators) {
    this.grace = new ReconnectGrace(collaborators);
  }

  begin(): void {
    const { view, clock } = this.collaborators;
    this.term++;
    this.tickedAtMs = clock.monotonicMs();
    this.deadlines = new Deadlines(this.countedMs, TICK_MS);
    this.holds = new NewestHolds(this.countedMs, TICK_MS);
    this.grace.begin();
    const inPartitions = view.tables.entries.ofKind(PARTITION).map(({ name }) => inPartition(name, LEASED_NODE));
    for (const node of new Set([inPartition(DEFAULT_NAME, LEASED_NODE), ...inPartitions]))
      for (const instance of view.tables.services.onNode(node)) this.arm(instance);
    this.unfollow = view.follow((_revision, deltas) => this.observe(deltas), ['services']);
    this.wake();
  }

  end(): void {
    this.unfollow?.();
    this.unfollow = undefined;
    this.timer?.cancel();
    this.timer = undefined;
    this.deadlines = new Deadlines(this.countedMs, TICK_MS);
    this.holds = new NewestHolds(this.countedMs, TICK_MS);
    this.overdue.clear();
    this.ending.clear();
    this.commands = 0;
  }

  /** Leases whose time runs on this server; for the metric. */
  get active(): number {
    return this.deadlines.size + this.overdue.size;
  }

  /**
   * Renews leases. `confirm` asks a quorum whether this server leads, and resolves with an index that includes everything
   * acknowledged before; undefined: it does not lead. As for sessions, the time starts before the confirmation, and the
   * leases must still exist after it.
   */
  async renew(
    leases: readonly LeaseKey[],
    confirm: () => Promise<number | undefined>,
  ): Promise<readonly LeaseRenewal[] | undefined> {
    const { view } = this.collaborators;
    for (const key of leases) {
      const { instance, lease } = key;
      const row = view.tables.services.get(leasedNodeOf(instance), instance);
      const isCurrent = row?.lease?.id === lease && !row.lease.isEnding && !this.isExpired(row);
      if (!this.unfollow || !isCurrent || this.holds.isSuperseded(key)) continue;
      // A stream from before a rebuild has a revision of the former cluster, which would outrank all later streams.
      if ((key.hold ?? 0) <= view.revision) this.holds.note(key, this.nowMs() + row.lease.ttlMs);
      if (this.isRenewedLate(keyOf(row), row.lease.ttlMs)) this.grace.renewalWasLate();
      this.arm(row);
    }
    const index = await confirm();
    if (index === undefined) return undefined;
    await view.atLeast(index);
    return leases.map((key) => (this.holds.isSuperseded(key) ? 'replaced' : this.stateOf(key)));
  }

  /** Holders renew after a third of the TTL, so a renewal in the last third was delayed. */
  private isRenewedLate(key: StoredName, ttlMs: number): boolean {
    return (this.deadlines.get(key) ?? 0) - this.nowMs() < ttlMs / 3;
  }

  private stateOf({ instance, lease }: LeaseKey): LeaseRenewal {
    const row = this.collaborators.view.tables.services.get(leasedNodeOf(instance), instance);
    if (!row || this.ending.get(keyOf(row)) === lease) return 'unknown';
    // A restore or a rebuild can give the instance back to a predecessor, from which a registration takes it again.
    if (row.lease?.id !== lease) return isNewerLease(lease, row.lease?.id) ? 'unknown' : 'replaced';
    // A registration makes it healthy again. A last renewal that arrives after the release must not lead to one.
    return this.isExpired(row) ? 'unknown' : 'renewed';
  }

  private observe(deltas: readonly Delta[]): void {
    for (const delta of deltas) {
      if (delta.table === 'checks' && delta.op === 'delete') this.revive(delta.row);
      if (delta.table !== 'services' || !delta.row.lease) continue;
      if (delta.op === 'delete') this.forget(keyOf(delta.row));
      // Others can edit the instance, which says nothing about its holder.
      else if (!isDeepStrictEqual(delta.row.lease, delta.before?.lease)) this.arm(delta.row);
    }
  }

  /** Its holder has registered the instance again, with the same lease. */
  private revive({ node, serviceId, type }: HealthCheck): void {
    const row = type === 'lease' ? this.collaborators.view.tables.services.get(node, serviceId) : undefined;
    if (row) this.arm(row);
  }

  private arm(instance: ServiceInstance): void {
    if (!instance.lease) return;
    const key = keyOf(instance);
    // The end of this lease is in the log already, or of an earlier one, which changes nothing.
    if (this.ending.get(key) === instance.lease.id) return;
    this.ending.delete(key);
    this.overdue.delete(key);
    this.deadlines.set(key, this.nowMs() + (this.isExpired(instance) ? CRITICAL_MS : instance.lease.ttlMs));
    this.wake();
  }

  private isExpired(instance: ServiceInstance): boolean {
    return hasExpiredLease(this.collaborators.view.tables, instance);
  }

  private forget(key: StoredName): void {
    this.deadlines.delete(key);
    this.overdue.delete(key);
    this.ending.delete(key);
  }

  private nowMs(): number {
    return this.countedMs + Math.min(this.collaborators.clock.monotonicMs() - this.tickedAtMs, PAUSE_MS);
  }

  private tick(): void {
    this.countedMs = this.nowMs();
    this.tickedAtMs = this.collaborators.clock.monotonicMs();
    for (const key of this.deadlines.passed(this.countedMs)) this.runOut(key);
    this.holds.forgetUntil(this.countedMs);
    this.propose();
    this.timer = undefined;
    this.wake();
  }

  private runOut(key: StoredName): void {
    const ttlMs = this.collaborators.view.tables.services.get(leasedNodeOf(key), key)?.lease?.ttlMs ?? 0;
    const leftMs = this.grace.leftMs(ttlMs);
    if (leftMs > 0) this.deadlines.set(key, this.countedMs + leftMs);
    else this.overdue.add(key);
  }

  /** Without leases nothing runs. */
  private wake(): void {
    if (this.unfollow && this.active + this.holds.size > 0)
      this.timer ??= this.collaborators.clock.setTimer(TICK_MS, () => this.tick());
  }

  private propose(): void {
    while (this.overdue.size > 0 && this.commands < COMMANDS_MAX) {
      const leases = this.takeOverdue();
      void this.expire(
        leases.filter((one) => !this.isReleased(one)),
        'lease not renewed',
      );
      void this.expire(
        leases.filter((one) => this.isReleased(one)),
        'lease released',
      );
    }
  }

  /** Its holder has released it with a drain time, which is now over. */
  private isReleased({ instance }: LeaseKey): boolean {
    return this.collaborators.view.tables.services.get(leasedNodeOf(instance), instance)?.lease?.isEnding === true;
  }

  private takeOverdue(): LeaseKey[] {
    const { services } = this.collaborators.view.tables;
    const leases: LeaseKey[] = [];
    for (const key of this.overdue) {
      if (BATCH.isReachedBy(leases.length)) break;
      this.overdue.delete(key);
      const lease = services.get(leasedNodeOf(key), key)?.lease?.id;
      if (lease === undefined) continue;
      this.ending.set(key, lease);
      leases.push({ instance: key, lease });
    }
    return leases;
  }

  private async expire(leases: readonly LeaseKey[], reason: string): Promise<void> {
    if (leases.length === 0) return;
    const { logger, propose } = this.collaborators;
    const { term } = this;
    this.commands++;
    logger.debug('leases have ended', { leases: leases.length });
    const result = await propose({ type: 'lease-end', leases, isExpired: true }, reason);
    if (term !== this.term || !this.unfollow) return;
    this.commands--;
    if (result.kind === 'failed') {
      logger.warn('leases could not be ended, retrying', { leases: leases.length, reason: result.reason });
      for (const { instance, lease } of leases) this.retry(instance, lease, RETRY_MS);
    } else for (const { instance, lease } of leases) this.retry(instance, lease, CRITICAL_MS);
    this.propose();
  }

  /** Unless the instance is gone. */
  private retry(key: StoredName, lease: string, afterMs: number): void {
    if (this.ending.get(key) !== lease) return;
    this.ending.delete(key);
    this.deadlines.set(key, this.nowMs() + afterMs);
    this.wake();
  }
}

/** Ids are compared without regard to case. */
const keyOf = ({ id }: Pick<ServiceInstance, 'id'>): StoredName => lowerCased(id);
