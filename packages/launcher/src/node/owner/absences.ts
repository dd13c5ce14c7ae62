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

  /** @param missing these were missing before the owner's restart, which must not give them another grace period */
  constructor(
    private readonly kinds: readonly string[],
    missing: readonly string[],
  ) {
    for (const kind of kinds) this.absentMs.set(kind, missing.includes(kind) ? Infinity : 0);
  }

  observe(isPresent: (kind: string) => boolean, elapsedMs: number): void {
    for (const kind of this.kinds) {
      const before = this.absentMs.get(kind);
      if (isPresent(kind)) this.absentMs.delete(kind);
      else this.absentMs.set(kind, before === undefined ? 0 : before + elapsedMs);
    }
  }

  get missing(): readonly string[] {
    return this.kinds.filter((kind) => (this.absentMs.get(kind) ?? 0) >= COMPONENT_GRACE_MS);
  }
}
