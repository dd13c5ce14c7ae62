import type { MetricReading, Metrics } from '@tribune/platform';
import { isAllowed, joinedName } from '../naming';
import { pointsOf } from '../points';
import { increaseOf, keyOf, type Series } from '../series';
import type { Telemetry } from '../telemetry';

export interface Measurement {
  /** With the prefix, and in gauges with the host. */
  readonly name: string;
  /** Without the host. */
  readonly plainName: string;
  /** As statsd names them: a gauge, a counter's increase, or a duration. */
  readonly type: 'g' | 'c' | 'ms';
  readonly value: number;
  readonly labels: Readonly<Record<string, string | number>>;
  /** So many observations had about this value. @default 1 */
  readonly times?: number;
}

type Unnamed = Omit<Measurement, 'plainName'>;

const IN_SECONDS = /_seconds$/;

/** What happened since the last time, under Consul's names and under ours. */
export class Measurements {
  /** Sums of our metrics so far, by series. */
  private readonly sums = new Map<string, number>();
  private earlier: ReadonlyMap<string, Series> = new Map();

  constructor(
    private readonly metrics: Metrics,
    private readonly telemetry: Telemetry,
  ) {}

  async take(): Promise<readonly Measurement[]> {
    const { prefix, hostName, filter } = this.telemetry.naming;
    const all = [...(await this.consul()), ...(await this.metrics.read()).flatMap((metric) => this.measure(metric))];
    return all.flatMap((one) => {
      const name = joinedName(prefix, one.type === 'g' ? hostName : '', one.name);
      return isAllowed(filter, name) ? [{ ...one, name, plainName: joinedName(prefix, one.name) }] : [];
    });
  }

  private async consul(): Promise<readonly Unnamed[]> {
    const totals = await this.telemetry.read();
    const news = increaseOf(totals, this.earlier);
    this.earlier = new Map(totals.map((one) => [keyOf(one), one]));
    return news.flatMap((one): readonly Unnamed[] => {
      const { name, labels } = one;
      if (one.type === 'sample')
        return pointsOf(one.distribution).map(({ value, count }) => ({
          name,
          labels,
          type: 'ms',
          value,
          times: count,
        }));
      return Number.isFinite(one.value)
        ? [{ name, labels, type: one.type === 'gauge' ? 'g' : 'c', value: one.value }]
        : [];
    });
  }

  private measure(metric: MetricReading): readonly Unnamed[] {
    const name = metric.name.replace(/^tribune_/, '');
    if (metric.type === 'histogram') return this.samples(name, metric);
    const isCounter = metric.type === 'counter';
    return metric.values.flatMap(({ value, labels }): readonly Unnamed[] => {
      if (!isCounter) return Number.isFinite(value) ? [{ name, type: 'g', value, labels }] : [];
      const increase = this.increase(name, labels, value);
      return increase > 0 ? [{ name, type: 'c', value: increase, labels }] : [];
    });
  }

  /** Their mean and number. */
  private samples(name: string, metric: MetricReading): readonly Unnamed[] {
    const increases = (part: string) =>
      metric.values
        .filter(({ metricName }) => metricName === metric.name + part)
        .map(({ labels, value }) => ({ labels, value: this.increase(name + part, labels, value) }));
    const sums = new Map(increases('_sum').map(({ labels, value }) => [JSON.stringify(labels), value]));
    const scale = IN_SECONDS.test(name) ? 1000 : 1;
    const plain = name.replace(IN_SECONDS, '');
    return increases('_count').flatMap(({ labels, value: count }): readonly Unnamed[] => {
      if (count <= 0) return [];
      const mean = ((sums.get(JSON.stringify(labels)) ?? 0) / count) * scale;
      return [
        { name: plain, type: 'ms', value: mean, labels },
        { name: `${plain}_count`, type: 'c', value: count, labels },
      ];
    });
  }

  private increase(name: string, labels: Measurement['labels'], sum: number): number {
    const series = name + JSON.stringify(labels);
    const before = this.sums.get(series) ?? 0;
    this.sums.set(series, sum);
    return sum - before;
  }
}
