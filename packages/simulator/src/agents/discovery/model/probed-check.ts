import { BOUNDS } from './bounds';
import type { Disturbances } from './disturbances';
import { Fact } from './fact';
import type { Status } from './instance';

export interface CheckRules {
  readonly initial: Status;
  readonly successBeforePassing: number;
  readonly failuresBeforeWarning: number;
  readonly failuresBeforeCritical: number;
  readonly startPeriodMs: number;
}

/** One run of a check, as its target has seen it. */
export interface Probe {
  /** Each server counts for itself. */
  readonly prober: string;
  readonly result: Status;
  /** The prober has got the result between these times. */
  readonly fromMs: number;
  readonly doneMs: number;
}

/** The least and the most results in a row that a prober can have counted. */
type Count = readonly [min: number, max: number];
type Counts = Readonly<Record<'successes' | 'failures', Count>>;

const NONE: Count = [0, 0];
const both = (count: Count): Counts => ({ successes: count, failures: count });

/** Derives the status of a check from the probes that its target has answered, by thresholds and start period. */
export class ProbedCheck {
  readonly status: Fact<Status>;
  private readonly counts = new Map<string, Counts>();
  /** Until then the check may count as new, so that a single result decides. */
  private newUntilMs = Infinity;
  private isRegistering = false;
  /** The start period lasts at least and at most until these times. */
  private start = { minMs: 0, maxMs: 0 };
  private lastMs: number | undefined;

  constructor(
    private readonly disturbances: Disturbances,
    private readonly rules: CheckRules,
    private readonly agent: string | undefined,
  ) {
    this.status = new Fact(disturbances, rules.initial, agent);
  }

  /** A registration has been sent. If the check exists, it may go on or begin again. */
  registering(nowMs: number): void {
    if (this.lastMs === undefined) this.start.minMs = nowMs + this.rules.startPeriodMs;
    this.lastMs ??= nowMs;
    this.isRegistering = true;
    this.mayBeginAgain(nowMs);
  }

  registered(nowMs: number): void {
    this.isRegistering = false;
    this.mayBeginAgain(nowMs);
  }

  /** Its state may be lost, as in a crash of its agent. */
  mayBeginAgain(nowMs: number): void {
    this.status.add({ values: [this.rules.initial], fromMs: nowMs });
    this.counts.clear();
    this.newUntilMs = Infinity;
    this.extendStart(nowMs);
  }

  see(probe: Probe): void {
    const { prober, result, fromMs, doneMs } = probe;
    const span = { fromMs: this.lastMs ?? fromMs, toMs: doneMs };
    const isSteady = !this.isRegistering && this.disturbances.isCalm(span, this.agent);
    const wasNew = this.isRegistering || !this.hasResult(fromMs);
    this.lastMs = fromMs;
    if (!isSteady) this.extendStart(doneMs);
    const isFailure = result === 'critical';
    if (isFailure && doneMs + BOUNDS.sync < this.start.minMs) return;
    if (!isFailure) this.start = { minMs: 0, maxMs: isSteady ? 0 : this.start.maxMs };
    const mayNotCount = isFailure && fromMs < this.start.maxMs;
    const kind = isFailure ? 'failures' : 'successes';
    const before = this.countsOf(prober, isSteady, wasNew);
    const count: Count = [mayNotCount ? 0 : before[kind][0] + 1, before[kind][1] + 1];
    this.counts.set(prober, { ...(mayNotCount ? before : both(NONE)), [kind]: count });
    this.publish(probe, count, isSteady);
  }

  private hasResult(nowMs: number): boolean {
    const span = { fromMs: this.newUntilMs - BOUNDS.sync, toMs: this.newUntilMs };
    if (!this.disturbances.isCalm(span, this.agent)) this.newUntilMs = Infinity;
    return this.newUntilMs <= nowMs;
  }

  /** A restart, or the move to another server, starts the count again. It never skips a threshold. */
  private countsOf(prober: string, isSteady: boolean, wasNew: boolean): Counts {
    const known = this.counts.get(prober);
    if (known && isSteady) return known;
    if (wasNew) return both([0, Infinity]);
    return known ? { successes: [0, known.successes[1]], failures: [0, known.failures[1]] } : both(NONE);
  }

  private publish({ result, fromMs, doneMs }: Probe, [min, max]: Count, isSteady: boolean): void {
    const between = Math.min(max, Math.max(min, this.rules.failuresBeforeWarning));
    const outcomes = [min, between, max].map((count) => this.statusAfter(result, count));
    const values = outcomes.filter((status) => status !== undefined);
    if (!isSteady || outcomes.includes(undefined)) return void this.status.add({ values, fromMs });
    this.status.add({ values, fromMs, doneMs, withinMs: BOUNDS.sync, isVolatile: true });
    this.newUntilMs = Math.min(this.newUntilMs, doneMs + BOUNDS.sync);
  }

  /** Returns nothing if so many results in a row leave the status as it is. */
  private statusAfter(result: Status, count: number): Status | undefined {
    const { successBeforePassing, failuresBeforeWarning, failuresBeforeCritical } = this.rules;
    if (result !== 'critical') return count >= successBeforePassing ? result : undefined;
    if (count >= failuresBeforeCritical) return 'critical';
    return count >= failuresBeforeWarning ? 'warning' : undefined;
  }

  private extendStart(nowMs: number): void {
    if (this.rules.startPeriodMs > 0) this.start.maxMs = nowMs + this.rules.startPeriodMs + BOUNDS.sync;
  }
}
