import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const ROWS_MAX = 8;
const MIX = 'An ordinary mixed load';

/** Each row of the README's table repeats the first two figures of this section and row of `figures.md`, in this unit. */
const SOURCES: Readonly<Record<string, readonly [section: string, row: string, unit: string]>> = {
  'a generated mix of requests: median latency': [MIX, 'medians of all kinds, geometric mean, ms', 'ms'],
  'its 99th percentile': [MIX, 'p99 of all kinds, geometric mean, ms', 'ms'],
  'its median latency in a new cluster': [MIX, 'the same in a new cluster, ms', 'ms'],
  'memory of a server under that mix': [MIX, 'memory of a server, MiB', 'MiB'],
  'memory of a client agent under that mix': [MIX, 'memory of a client agent, MiB', 'MiB'],
  '99th percentile of a client while another floods the leader with lists': [
    'One client floods the cluster',
    '64 clients list 10,000 keys that change',
    'ms',
  ],
  '64 clients repeat one health query': ['One repeated request', 'health of a service', 'per second'],
  'the leader is killed, until the next change reaches 40 agents': [
    'Forty client agents',
    'leader killed: time until all agents have the next change, ms',
    'ms',
  ],
};

const read = (path: string): string => readFileSync(join(__dirname, '../../../..', path), 'utf8');

/** Returns the cells of a section's table, beginning with its header. */
function tableOf(path: string, heading: string): string[][] {
  const section = read(path)
    .split(/^#+ /m)
    .find((one) => one.startsWith(`${heading}\n`));
  return Array.from(section?.matchAll(/^\| (?!-)(.*) \|$/gm) ?? [], ([, row]) => row!.split(' | '));
}

function measured(section: string, row: string, unit: string): string[] {
  const cells = tableOf('docs/reference/figures.md', section).find(([label]) => label === row);
  if (!cells) throw new Error(`"${section}" in figures.md has no row "${row}"`);
  const figures = cells
    .slice(1)
    .join(' ')
    .match(/\d+([,.]\d+)*/g)!;
  return figures.slice(0, 2).map((figure) => `${figure} ${unit}`);
}

const [header, ...rows] = tableOf('README.md', 'Performance');

test("the README's table has the figures of figures.md, one in each cell", () => {
  const expected = Object.entries(SOURCES).map(([label, source]) => [label, ...measured(...source)].join(' | '));
  expect(rows.map((cells) => cells.join(' | '))).toEqual(expected);
  expect(read('docs/reference/figures.md')).toContain(header![2]!.replace('Consul', 'Consul is version'));
});

test('it is short, and has several losses as well as several wins', () => {
  const valueOf = (cell: string): number => parseFloat(cell.replaceAll(',', ''));
  const wins = rows.filter(([, own, other]) => valueOf(own!) > valueOf(other!) === own!.endsWith('per second'));
  expect(rows.length).toBeLessThanOrEqual(ROWS_MAX);
  expect(Math.min(wins.length, rows.length - wins.length)).toBeGreaterThanOrEqual(2);
});
