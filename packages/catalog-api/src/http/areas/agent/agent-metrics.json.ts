import type { MetricReading, Metrics } from '@tribune/platform';
import { aggregateOf, goTimestamp, INTERVAL_MS, type Series, type Telemetry } from '@tribune/telemetry';

type Labels = MetricReading['values'][number]['labels'];
type Entry = Readonly<Record<string, unknown>> & { readonly Name: string };

/** `/v1/agent/metrics`: Consul's metrics for the last interval, and ours since the start of the process. */
export async function agentMetricsJson(
  metrics: Metrics,
  telemetry: Telemetry,
  isShown: (name: string) => boolean = () => true,
): Promise<object> {
  const { startMs, series } = await telemetry.interval();
  const all = (await metrics.read()).filter(({ name }) => isShown(name));
  const of = (type: string): readonly MetricReading[] => all.filter((metric) => metric.type === type);
  const consul = (type: Series['type']): Entry[] => series.filter((one) => one.type === type).map(consulEntry);
  return {
    Timestamp: goTimestamp(startMs),
    Gauges: [...consul('gauge'), ...of('gauge').flatMap(gauges)],
    Points: [],
    Counters: [...consul('counter'), ...of('counter').flatMap(counters)],
    Samples: [...consul('sample'), ...of('histogram').flatMap(samples)],
  };
}

function consulEntry(one: Series): Entry {
  const { name: Name, labels: Labels } = one;
  const seconds = INTERVAL_MS / 1000;
  if (one.type === 'sample') return { Name, ...aggregateOf(one.distribution, seconds), Labels };
  const { value } = one;
  // JSON has no NaN.
  if (one.type === 'gauge') return { Name, Value: Number.isFinite(value) ? value : null, Labels };
  const Count = wholeCount(value);
  return { Name, Count, Rate: value / seconds, Sum: value, Min: 1, Max: 1, Mean: 1, Stddev: 0, Labels };
}

/** Go's client rejects the whole response if a `Count` has a fraction, as a counter of seconds does. `Sum` has the exact value. */
const wholeCount = (value: number): number => Math.ceil(value);

const gauges = ({ name, values }: MetricReading): Entry[] =>
  values.map(({ value, labels }) => ({ Name: name, Value: value, Labels: textLabels(labels) }));

const counters = ({ name, values }: MetricReading): Entry[] =>
  values.map(({ value, labels }) => aggregate(name, labels, wholeCount(value), value));

function samples({ name, values }: MetricReading): Entry[] {
  const sums = values.filter(({ metricName }) => metricName === `${name}_sum`);
  return sums.map(({ value: sum, labels }) => {
    const count =
      values.find((one) => one.metricName === `${name}_count` && sameLabels(one.labels, labels))?.value ?? 0;
    return aggregate(name, labels, count, sum);
  });
}

/** Minimum, maximum and standard deviation are not recorded: `Min` and `Max` are the mean. */
function aggregate(name: string, labels: Labels, count: number, sum: number): Entry {
  const mean = count === 0 ? 0 : sum / count;
  const spread = { Min: mean, Max: mean, Mean: mean, Stddev: 0 };
  return { Name: name, Count: count, Rate: mean, Sum: sum, ...spread, Labels: textLabels(labels) };
}

const textLabels = (labels: Labels): Record<string, string> =>
  Object.fromEntries(Object.entries(labels).map(([name, value]) => [name, String(value)]));

const sameLabels = (a: Labels, b: Labels): boolean =>
  Object.keys(a).length === Object.keys(b).length && Object.entries(a).every(([name, value]) => b[name] === value);
