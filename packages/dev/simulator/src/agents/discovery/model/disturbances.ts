export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** A fault, and the time that the manual allows for the recovery. */
export interface Disturbance {
  readonly fromMs: number;
  toMs: number;
  /** The only agent that it concerns. A fault of a server concerns all. */
  readonly agent?: string | undefined;
}

const concerns = (one: Disturbance, agent: string | undefined): boolean =>
  one.agent === undefined || one.agent === agent;

const overlap = (one: Span, other: Span): boolean => one.fromMs <= other.toMs && one.toMs > other.fromMs;

/** The times at which the bounds do not apply. Whoever injects a fault adds it here when it begins. */
export class Disturbances {
  readonly all: Disturbance[] = [];
  /** While no server that has the cluster's state is reachable. */
  readonly outages: Disturbance[] = [];
  /** While an agent restarts during an outage, and so cannot respond. */
  readonly absences: Disturbance[] = [];
  /** While an agent responds for a rebuilt cluster that has not got the backup yet. */
  readonly blanks: Disturbance[] = [];

  /** Whether the servers, and this agent, were undisturbed during the whole span. */
  isCalm(span: Span, agent?: string): boolean {
    return !this.all.some((one) => concerns(one, agent) && overlap(one, span));
  }

  isAbsent(span: Span, agent: string): boolean {
    return this.absences.some((one) => concerns(one, agent) && overlap(one, span));
  }

  isBlank(span: Span, agent: string): boolean {
    return this.blanks.some((one) => concerns(one, agent) && overlap(one, span));
  }

  /** Whether a request at this agent can have reached rebuilt servers before their restore. */
  reachesEmptyServers(span: Span, agent: string): boolean {
    const start = { fromMs: span.fromMs, toMs: span.fromMs };
    return this.isInOutage(start, agent) && this.blanks.some((one) => overlap(one, span));
  }

  isInOutage({ fromMs, toMs }: Span, agent: string): boolean {
    return this.outages.some((one) => concerns(one, agent) && one.fromMs <= fromMs && one.toMs > toMs);
  }

  /** When a bound ends at the latest. It starts again after each disturbance. */
  latestEndMs(startMs: number, boundMs: number, agent?: string): number {
    for (const one of this.all)
      if (concerns(one, agent) && one.fromMs <= startMs + boundMs) startMs = Math.max(startMs, one.toMs);
    return startMs + boundMs;
  }

  /** When a TTL that the leader keeps ends at the earliest. It starts again after an outage of all servers. */
  earliestEndMs(startMs: number, ttlMs: number): number {
    for (const one of this.outages)
      if (one.agent === undefined && one.fromMs < startMs + ttlMs) startMs = Math.max(startMs, one.toMs);
    return startMs + ttlMs;
  }
}
