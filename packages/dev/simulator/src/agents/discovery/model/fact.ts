import type { Disturbances, Span } from './disturbances';

/** Something that gives a fact one of these values. */
export interface Change<T> {
  readonly values: readonly T[];
  /** It cannot show before this time. */
  readonly fromMs: number;
  /** Nor before the leader has waited this long from then. */
  readonly ttlMs?: number;
  /** When its cause had certainly happened. Without this, the change may show, but need not. */
  doneMs?: number;
  /** It must show this long after its cause. An acknowledged write to the servers has no such delay. */
  readonly withinMs?: number | undefined;
  /** A disturbance within that time can lose it. */
  readonly isVolatile?: boolean;
}

export interface Knowledge<T> {
  /** The values that the servers may have had at some moment of the span. */
  during(span: Span): ReadonlySet<T>;
}

/** One property of the world, such as the status of a check. Each change has an earliest and a latest time. */
export class Fact<T> implements Knowledge<T> {
  private changes: Change<T>[] = [];

  /** @param agent the agent through which its changes reach the servers */
  constructor(
    private readonly disturbances: Disturbances,
    private readonly initial: T,
    private readonly agent?: string,
  ) {}

  /** Changes are added in the order in which they take effect. */
  add(change: Change<T>): Change<T> {
    this.changes.push(change);
    return change;
  }

  /** Notes that a request has succeeded. That cancels the earlier changes whose time has not come, such as an expiry. */
  confirm(change: Change<T>, nowMs: number): void {
    change.doneMs = nowMs;
    const place = this.changes.lastIndexOf(change);
    this.changes = this.changes.filter((one, at) => at >= place || this.earliestMs(one) <= nowMs);
  }

  during({ fromMs, toMs }: Span): ReadonlySet<T> {
    const possible = new Set<T>();
    for (let at = this.changes.length - 1; at >= 0; at--) {
      const change = this.changes[at]!;
      if (this.earliestMs(change) > toMs) continue;
      for (const value of change.values) possible.add(value);
      if (this.latestMs(change) <= fromMs) return possible;
    }
    return possible.add(this.initial);
  }

  private earliestMs({ fromMs, ttlMs }: Change<T>): number {
    return ttlMs === undefined ? fromMs : this.disturbances.earliestEndMs(fromMs, ttlMs);
  }

  private latestMs({ doneMs = Infinity, withinMs, isVolatile }: Change<T>): number {
    if (withinMs === undefined) return doneMs;
    const endMs = this.disturbances.latestEndMs(doneMs, withinMs, this.agent);
    return isVolatile && endMs > doneMs + withinMs ? Infinity : endMs;
  }
}

export function isCertain<T>(fact: Knowledge<T>, value: T, span: Span): boolean {
  const possible = fact.during(span);
  return possible.size === 1 && possible.has(value);
}
