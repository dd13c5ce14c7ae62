import type { LeaseKey } from '@tribune/model';
import { Deadlines } from './deadlines';

/**
 * The newest `Hold` stream of each lease, which only the leader knows. It is remembered for a TTL after its last renewal, so that
 * an older stream cannot undo its release. A new leader learns it from the next renewal.
 */
export class NewestHolds {
  private readonly holds = new Map<string, number>();
  private readonly deadlines: Deadlines;

  constructor(nowMs: number, slotMs: number) {
    this.deadlines = new Deadlines(nowMs, slotMs);
  }

  get size(): number {
    return this.holds.size;
  }

  /** A renewal without a stream is that of the application itself, and always counts. */
  isSuperseded(key: LeaseKey): boolean {
    return !!key.hold && key.hold < (this.holds.get(nameOf(key)) ?? 0);
  }

  note(key: LeaseKey, untilMs: number): void {
    if (!key.hold) return;
    const name = nameOf(key);
    this.holds.set(name, key.hold);
    this.deadlines.set(name, untilMs);
  }

  forgetUntil(nowMs: number): void {
    for (const name of this.deadlines.passed(nowMs)) this.holds.delete(name);
  }
}

/** Clients can choose their leases, so several instances can have the same one. */
const nameOf = ({ instance, lease }: LeaseKey): string => `${lease} ${instance.toLowerCase()}`;
