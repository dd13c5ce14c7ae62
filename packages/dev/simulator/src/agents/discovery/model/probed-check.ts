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
  /** An agent of 0.6.0 may run it. There the first result decides, and a failure can turn critical into warning. */
  readonly isFormer?: boolean;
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
  /** The counts without each prober's last probe, whose result a restart can have lost. */
  private readonly formerCounts = new Map<string, Counts>();
  /** Until then the counts are unknown, because a change or a crash may have kept them, and may have lost results. */
  private unknownUntilMs = -Infinity;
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
    if (this.counts.size > 0 || this.rules.isFormer) this.unknownUntilMs = Infinity;
    this.counts.clear();
    this.extendStart(nowMs);
  }

  see(probe: Probe): void {
    const { prober, result, fromMs, doneMs } = probe;
    const span = { fromMs: this.lastMs ?? fromMs, toMs: doneMs };
    const isSteady = !this.isRegistering && this.disturbances.isCalm(span, this.agent);
    const isUnknown = this.isUnknown(fromMs);
    this.lastMs = fromMs;
    if (!isSteady) this.extendStart(doneMs);
    const isFailure = result === 'critical';
    if (isFailure && doneMs + BOUNDS.sync < this.start.minMs) return;
    if (!isFailure) this.start = { minMs: 0, maxMs: isSteady ? 0 : this.start.maxMs };
    const mayNotCount = isFailure && fromMs < this.start.maxMs;
    const kind = isFailure ? 'failures' : 'successes';
    const before = this.countsOf(prober, isSteady, isUnknown);
    this.formerCounts.set(prober, before);
    const count: Count = [mayNotCount ? 0 : before[kind][0] + 1, before[kind][1] + 1];
    this.counts.set(prober, { ...(mayNotCount ? before : both(NONE)), [kind]: count });
    this.publish(probe, count, isSteady);
  }

  private isUnknown(nowMs: number): boolean {
    const span = { fromMs: this.unknownUntilMs - BOUNDS.sync, toMs: this.unknownUntilMs };
    if (!this.disturbances.isCalm(span, this.agent)) this.unknownUntilMs = Infinity;
    return this.unknownUntilMs > nowMs;
  }

  /** A new check counts from zero. A restart, or the move to another server, may start the count again, but skips no threshold. */
  private countsOf(prober: string, isSteady: boolean, isUnknown: boolean): Counts {
    const known = this.counts.get(prober);
    if (known && isSteady) return known;
    if (isUnknown) return both([0, Infinity]);
    if (!known) return both(NONE);
    const most = (kind: keyof Counts): Count => [0, Math.max(known[kind][1], this.formerCounts.get(prober)![kind][1])];
    return { successes: most('successes'), failures: most('failures') };
  }

  private publish({ result, fromMs, doneMs }: Probe, [min, max]: Count, isSteady: boolean): void {
    const between = Math.min(max, Math.max(min, this.rules.failuresBeforeWarning));
    const outcomes = [min, between, max].map((count) => this.statusAfter(result, count));
    // A failure never improves a status.
    const present = result === 'critical' ? [...this.status.during({ fromMs, toMs: fromMs })] : [];
    if (this.rules.isFormer) present.push('warning');
    const worst = (status: Status): Status[] =>
      status === 'warning' && present.length > 0 ? present.map((one) => (one === 'critical' ? one : status)) : [status];
    const values = outcomes.filter((status) => status !== undefined).flatMap(worst);
    if (!isSteady || outcomes.includes(undefined)) return void this.status.add({ values, fromMs });
    this.status.add({ values, fromMs, doneMs, withinMs: BOUNDS.sync, isVolatile: true });
    this.unknownUntilMs = Math.min(this.unknownUntilMs, doneMs + BOUNDS.sync);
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
