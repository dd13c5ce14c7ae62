/** `node bin/mixed.mjs`: latency and CPU time under an ordinary mixed load, far below saturation. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { AgentUnderTest } from './agents/agent';
import { printCells, printHead, programOf, TRIBUNE } from './agents/comparison';
import { startSecuredCluster } from './mixed/secured-cluster';
import { applyLoad, populate } from './mixed/workload';

const USAGE = `Three servers and three client agents, with ACLs and TLS, get 418 requests per second of ten kinds. Prints a Markdown table.
  --bin COMMAND       Tribune; default: the build of this repository. "bare": the floor of Node
  --beside COMMAND    the other program; default: consul. "none": no other program
  --scale 1           multiplies the rates
  --warm-up 40        seconds of load before the measurement
  --seconds 40        duration of the measurement
`;

interface Run {
  readonly scale: number;
  readonly warmUpSeconds: number;
  readonly seconds: number;
}

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      bin: { type: 'string', default: TRIBUNE },
      beside: { type: 'string', default: 'consul' },
      scale: { type: 'string', default: '1' },
      'warm-up': { type: 'string', default: '40' },
      seconds: { type: 'string', default: '40' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return void process.stdout.write(USAGE);
  const run = {
    scale: Number(values.scale),
    warmUpSeconds: Number(values['warm-up']),
    seconds: Number(values.seconds),
  };
  const ours = await measure(programOf(values.bin), run);
  const theirs = values.beside === 'none' ? undefined : await measure(values.beside, run);
  printHead(['what', 'Tribune', 'Consul', 'ratio']);
  for (const [name, value] of ours) {
    const other = theirs?.get(name);
    printCells([name, value.toFixed(2), other?.toFixed(2) ?? '', other ? (value / other).toFixed(2) : '']);
  }
}

/** The programs run one after the other, so that neither disturbs the other's latency. */
async function measure(program: string, { scale, warmUpSeconds, seconds }: Run): Promise<ReadonlyMap<string, number>> {
  const directory = mkdtempSync(join(tmpdir(), 'tribune-mixed-'));
  const started: AgentUnderTest[] = [];
  try {
    const cluster = await startSecuredCluster(program, directory, started);
    const sites = await populate(cluster);
    const cpuSeconds = (): number[] =>
      [cluster.servers, cluster.clients].map((agents) => agents.reduce((sum, agent) => sum + agent.cpuSeconds(), 0));
    await applyLoad(sites, scale, warmUpSeconds);
    const before = cpuSeconds();
    const { latencies, failures } = await applyLoad(sites, scale, seconds);
    const [servers = NaN, clients = NaN] = cpuSeconds().map((after, i) => ((after - before[i]!) * 1_000) / seconds);
    return new Map([
      ...[...latencies].flatMap(([kind, all]): [string, number][] => [
        [`${kind}: median, ms`, all.percentile(50)],
        [`${kind}: p99, ms`, all.percentile(99)],
      ]),
      ['CPU of the servers, ms per second', servers],
      ['CPU of the client agents, ms per second', clients],
      ['failed requests', failures],
    ]);
  } finally {
    await Promise.all(started.map((agent) => agent.stop()));
    rmSync(directory, { recursive: true, force: true });
  }
}
