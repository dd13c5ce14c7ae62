import { goTimestamp, INTERVAL_MS, type Interval } from './interval';
import { aggregateOf } from './points';
import type { Labels, Sample, Series } from './series';

/** What Go's in-memory sink prints for an interval: gauges, counters, samples. */
export function sinkText({ startMs, series }: Interval): string {
  const start = goTimestamp(startMs);
  const end = goTimestamp(startMs + INTERVAL_MS);
  const of = (type: Series['type'], letter: string): string[] =>
    series
      .filter((one) => one.type === type)
      .map((one) => `[${start}][${letter}] '${flat(one.name, one.labels)}': ${valueText(one, end)}\n`);
  return [...of('gauge', 'G'), ...of('counter', 'C'), ...of('sample', 'S')].join('');
}

const flat = (name: string, labels: Labels): string =>
  [name, ...Object.values(labels).map((value) => value.replace(/[ :]/g, '_'))].join('.');

function valueText(one: Series, end: string): string {
  if (one.type === 'sample') return sampleText(one, end);
  const value = one.value.toFixed(3);
  return one.type === 'gauge' ? value : `Count: ${one.value} Sum: ${value} LastUpdated: ${end}`;
}

function sampleText({ distribution }: Sample, end: string): string {
  const { Count, Stddev, Sum, ...rest } = aggregateOf(distribution, INTERVAL_MS / 1000);
  const [min, mean, max] = [rest.Min, rest.Mean, rest.Max].map((value) => value.toFixed(3));
  const spread = Stddev === 0 ? '' : `Min: ${min} Mean: ${mean} Max: ${max} Stddev: ${Stddev.toFixed(3)} `;
  return `Count: ${Count} ${spread}Sum: ${Sum.toFixed(3)} LastUpdated: ${end}`;
}
