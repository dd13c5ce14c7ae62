/** `node bin/growth.mjs`: no response of these operations grows with the cluster, so their cost should not grow either. */
import { figure, printCells, printHead } from '../agents/comparison';
import { type Command, invocationOf } from '../production/options';
import { type Program, refuse } from '../production/programs';
import { OPERATIONS } from './operations';
import { type Cost, sweep } from './sweep';

const COMMAND: Command<never, { readonly matching: string; readonly turns: number }> = {
  description: `One server and one client agent, with ACLs and TLS, repeat single operations in a cluster of a usual size, and in one
of ten times that size. Prints the CPU time of each operation as a Markdown table.`,
  parts: {},
  options: {
    matching: { default: '', meaning: 'measures only the operations whose names contain this text' },
    turns: { default: 7, meaning: 'turns of each cluster for each operation, of which the median counts' },
  },
};

const FACTOR_MAX = 2;

export async function main(argv: readonly string[]): Promise<void> {
  const invocation = invocationOf(argv, COMMAND);
  if (!invocation) return;
  const { matching, turns } = invocation.values;
  const names = Object.keys(OPERATIONS).filter((name) => name.includes(matching));
  if (names.length === 0) refuse(`No operation has "${matching}" in its name.`);
  const costs = new Map<Program, readonly Cost[]>();
  for (const program of invocation.programs) costs.set(program, await sweep(program.command, names, turns));
  report(names, costs);
}

const factorOf = ({ usualMs, largeMs }: Cost): number => largeMs / usualMs;

const cellsOf = (cost: Cost): string[] => [figure(cost.usualMs), figure(cost.largeMs), factorOf(cost).toFixed(2)];

function report(names: readonly string[], costs: ReadonlyMap<Program, readonly Cost[]>): void {
  const headsOf = ({ name }: Program): string[] => [`${name}, usual size, ms`, 'ten times the size, ms', 'factor'];
  printHead(['operation', ...[...costs.keys()].flatMap(headsOf)]);
  for (const [at, name] of names.entries())
    printCells([name, ...[...costs.values()].flatMap((all) => cellsOf(all[at]!))]);
  console.log();
  for (const [{ name }, all] of costs) {
    const within = all.filter((cost) => factorOf(cost) <= FACTOR_MAX).length;
    console.log(`${name}: ${within} of ${all.length} operations cost at most twice as much.`);
  }
}
