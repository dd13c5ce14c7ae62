/** `node bin/mixes.mjs`: latency, CPU time and memory under generated, ordinary loads, far below saturation. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { AgentUnderTest } from './agents/agent';
import { figure, printCells, printHead, TRIBUNE } from './agents/comparison';
import { Contender } from './mixes/contender';
import { drawMix, type Mix } from './mixes/mix';
import { type Cluster, SECURED, startCluster } from './agents/cluster';

const USAGE = `Three servers and three client agents, with ACLs and TLS, get the load that a seed draws. Prints Markdown tables.
  --seeds 1,2,3       one mix for each
  --bin COMMAND       Tribune; default: the build of this repository
  --beside COMMAND    the other program; default: consul. "none": no other program
  --scale 1           multiplies the rates
  --warm-up 30        seconds of load for each program before the measurement
  --seconds 60        seconds of measured load for each program
`;

/** The programs take turns, so that a noisy machine affects both. After ten seconds without requests, Tribune would go idle. */
const TURN_SECONDS = 5;
const IDLE_MS = 15_000;
const FIRST_PORT = 25_700;

type Run = Readonly<Record<'scale' | 'warmUpSeconds' | 'seconds', number>>;

function numberOf(option: string, text: string): number {
  if (!(Number(text) > 0)) throw new Error(`--${option} needs a positive number, not "${text}"`);
  return Number(text);
}

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      seeds: { type: 'string', default: '1,2,3' },
      bin: { type: 'string', default: TRIBUNE },
      beside: { type: 'string', default: 'consul' },
      scale: { type: 'string', default: '1' },
      'warm-up': { type: 'string', default: '30' },
      seconds: { type: 'string', default: '60' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return void process.stdout.write(USAGE);
  const run = {
    scale: numberOf('scale', values.scale),
    warmUpSeconds: numberOf('warm-up', values['warm-up']),
    seconds: numberOf('seconds', values.seconds),
  };
  const programs = values.beside === 'none' ? [values.bin] : [values.bin, values.beside];
  for (const mix of values.seeds.split(',').map((seed) => drawMix(numberOf('seeds', seed))))
    report(mix, await compare(programs, mix, run));
}

async function compare(programs: readonly string[], mix: Mix, run: Run): Promise<readonly Contender[]> {
  const directory = mkdtempSync(join(tmpdir(), 'tribune-mixes-'));
  const started: AgentUnderTest[] = [];
  const clusters: Cluster[] = [];
  try {
    for (const [at, program] of programs.entries()) {
      const place = { folder: mkdtempSync(join(directory, 'cluster-')), port: FIRST_PORT + 100 * at, started };
      clusters.push(await startCluster(program, place, { ...SECURED, clientAgents: 3 }));
    }
    // An idle Tribune drops its compiled code, so both must begin as idle, and neither may wait for the other's data.
    await pause(IDLE_MS);
    const contenders = await Promise.all(clusters.map((cluster) => Contender.on(cluster, mix, run.scale)));
    for (let second = -run.warmUpSeconds; second < run.seconds; second += TURN_SECONDS)
      for (const one of contenders) await (second < 0 ? one.warmUp(TURN_SECONDS) : one.measure(TURN_SECONDS));
    return contenders;
  } finally {
    await Promise.all(started.map((agent) => agent.stop()));
    rmSync(directory, { recursive: true, force: true });
  }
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
  printHead(['figure', 'Tribune', 'other', 'ratio']);
  for (const name of contenders[0]!.figures.keys()) printCells([name, ...cellsOf(({ figures }) => figures.get(name)!)]);
  for (const failure of new Set(contenders.flatMap(({ load }) => load.failures.slice(0, 10)))) console.error(failure);
}
