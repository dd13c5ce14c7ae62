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
  isSuperseded({ lease, hold }: LeaseKey): boolean {
    return !!hold && hold < (this.holds.get(lease) ?? 0);
  }

  note({ lease, hold }: LeaseKey, untilMs: number): void {
    if (!hold) return;
    this.holds.set(lease, hold);
    this.deadlines.set(lease, untilMs);
  }

  forgetUntil(nowMs: number): void {
    for (const lease of this.deadlines.passed(nowMs)) this.holds.delete(lease);
  }
}
