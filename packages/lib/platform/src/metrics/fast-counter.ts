import type { Registry } from 'prom-client';

/** A counter without labels for what happens with every request: nothing but a number. */
export class FastCounter {
  readonly type = 'counter';
  readonly aggregator = 'sum';
  count = 0;

  constructor(
    readonly name: string,
    readonly help: string,
    registry: Registry,
  ) {
    // prom-client accepts any object with these members, but its type requires its own class.
    registry.registerMetric(this as never);
  }

  /** What prom-client exposes. */
  get(): Promise<object> {
    const { name, help, type, aggregator, count } = this;
    return Promise.resolve({ name, help, type, aggregator, values: [{ labels: {}, value: count }] });
  }

  reset(): void {
    this.count = 0;
  }
}
