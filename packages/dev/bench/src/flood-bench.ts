/** `node bin/floods.mjs`: what one client's flood does to another client. */
import { printCells, printHead } from './agents/comparison';
import { type FloodName, FLOODS } from './production/flood-kinds';
import { compareFloods, FLOOD_SIZES, type FloodResults, type FloodSizes } from './production/floods';
import { type Command, invocationOf } from './production/options';
import type { Program } from './production/programs';
import { printIncidents, rounded } from './production/tables';

const COMMAND: Command<FloodName, FloodSizes> = {
  description: `One client floods three servers with ACLs and TLS, while another uses a key and holds a lock. Prints a Markdown table,
and any failed requests, lost locks and elections. Needs wrk and dnsperf.`,
  parts: FLOODS,
  options: {
    'warm-up': { default: FLOOD_SIZES['warm-up'], meaning: 'seconds of each flood before its measurement' },
    seconds: { default: FLOOD_SIZES.seconds, meaning: 'duration of each measurement' },
    rest: { default: FLOOD_SIZES.rest, meaning: 'seconds before and after each measurement' },
  },
};

export async function main(argv: readonly string[]): Promise<void> {
  const invocation = invocationOf(argv, COMMAND);
  if (!invocation) return;
  const { programs, only, values } = invocation;
  report(programs, only, await compareFloods(programs, only, values));
}

function report(programs: readonly Program[], floods: readonly FloodName[], results: readonly FloodResults[]): void {
  const columns = (subject: string, unit = ''): string[] =>
    programs.map(({ name }, at) => `${at === 0 ? `${subject} ` : ''}with ${name}${unit}`);
  printHead(['flood', ...columns("other client's p99", ', ms'), ...columns("flood's requests per second")]);
  for (const flood of floods) {
    const outcomes = results.map((result) => result.outcomes.get(flood)!);
    const rates = outcomes.map(({ rate }) => (rate === undefined ? '' : rounded(rate)));
    printCells([FLOODS[flood].row, ...outcomes.map(({ p99Ms }) => rounded(p99Ms)), ...rates]);
  }
  const peaks = results.map(({ peakMiB }, at) => `${rounded(peakMiB)} MiB with ${programs[at]!.name}`);
  console.log(`\nThe largest server peaks at ${peaks.join(', and at ')}.`);
  printIncidents(programs, results);
}
