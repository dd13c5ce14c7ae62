import { COMPONENT_GRACE_MS } from '@tribune/model';

/**
 * Tracks the kinds of components that a node should have.
 *
 *   present ──(its last instance stops)──► detached ──(grace period)──► missing
 *      ▲──────────────(an instance has started)───┴────────────────────────┘
 *
 * Only time in which the owner has watched counts: after a pause of its own, the components get the chance to attach again.
 */
export class Absences {
  private readonly absentMs = new Map<string, number>();

  constructor(
    private readonly expected: readonly string[],
    missing: readonly string[],
  ) {
    for (const kind of expected) this.absentMs.set(kind, missing.includes(kind) ? Infinity : 0);
  }

  observe(isPresent: (kind: string) => boolean, elapsedMs: number): void {
    for (const kind of this.expected) {
      const before = this.absentMs.get(kind);
      if (isPresent(kind)) this.absentMs.delete(kind);
      else this.absentMs.set(kind, before === undefined ? 0 : before + elapsedMs);
    }
  }

  get absent(): readonly string[] {
    return this.expected.filter((kind) => this.absentMs.has(kind));
  }

  get missing(): readonly string[] {
    return this.absent.filter((kind) => this.absentMs.get(kind)! >= COMPONENT_GRACE_MS);
  }
}
