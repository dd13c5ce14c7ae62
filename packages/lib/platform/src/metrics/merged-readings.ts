import type { MetricReading } from './reading';

type Value = MetricReading['values'][number];

/** What each process says about the same thing: the largest counts, not the sum. */
const SAME =
  /^(process_start_time_seconds|tribune_(info|event_loop_lag_seconds|replica_(revision|connected)|host_.*|launcher_certificate_.*|client_limited_timestamp_seconds|acl_denial_timestamp_ms))$/;

/** One reading for each metric, from those of several processes: what they have counted and what they hold is added up. */
export function mergedReadings(processes: readonly (readonly MetricReading[])[]): readonly MetricReading[] {
  const metrics = new Map<string, MetricReading[]>();
  for (const reading of processes.flat()) {
    const same = metrics.get(reading.name);
    if (same) same.push(reading);
    else metrics.set(reading.name, [reading]);
  }
  return [...metrics.values()].map((same) => (same.length === 1 ? same[0]! : merged(same)));
}

function merged(readings: readonly MetricReading[]): MetricReading {
  const [first] = readings;
  const join = first!.type === 'gauge' && SAME.test(first!.name) ? Math.max : (a: number, b: number) => a + b;
  const values = new Map<string, Value>();
  for (const one of readings.flatMap((reading) => reading.values)) {
    const key = keyOf(one);
    const before = values.get(key);
    values.set(key, before ? { ...before, value: join(before.value, one.value) } : one);
  }
  return { ...first!, values: [...values.values()] };
}

const keyOf = ({ metricName = '', labels }: Value): string =>
  JSON.stringify([metricName, Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1))]);
