/** `node bin/mixes.mjs`: latency, CPU time and memory under generated, ordinary loads, far below saturation. */
import { parseArgs } from 'node:util';
import { figure, printCells, printHead, TRIBUNE } from './agents/comparison';
import { compareMix, README_RUN } from './mixes/comparison';
import type { Contender } from './mixes/contender';
import { drawMix, type Mix, README_SEED } from './mixes/mix';

const USAGE = `Three servers and three client agents, with ACLs and TLS, get the load that a seed draws. Prints Markdown tables.
  --seeds ${README_SEED}           one mix for each, such as 1,2,3
  --bin COMMAND       Tribune; default: the build of this repository
  --beside COMMAND    the other program; default: consul. "none": no other program
  --scale ${README_RUN.scale}         multiplies the rates
  --age ${README_RUN.age}        requests that each program serves before it is measured; 0 measures a new cluster
  --warm-up ${README_RUN.warmUpSeconds}        seconds of load for each program before each measurement
  --seconds ${README_RUN.seconds}        seconds of measured load for each program; a cluster that is to age gets half of them first
`;

function numberOf(option: string, text: string): number {
  if (!(Number(text) > 0)) throw new Error(`--${option} needs a positive number, not "${text}"`);
  return Number(text);
}

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      seeds: { type: 'string', default: String(README_SEED) },
      bin: { type: 'string', default: TRIBUNE },
      beside: { type: 'string', default: 'consul' },
      scale: { type: 'string', default: String(README_RUN.scale) },
      age: { type: 'string', default: String(README_RUN.age) },
      'warm-up': { type: 'string', default: String(README_RUN.warmUpSeconds) },
      seconds: { type: 'string', default: String(README_RUN.seconds) },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return void process.stdout.write(USAGE);
  const run = {
    scale: numberOf('scale', values.scale),
    age: values.age === '0' ? 0 : numberOf('age', values.age),
    warmUpSeconds: numberOf('warm-up', values['warm-up']),
    seconds: numberOf('seconds', values.seconds),
  };
  const programs = values.beside === 'none' ? [values.bin] : [values.bin, values.beside];
  for (const mix of values.seeds.split(',').map((seed) => drawMix(numberOf('seeds', seed))))
    report(mix, await compareMix(programs, mix, run));
}

function report({ kinds, ...sizes }: Mix, contenders: readonly Contender[]): void {
  const cellsOf = (valueOf: (contender: Contender) => number): string[] => {
    const [ours = NaN, theirs] = contenders.map(valueOf);
    return [figure(ours), theirs === undefined ? '' : figure(theirs), theirs ? (ours / theirs).toFixed(2) : ''];
  };
  console.log(`\n${JSON.stringify(sizes)}\n`);
  printHead(['request', 'per second', 'median, ms', 'other', 'ratio', 'p99, ms', 'other', 'ratio']);
  for (const { name, perSecond } of kinds) {
    const at = (percent: number): string[] => cellsOf(({ load }) => load.latencies.get(name)!.percentile(percent));
    printCells([name, String(perSecond), ...at(50), ...at(99)]);
  }
  console.log();
  printHead(['figure', 'Tribune', 'other', 'ratio', 'Tribune when new', 'other', 'ratio']);
  for (const name of contenders[0]!.figures.keys())
    printCells([name, ...cellsOf((one) => one.figures.get(name)!), ...cellsOf((one) => one.figuresWhenNew.get(name)!)]);
  for (const failure of new Set(contenders.flatMap(({ failures }) => failures.slice(0, 10)))) console.error(failure);
}
