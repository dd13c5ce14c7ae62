import { countOf, quantileOf } from '@tribune/platform';
import { keyOf, type Labels, type Series } from './series';

const QUANTILES = [0.5, 0.9, 0.99];

/** The text for Prometheus. `recent`: what the quantiles of samples are computed from. */
export function exposition(all: readonly Series[], recent: readonly Series[]): string {
  const window = new Map(recent.map((one) => [keyOf(one), one]));
  const groups = new Map<string, Series[]>();
  for (const one of all) {
    const name = one.name.replace(/[^a-zA-Z0-9_:]/g, '_');
    groups.set(name, [...(groups.get(name) ?? []), one]);
  }
  return [...groups]
    .map(([name, series]) => header(name, series[0]!) + series.map((one) => lines(name, one, window)).join(''))
    .join('');
}

const TYPES: Readonly<Record<Series['type'], string>> = { gauge: 'gauge', counter: 'counter', sample: 'summary' };

const header = (name: string, { help, type }: Series): string =>
  `# HELP ${name} ${help}\n# TYPE ${name} ${TYPES[type]}\n`;

function lines(name: string, one: Series, window: ReadonlyMap<string, Series>): string {
  if (one.type !== 'sample') return `${name}${labelText(one.labels)} ${one.value}\n`;
  const recent = window.get(keyOf(one));
  const quantiles = QUANTILES.map((share) => {
    const value = recent?.type === 'sample' ? quantileOf(recent.distribution, share) : undefined;
    return `${name}${labelText({ ...one.labels, quantile: String(share) })} ${value ?? NaN}\n`;
  });
  const { sum } = one.distribution;
  const labels = labelText(one.labels);
  return `${quantiles.join('')}${name}_sum${labels} ${sum}\n${name}_count${labels} ${Math.round(countOf(one.distribution))}\n`;
}

function labelText(labels: Labels): string {
  const all = Object.entries(labels).map(([name, value]) => `${name}="${escaped(value)}"`);
  return all.length > 0 ? `{${all.join(',')}}` : '';
}

const escaped = (value: string): string => value.replace(/\\/g, '\\\\').replace(/\n/g, '\\n').replace(/"/g, '\\"');
