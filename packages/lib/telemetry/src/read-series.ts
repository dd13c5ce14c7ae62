import type { Distribution, MetricReading, Metrics } from '@tribune/platform';
import type { Extrapolation } from './extrapolation';
import { keyOf, type ConsulMetric, type Labels, type Level, type Sample, type Series } from './series';

/** Our metrics by name. */
export type Readings = ReadonlyMap<string, MetricReading>;

export interface SeriesOptions {
  readonly wallMs: number;
  readonly own: Readonly<Record<NonNullable<ConsulMetric['own']>, string>>;
  /** Must get the readings in their order. */
  readonly extrapolation: Extrapolation;
}

const ONLY_SERVERS = 'tribune_raft_is_leader';

/** What `table` is made from, as it is now. Gauges are computed for it. */
export async function readFor(table: readonly ConsulMetric[], metrics: Metrics): Promise<Readings> {
  const found = new Map<string, MetricReading>();
  const names = new Set([ONLY_SERVERS, ...table.flatMap(({ from, countedBy }) => [from, countedBy?.from ?? from])]);
  for (const reading of await metrics.read([...names]))
    found.set(reading.name, reading.type === 'counter' ? copied(reading) : reading);
  return found;
}

/** prom-client's counters go on counting in what they return. */
const copied = (reading: MetricReading): MetricReading => ({
  ...reading,
  values: reading.values.map((one) => ({ ...one })),
});

/** What this process measures of `table`. */
export function seriesIn(
  readings: Readings,
  table: readonly ConsulMetric[],
  { wallMs, own, extrapolation }: SeriesOptions,
): readonly Series[] {
  const known = new Map<MetricReading, readonly Observed[]>();
  const observedOf = (reading: MetricReading): readonly Observed[] => {
    if (!known.has(reading)) known.set(reading, observedIn(reading));
    return known.get(reading)!;
  };
  const all = (metric: ConsulMetric, timed: readonly Sample[]): readonly Sample[] => {
    const reading = metric.countedBy && readings.get(metric.countedBy.from);
    if (!reading) return timed;
    const counted = countedBy(metric, reading);
    return timed.flatMap((one) => extrapolated(one, counted, extrapolation));
  };
  return table.flatMap((metric): readonly Series[] => {
    const reading = readings.get(metric.from);
    if (!reading || (metric.onServers && !readings.has(ONLY_SERVERS))) return [];
    const series =
      metric.type === 'sample'
        ? all(metric, samples(metric, observedOf(reading)))
        : levels({ ...metric, type: metric.type }, reading, wallMs);
    const label = metric.own;
    return series.map((one) => (label ? { ...one, labels: { ...one.labels, [label]: own[label] } } : one));
  });
}

type Value = MetricReading['values'][number];

function levels(
  metric: ConsulMetric & Pick<Level, 'type'>,
  { values }: MetricReading,
  wallMs: number,
): readonly Level[] {
  const { type, name, help, scale = 1, isDeadline = false } = metric;
  const sums = new Map<string, Level>();
  // A counter without labels is there from the start.
  if (!metric.labels && type === 'counter') sums.set('', { type, name, help, labels: {}, value: 0 });
  for (const one of values) {
    if (!isWanted(metric, one)) continue;
    const labels = labelsOf(metric, one);
    const key = keyOf({ name: '', labels });
    const value = (isDeadline ? secondsUntil(one.value, wallMs) : one.value) * scale;
    sums.set(key, { type, name, help, labels, value: (sums.get(key)?.value ?? 0) + value });
  }
  return [...sums.values()];
}

/** 0 stands for no time. */
const secondsUntil = (timestamp: number, wallMs: number): number =>
  timestamp === 0 ? NaN : Math.round(timestamp - wallMs / 1000);

/** One series of a histogram. */
interface Observed {
  readonly labels: Value['labels'];
  readonly distribution: Distribution;
}

/** The buckets of each series come first, cumulative, then its sum. */
function observedIn({ values }: MetricReading): readonly Observed[] {
  const all: Observed[] = [];
  let limits: number[] = [];
  let counts: number[] = [];
  let below = 0;
  for (const { metricName, labels, value } of values) {
    if (labels.le !== undefined) {
      if (labels.le !== '+Inf') limits.push(Number(labels.le));
      counts.push(value - below);
      below = value;
    } else if (metricName?.endsWith('_sum')) {
      all.push({ labels, distribution: { limits, counts, sum: value } });
      [limits, counts, below] = [[], [], 0];
    }
  }
  return all;
}

function samples(metric: ConsulMetric, observed: readonly Observed[]): readonly Sample[] {
  const { name, help, scale = 1000 } = metric;
  const found = new Map<string, Sample>();
  if (!metric.labels) found.set(name, { type: 'sample', name, help, labels: {}, distribution: NOTHING });
  for (const one of observed) {
    if (!isWanted(metric, one)) continue;
    const labels = labelsOf(metric, one);
    const key = keyOf({ name, labels });
    const distribution = sumOf(found.get(key)?.distribution ?? NOTHING, one.distribution, scale);
    found.set(key, { type: 'sample', name, help, labels, distribution });
  }
  return [...found.values()];
}

const NOTHING: Distribution = { limits: [], counts: [], sum: 0 };

const sumOf = (a: Distribution, { limits, counts, sum }: Distribution, scale: number): Distribution => ({
  limits: limits.map((limit) => limit * scale),
  counts: Array.from(counts, (count, bucket) => count + (a.counts[bucket] ?? 0)),
  sum: a.sum + sum * scale,
});

interface Counted {
  readonly labels: Labels;
  readonly count: number;
}

function countedBy(metric: ConsulMetric, { values }: MetricReading): ReadonlyMap<string, Counted> {
  const { where = {}, except } = metric.countedBy!;
  const totals = new Map<string, Counted>();
  for (const one of values) {
    if (!hasLabels(one, where) || (except && hasLabels(one, except))) continue;
    const labels = labelsOf(metric, one);
    const key = keyOf({ name: metric.name, labels });
    totals.set(key, { labels, count: (totals.get(key)?.count ?? 0) + one.value });
  }
  return totals;
}

/** As many as were counted. */
function extrapolated(
  sample: Sample,
  counted: ReadonlyMap<string, Counted>,
  extrapolation: Extrapolation,
): readonly Sample[] {
  const found: Sample[] = [];
  for (const [key, { labels, count }] of counted) {
    if (!hasLabels({ labels }, sample.labels)) continue;
    const distribution = extrapolation.of(key, sample.distribution, count);
    if (distribution) found.push({ ...sample, labels, distribution });
  }
  const isDeclared = Object.keys(sample.labels).length === 0;
  return found.length === 0 && isDeclared ? [{ ...sample, distribution: NOTHING }] : found;
}

function hasLabels({ labels }: Pick<Value, 'labels'>, wanted: Labels): boolean {
  for (const name in wanted) if (labels[name] !== wanted[name]) return false;
  return true;
}

const isWanted = ({ where = {}, except, part }: ConsulMetric, one: Pick<Value, 'labels' | 'metricName'>): boolean =>
  (part === undefined || one.metricName?.endsWith(`_${part}`) === true) &&
  hasLabels(one, where) &&
  !(except && hasLabels(one, except));

function labelsOf(
  { labels: wanted = {}, spelled = (value) => value }: ConsulMetric,
  { labels }: Pick<Value, 'labels'>,
): Labels {
  const known = Object.entries(wanted).filter(([ours]) => labels[ours] !== undefined);
  return Object.fromEntries(known.map(([ours, theirs]) => [theirs, spelled(String(labels[ours]))]));
}
