import type { SwimConfig } from './swim-config';

/**
 * A suspicion is a timer that independent confirmations shorten (Lifeguard §III.B, LHA-Suspicion). Without confirmations it
 * runs for the longest time, because the fault may be this member's own. Each confirmation moves the deadline forward on a
 * logarithmic curve, down to the least time after `wanted` of them.
 *
 *   timeout(c) = max(least, longest − (longest − least) × ln(c + 1) / ln(wanted + 1))
 */
export interface SuspicionLimits {
  readonly leastMs: number;
  readonly longestMs: number;
  /** Independent confirmations wanted; 0 when the pool is too small for them, which means `leastMs` at once. */
  readonly wanted: number;
}

type SuspicionKnobs = Pick<SwimConfig, 'probeIntervalMs' | 'suspicionMult' | 'suspicionMaxTimeoutMult'>;

/** The limits in a pool of `memberCount` known members, including this one and the suspect. */
export function suspicionLimits(config: SuspicionKnobs, memberCount: number): SuspicionLimits {
  const scale = Math.max(1, Math.log10(Math.max(1, memberCount)));
  const leastMs = (config.suspicionMult * Math.floor(scale * 1000) * config.probeIntervalMs) / 1000;
  const wanted = Math.max(0, config.suspicionMult - 2);
  return {
    leastMs,
    longestMs: leastMs * config.suspicionMaxTimeoutMult,
    wanted: memberCount - 2 < wanted ? 0 : wanted,
  };
}

/** ms from the first suspicion to failure with this many confirmations. */
export function suspicionTimeoutMs(terms: SuspicionLimits, confirmations: number): number {
  if (terms.wanted < 1) return terms.leastMs;
  const share = Math.log(confirmations + 1) / Math.log(terms.wanted + 1);
  const raw = terms.longestMs - share * (terms.longestMs - terms.leastMs);
  return Math.max(terms.leastMs, Math.floor(raw));
}

export class Suspicion {
  private readonly reporters = new Set<string>();
  private agreed = 0;
  private limitMs = Infinity;

  /** The member that suspected first does not count as a confirmation. */
  constructor(
    private readonly terms: SuspicionLimits,
    private readonly start: { readonly atMs: number; readonly isolatedMs: number },
    readonly firstReporter: string,
  ) {
    this.reporters.add(firstReporter);
  }

  get confirmations(): number {
    return this.agreed;
  }

  get isSatisfied(): boolean {
    return this.agreed >= this.terms.wanted;
  }

  get deadlineMs(): number {
    return this.start.atMs + Math.min(suspicionTimeoutMs(this.terms, this.agreed), this.limitMs);
  }

  /** This member knows that the process has ended, so the suspicion lasts only a share of the least time. */
  shorten(share: number): void {
    this.limitMs = Math.floor(share * this.terms.leastMs);
  }

  /** When the member fails, given the total ms of isolation so far; never later than the longest time. */
  dueMs(totalIsolatedMs: number): number {
    const lastMs = this.start.atMs + this.terms.longestMs;
    return Math.min(this.deadlineMs + totalIsolatedMs - this.start.isolatedMs, Math.max(lastMs, this.deadlineMs));
  }

  /** True when this confirmation is new and still counts: the deadline has moved, and the message is passed on. */
  confirm(reporter: string): boolean {
    if (this.isSatisfied || this.reporters.has(reporter)) return false;
    this.reporters.add(reporter);
    this.agreed += 1;
    return true;
  }
}
