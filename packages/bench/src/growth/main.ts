/** `node bin/growth.mjs`: no response of these operations grows with the cluster, so their cost should not grow either. */
import { parseArgs } from 'node:util';
import { figure, printCells, printHead, TRIBUNE } from '../agents/comparison';
import { OPERATIONS } from './operations';
import { type Cost, sweep } from './sweep';

const USAGE = `One server and one client agent, with ACLs and TLS, repeat single operations in a cluster of a usual size, and then
of ten times that size. Prints the CPU time of each operation as a Markdown table.
  --bin COMMAND       Tribune; default: the build of this repository
  --beside COMMAND    the other program; default: consul. "none": no other program
  --only TEXT         only the operations whose names contain this text
  --count 300         repetitions of each operation, which end after ten seconds
`;

const FACTOR_MAX = 2;

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      bin: { type: 'string', default: TRIBUNE },
      beside: { type: 'string', default: 'consul' },
      only: { type: 'string', default: '' },
      count: { type: 'string', default: '300' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return void process.stdout.write(USAGE);
  const count = Number(values.count);
  if (!(count > 0)) throw new Error(`--count needs a positive number, not "${values.count}"`);
  const names = Object.keys(OPERATIONS).filter((name) => name.includes(values.only));
  if (names.length === 0) throw new Error(`no operation has "${values.only}" in its name`);
  const costs = new Map([['Tribune', await sweep(values.bin, names, count)]]);
  if (values.beside !== 'none') costs.set('other', await sweep(values.beside, names, count));
  report(names, costs);
}

const factorOf = ({ usualMs, largeMs }: Cost): number => largeMs / usualMs;

const cellsOf = (cost: Cost): string[] => [figure(cost.usualMs), figure(cost.largeMs), factorOf(cost).toFixed(2)];

function report(names: readonly string[], costs: ReadonlyMap<string, readonly Cost[]>): void {
  const headsOf = (program: string): string[] => [`${program}, usual size, ms`, 'ten times the size, ms', 'factor'];
  printHead(['operation', ...[...costs.keys()].flatMap(headsOf)]);
  for (const [at, name] of names.entries())
    printCells([name, ...[...costs.values()].flatMap((all) => cellsOf(all[at]!))]);
  console.log();
  for (const [program, all] of costs) {
    const within = all.filter((cost) => factorOf(cost) <= FACTOR_MAX).length;
    console.log(`${program}: ${within} of ${all.length} operations cost at most twice as much.`);
  }
}
