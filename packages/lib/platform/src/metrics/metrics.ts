import { Counter, Gauge, Histogram, Registry, type Metric } from 'prom-client';
import { systemClock } from '../clock/clock';
import { Latencies, Latency } from './latency';
import { mergedReadings } from './merged-readings';
import type { MetricReading } from './reading';
import { FastCounterVec, type Count } from './fast-counter-vec';
import { FastCounter } from './fast-counter';

const SHARES: readonly number[] = Array.from({ length: 20 }, (_, step) => (step + 1) / 20);

type OtherPrograms = (names?: readonly string[]) => Promise<readonly (readonly MetricReading[])[]>;

export type { Counter, Gauge, Histogram };
export type { Count, FastCounterVec, FastCounter };
export { LATENCY_BUCKETS, type Latencies, type Latency, type Observations } from './latency';

/**
 * One registry per process; each package declares its metrics once in its own `metrics.ts` as
 * `tribune_<package>_<noun>_<unit|total>` and records from outcomes. This is the only package that uses prom-client.
 */
export class Metrics {
  readonly registry = new Registry();
  private wide: ((names?: readonly string[]) => Promise<readonly MetricReading[]>) | undefined;
  private elsewhere: OtherPrograms | undefined;
  private readonly unlistedValues = new Map<string, () => MetricReading['values']>();

  counter<L extends string = never>(name: string, help: string, labelNames: readonly L[] = []): Counter<L> {
    return this.existing<Counter<L>>(name) ?? new Counter({ name, help, labelNames, registers: [this.registry] });
  }

  gauge<L extends string = never>(name: string, help: string, labelNames: readonly L[] = []): Gauge<L> {
    return this.existing<Gauge<L>>(name) ?? new Gauge({ name, help, labelNames, registers: [this.registry] });
  }

  /** A gauge that is computed when somebody asks: one value, or one for each of its labels. */
  computed<L extends string = never>(
    name: string,
    help: string,
    compute: () => number | readonly (readonly [Record<L, string>, number])[],
    labelNames: readonly L[] = [],
  ): void {
    const gauge = this.gauge<L>(name, help, labelNames);
    const collect = (): void => {
      const value = compute();
      if (typeof value === 'number') return gauge.set(value);
      gauge.reset();
      // Without labels it is 0 then, not absent.
      if (labelNames.length === 0) gauge.remove();
      for (const [labels, each] of value) gauge.set(labels, each);
    };
    Object.assign(gauge, { collect });
  }

  /** A gauge that is read only by its name. No list of all metrics has it, so its labels may be confidential. */
  unlisted(name: string, read: () => MetricReading['values']): void {
    this.unlistedValues.set(name, read);
  }

  /** Counters that are kept elsewhere, and read when somebody asks. */
  totals<L extends string>(
    name: string,
    help: string,
    read: () => readonly (readonly [Record<L, string>, number])[],
    labelNames: readonly L[],
  ): void {
    const counter = this.counter<L>(name, help, labelNames);
    const collect = (): void => {
      counter.reset();
      for (const [labels, each] of read()) counter.inc(labels, each);
    };
    Object.assign(counter, { collect });
  }

  /** A counter that costs nothing but an addition. */
  fastCounter(name: string, help: string): FastCounter {
    return this.existing<FastCounter>(name) ?? new FastCounter(name, help, this.registry);
  }

  /** The same with labels. */
  fastCounterVec<L extends string>(name: string, help: string): FastCounterVec<L> {
    return this.existing<FastCounterVec<L>>(name) ?? new FastCounterVec(name, help, this.registry);
  }

  histogram<L extends string = never>(
    name: string,
    help: string,
    buckets: readonly number[],
    labelNames: readonly L[] = [],
  ): Histogram<L> {
    return (
      this.existing<Histogram<L>>(name) ??
      new Histogram({ name, help, labelNames, buckets: [...buckets], registers: [this.registry] })
    );
  }

  /** A histogram over LATENCY_BUCKETS for what happens with every command. */
  latency(name: string, help: string): Latency {
    return this.existing<Latency>(name) ?? new Latency(name, help, this.registry);
  }

  /** Which share of the time was spent on something: one observation for each time that somebody asks. */
  share(name: string, help: string, spentSeconds: () => number): void {
    const share = this.histogram(name, help, SHARES);
    let before = { ms: 0, seconds: 0 };
    const collect = (): void => {
      const now = { ms: systemClock.monotonicMs(), seconds: spentSeconds() };
      const passed = (now.ms - before.ms) / 1000;
      if (passed > 0) share.observe(Math.min(1, (now.seconds - before.seconds) / passed));
      before = now;
    };
    Object.assign(share, { collect });
  }

  /** The same with labels. */
  latencies<L extends string>(name: string, help: string): Latencies<L> {
    return this.existing<Latencies<L>>(name) ?? new Latencies(name, help, this.registry);
  }

  /** One metric; the others are not computed. Undefined if there is none. */
  async readOne(name: string): Promise<MetricReading | undefined> {
    return (await this.read([name]))[0];
  }

  /** Those of the whole agent. `names`: only these are computed. */
  async read(names?: readonly string[]): Promise<readonly MetricReading[]> {
    const [here, others] = await Promise.all([this.wide?.(names) ?? this.readOwn(names), this.elsewhere?.(names)]);
    return others ? mergedReadings([here, ...others]) : here;
  }

  /** Those of this process. */
  async readOwn(names?: readonly string[]): Promise<readonly MetricReading[]> {
    if (!names) return (await this.registry.getMetricsAsJSON()) as unknown as readonly MetricReading[];
    const known = names.flatMap((name) => this.registry.getSingleMetric(name) ?? []);
    const listed = (await Promise.all(known.map((metric) => metric.get()))) as unknown as readonly MetricReading[];
    const unlisted = [...this.unlistedValues].filter(([name]) => names.includes(name));
    return [...listed, ...unlisted.map(([name, read]) => ({ name, type: 'gauge', values: read() }))];
  }

  /** The Prometheus text exposition, of all metrics or of those that `isShown` accepts. */
  async expose(isShown?: (name: string) => boolean): Promise<string> {
    if (!this.wide && !this.elsewhere && !isShown) return this.registry.metrics();
    const all = new Registry();
    for (const reading of await this.read())
      if (isShown?.(reading.name) ?? true)
        all.registerMetric({ ...reading, get: async () => reading } as unknown as Metric);
    return all.metrics();
  }

  /** An agent can have several processes: `read` gives the metrics of all. Undefined: this process is the agent. */
  widen(read: ((names?: readonly string[]) => Promise<readonly MetricReading[]>) | undefined): void {
    this.wide = read;
  }

  /** Other programs can run pieces of the agent: `read` gives the metrics of each. */
  include(read: OtherPrograms | undefined): void {
    this.elsewhere = read;
  }

  // A service that is restarted within the process declares its metrics again and gets the same objects.
  private existing<T>(name: string): T | undefined {
    return this.registry.getSingleMetric(name) as T | undefined;
  }
}
