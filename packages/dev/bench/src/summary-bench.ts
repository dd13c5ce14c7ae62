/** `node bin/summary.mjs`: measures the README's table, and draws its chart. */
import { existsSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { ROOT } from '@tribune/testkit';
import { printCells, printHead } from './agents/comparison';
import { type Command, type Invocation, invocationOf } from './production/options';
import { refuse } from './production/programs';
import { printIncidents } from './production/tables';
import { chart, type Row, withUnit } from './summary/chart';
import { FULL_SIZES, type PartName, PARTS, SMOKE_SIZES } from './summary/parts';

type Values = { readonly smoke: boolean; readonly chart: string };

const README_CHART = 'docs/images/benchmarks.svg';

const COMMAND: Command<PartName, Values> = {
  description: `Measures the README's table in about 15 minutes, and prints it. Needs wrk.
Only a complete run of Tribune beside Consul replaces ${README_CHART}.`,
  parts: PARTS,
  options: {
    chart: { default: '', meaning: 'writes the chart to this file instead' },
    smoke: { default: false, meaning: 'uses tiny sizes, which only show that the command works' },
  },
};

export async function main(argv: readonly string[]): Promise<void> {
  const invocation = invocationOf(argv, COMMAND);
  if (!invocation) return;
  const file = chartFileOf(invocation);
  const { rows, hasIncidents } = await measure(invocation);
  if (hasIncidents) process.exitCode = 1;
  if (!file) return console.error('A partial run draws no chart unless --chart names a file.');
  const title = `Three ${setting()}${hasIncidents ? '; requests failed in this run' : ''}`;
  writeFileSync(file, chart(title, namesOf(invocation), rows));
  console.error(`The chart is in ${file}.`);
}

function setting(): string {
  const cores = availableParallelism();
  return `servers with ACLs and TLS, on ${['one core', 'two cores'][cores - 1] ?? `${cores} cores`}`;
}

const namesOf = ({ programs }: Invocation<PartName, Values>): string[] =>
  programs.map(({ name, version }, at) => (at === 0 ? name : `${name} ${version.replace(/[-+].*/, '')}`));

function chartFileOf({ programs, only, values }: Invocation<PartName, Values>): string | undefined {
  const hasBoth = programs.map(({ name }) => name).join() === 'Tribune,Consul';
  const isComplete = hasBoth && !values.smoke && only.length === Object.keys(PARTS).length;
  const published = join(ROOT, README_CHART);
  if (!values.chart) return isComplete ? published : undefined;
  const file = resolve(values.chart);
  if (file === published && !isComplete) refuse(`A partial run must not replace ${README_CHART}.`);
  if (!existsSync(dirname(file))) refuse(`--chart needs the directory ${dirname(file)}, which does not exist.`);
  return file;
}

/** Prints each row as soon as it is known, so that a later failure does not lose it. */
async function measure(invocation: Invocation<PartName, Values>): Promise<{ rows: Row[]; hasIncidents: boolean }> {
  const { programs, only, values } = invocation;
  const all: Row[] = [];
  const totals = programs.map(() => ({ incidents: [] as string[] }));
  printHead([`three ${setting()}`, ...namesOf(invocation)]);
  for (const part of only) {
    const { rows, results } = await PARTS[part].measure(programs, values.smoke ? SMOKE_SIZES : FULL_SIZES);
    for (const row of rows) printCells([row.label, ...row.values.map((value) => withUnit(value, row.unit))]);
    for (const [at, { incidents }] of results.entries()) totals[at]!.incidents.push(...incidents);
    all.push(...rows);
  }
  printIncidents(programs, totals);
  return { rows: all, hasIncidents: totals.some(({ incidents }) => incidents.length > 0) };
}
