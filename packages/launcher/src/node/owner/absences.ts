import { COMPONENT_GRACE_MS } from '@tribune/model';

/** This outlasts the owner, whose restart must neither forget a component nor give it another grace period. */
export interface Attendance {
  readonly expected: readonly string[];
  readonly missing: readonly string[];
}

/**
 * Tracks the kinds of components that a node should have: those that were expected from the start, or have been seen.
 *
 *   present ──(its last instance stops)──► detached ──(grace period)──► missing
 *      ▲──────────────(an instance has started)───┴────────────────────────┘
 *
 * Only time in which the owner has watched counts: after a pause of its own, the components get the chance to attach again.
 */
export class Absences implements Attendance {
  private readonly absentMs = new Map<string, number>();
  private readonly known: Set<string>;

  constructor(
    private readonly kinds: readonly string[],
    { expected, missing }: Attendance,
  ) {
    this.known = new Set(expected);
    for (const kind of expected) this.absentMs.set(kind, missing.includes(kind) ? Infinity : 0);
  }

  observe(isPresent: (kind: string) => boolean, elapsedMs: number): void {
    for (const kind of this.kinds) {
      const before = this.absentMs.get(kind);
      if (isPresent(kind)) {
        this.known.add(kind);
        this.absentMs.delete(kind);
      } else this.absentMs.set(kind, before === undefined ? 0 : before + elapsedMs);
    }
  }

  get expected(): readonly string[] {
    return this.kinds.filter((kind) => this.known.has(kind));
  }

  get missing(): readonly string[] {
    return this.expected.filter((kind) => (this.absentMs.get(kind) ?? 0) >= COMPONENT_GRACE_MS);
  }
}
