import type { Registry } from 'prom-client';

/** One series of {@link FastCounterVec}. */
export interface Count {
  count: number;
}

/** A counter with labels for what happens with every packet or command. Whoever counts often keeps what {@link of} returns. */
export class FastCounterVec<L extends string> {
  readonly type = 'counter';
  readonly aggregator = 'sum';
  private readonly all = new Map<string, Count & { readonly labels: object }>();

  constructor(
    readonly name: string,
    readonly help: string,
    registry: Registry,
  ) {
    // prom-client accepts any object with these members, but its type requires its own class.
    registry.registerMetric(this as never);
  }

  of(labels: Readonly<Record<L, string>>): Count {
    const key = JSON.stringify(labels);
    let one = this.all.get(key);
    if (!one) this.all.set(key, (one = { labels, count: 0 }));
    return one;
  }

  /** What prom-client exposes. */
  get(): Promise<object> {
    const { name, help, type, aggregator } = this;
    const values = Array.from(this.all.values(), ({ labels, count }) => ({ labels, value: count }));
    return Promise.resolve({ name, help, type, aggregator, values });
  }

  reset(): void {
    for (const one of this.all.values()) one.count = 0;
  }
}
