import { parseGoDuration } from '@tribune/http-api';
import type { Clock, Timer } from '@tribune/platform';
import { leasedNodeOf, type LeaseKey, type LeaseRenewal, type ServiceInstance } from '@tribune/model';
import type { Command, Delta, View } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

/** As in Consul, the leader ends a session after twice its TTL. */
const TTL_GRACE = 2;

/** Timers of the leader: ends sessions that were not renewed, and expired lock delays. */
export class ExpiryDuties {
  private readonly timers = new Map<string, Timer>();

  constructor(
    private readonly view: View,
    private readonly clock: Clock,
    private readonly propose: (command: Command) => void,
  ) {
    view.follow((_revision, deltas) => deltas.forEach((delta) => this.onDelta(delta)));
  }

  renew(id: string): boolean {
    const session = this.view.tables.sessions.get(id);
    if (session) this.timeSession(session.id, session.ttl);
    return session !== undefined;
  }

  renewLease({ instance, lease }: LeaseKey): LeaseRenewal {
    const row = this.view.tables.services.get(leasedNodeOf(instance), instance);
    if (!row) return 'unknown';
    if (row.lease?.id !== lease) return 'replaced';
    if (!row.lease.isEnding) this.timeLease(row);
    return 'renewed';
  }

  stop(): void {
    for (const timer of this.timers.values()) timer.cancel();
    this.timers.clear();
  }

  private onDelta(delta: Delta): void {
    if (delta.table === 'sessions') {
      if (delta.op === 'put') this.timeSession(delta.row.id, delta.row.ttl);
      else this.clear(sessionTimer(delta.row.id));
    } else if (delta.table === 'services' && delta.row.lease) {
      if (delta.op === 'put') this.timeLease(delta.row);
      else this.clear(leaseTimer(delta.row.id));
    } else if (delta.table === 'lockDelays') {
      if (delta.op === 'put') this.timeLockDelay(delta.row);
      else this.clear(delayTimer(delta.row.key));
    }
  }

  private timeSession(id: string, ttl: string): void {
    const ttlNs = ttl === '' ? 0 : Number(parseGoDuration(ttl) ?? 0);
    if (ttlNs <= 0) return;
    this.set(sessionTimer(id), (ttlNs / 1e6) * TTL_GRACE, () => this.propose({ type: 'session-destroy', id }));
  }

  private timeLease({ id, lease }: ServiceInstance): void {
    const leases = [{ instance: id, lease: lease!.id }];
    this.set(leaseTimer(id), lease!.ttlMs, () => this.propose({ type: 'lease-end', leases }));
  }

  private timeLockDelay({
    key,
    delayNs,
    createIndex,
  }: {
    key: StoredName;
    delayNs: number;
    createIndex: number;
  }): void {
    this.set(delayTimer(key), delayNs / 1e6, () =>
      this.propose({ type: 'lock-delay-expire', keys: [{ key, createIndex }] }),
    );
  }

  private set(name: string, delayMs: number, callback: () => void): void {
    this.clear(name);
    this.timers.set(name, this.clock.setTimer(delayMs, callback));
  }

  private clear(name: string): void {
    this.timers.get(name)?.cancel();
    this.timers.delete(name);
  }
}

function sessionTimer(id: string): string {
  return `session/${id}`;
}

function leaseTimer(instance: string): string {
  return `lease/${instance}`;
}

function delayTimer(key: string): string {
  return `delay/${key}`;
}
