import type { Registry } from 'prom-client';
import { systemClock } from '../clock/clock';

/** Seconds; from 50 µs to 10 s. */
export const LATENCY_BUCKETS: readonly number[] = [
  0.00005, 0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10,
];

interface Value {
  readonly metricName: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** What prom-client exposes. */
interface Exposed {
  readonly name: string;
  readonly help: string;
  readonly type: string;
  readonly aggregator: string;
  readonly values: readonly Value[];
}

/** An observation only increments an array element. */
export class Observations {
  /** One for each bucket, not cumulative, and one for what is above all of them. */
  private readonly counts = new Float64Array(LATENCY_BUCKETS.length + 1);
  private sum = 0;

  observe(seconds: number): void {
    let bucket = 0;
    while (bucket < LATENCY_BUCKETS.length && seconds > LATENCY_BUCKETS[bucket]!) bucket++;
    this.counts[bucket]!++;
    this.sum += seconds;
  }

  /** Observes how long `work` takes. */
  async during<T>(work: () => Promise<T>): Promise<T> {
    const startedMs = systemClock.monotonicMs();
    try {
      return await work();
    } finally {
      this.observe((systemClock.monotonicMs() - startedMs) / 1000);
    }
  }

  /** The same for work without waiting. */
  duringCall<T>(work: () => T): T {
    const startedMs = systemClock.monotonicMs();
    try {
      return work();
    } finally {
      this.observe((systemClock.monotonicMs() - startedMs) / 1000);
    }
  }

  /** The sum of all observations. */
  get seconds(): number {
    return this.sum;
  }

  /** How many there were so far in each bucket, and above all of them. */
  observed(): Float64Array {
    return this.counts.slice();
  }

  reset(): void {
    this.counts.fill(0);
    this.sum = 0;
  }

  /** What was observed until now. Its values are made when they are needed. */
  protected noted(name: string, labels: Value['labels'] = {}): () => readonly Value[] {
    const [counts, sum] = [this.observed(), this.sum];
    return () => valuesOf(name, labels, counts, sum);
  }
}

function valuesOf(name: string, labels: Value['labels'], counts: Float64Array, sum: number): readonly Value[] {
  let count = 0;
  const values: Value[] = [];
  for (const [bucket, observed] of counts.entries()) {
    count += observed;
    const le = String(LATENCY_BUCKETS[bucket] ?? '+Inf');
    values.push({ metricName: `${name}_bucket`, labels: { ...labels, le }, value: count });
  }
  values.push({ metricName: `${name}_sum`, labels, value: sum });
  values.push({ metricName: `${name}_count`, labels, value: count });
  return values;
}

/** Telemetry notes all metrics every ten seconds, and hardly ever needs their values. */
function exposed({ name, help, type, aggregator }: Omit<Exposed, 'values'>, make: () => readonly Value[]): Exposed {
  let values: readonly Value[] | undefined;
  return {
    ...{ name, help, type, aggregator },
    get values() {
      return (values ??= make());
    },
  };
}

/**
 * A histogram without labels for events that occur 100,000 times per second: prom-client's histogram looks up labels each time
 * (0.2 µs and 200 bytes).
 */
export class Latency extends Observations {
  readonly type = 'histogram';
  readonly aggregator = 'sum';

  constructor(
    readonly name: string,
    readonly help: string,
    registry: Registry,
  ) {
    super();
    // prom-client accepts any object with these members, but its type requires its own class.
    registry.registerMetric(this as never);
  }

  get(): Promise<Exposed> {
    return Promise.resolve(exposed(this, this.noted(this.name)));
  }
}

class LabelledObservations extends Observations {
  constructor(private readonly labels: Value['labels']) {
    super();
  }

  notedAs(name: string): () => readonly Value[] {
    return this.noted(name, this.labels);
  }
}

/** The same with labels. Whoever observes often keeps what {@link of} returns. */
export class Latencies<L extends string> {
  readonly type = 'histogram';
  readonly aggregator = 'sum';
  private readonly all = new Map<string, LabelledObservations>();

  constructor(
    readonly name: string,
    readonly help: string,
    registry: Registry,
  ) {
    registry.registerMetric(this as never);
  }

  of(labels: Readonly<Record<L, string>>): Observations {
    const key = JSON.stringify(labels);
    let one = this.all.get(key);
    if (!one) this.all.set(key, (one = new LabelledObservations(labels)));
    return one;
  }

  get(): Promise<Exposed> {
    const all = Array.from(this.all.values(), (one) => one.notedAs(this.name));
    return Promise.resolve(exposed(this, () => all.flatMap((values) => values())));
  }

  reset(): void {
    for (const one of this.all.values()) one.reset();
  }
}
