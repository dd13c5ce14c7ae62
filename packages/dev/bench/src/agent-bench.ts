/** `node bin/agents.mjs`: a Tribune agent beside a Consul agent. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { AgentUnderTest } from './agents/agent';
import { startServer } from './agents/cluster';
import { printHead, printRow, programOf, TRIBUNE } from './agents/comparison';
import { LoadTools } from './agents/load-tools';
import { prepare, workloads } from './agents/workloads';
import { median } from './measure';

const USAGE = `One server of each program on this machine, measured in turn. Prints a Markdown table of medians.
  --bin COMMAND       Tribune; default: the build of this repository. "bare": the floor of Node, for kv and watch
  --beside COMMAND    the other program; default: consul
  --turns 3           measurements of each workload and program
  --seconds 5         duration of one measurement
  --only kv,dns       groups: kv, health, dns, watch, register, txn, snapshot
Needs wrk and dnsperf.
`;

const PORTS = [21_500, 22_500] as const;
/** Memory is read after this time without load. */
const IDLE_MS = 3_000;

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      bin: { type: 'string', default: TRIBUNE },
      beside: { type: 'string', default: 'consul' },
      turns: { type: 'string', default: '3' },
      seconds: { type: 'string', default: '5' },
      only: { type: 'string', default: '' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return void process.stdout.write(USAGE);
  const folder = mkdtempSync(join(tmpdir(), 'tribune-bench-'));
  const agents: AgentUnderTest[] = [];
  try {
    printHead();
    const idleMiB: number[] = [];
    for (const [i, binary] of [programOf(values.bin), values.beside].entries()) {
      const agent = await startServer(binary, join(folder, i === 0 ? 'tribune' : 'consul'), PORTS[i]!);
      agents.push(agent);
      await new Promise((resolve) => setTimeout(resolve, IDLE_MS));
      idleMiB.push(agent.memoryMiB());
    }
    printRow(
      'start to first write, ms',
      agents.map((agent) => agent.startupMs),
      true,
    );
    printRow('memory idle, MiB', idleMiB, true);
    for (const agent of agents) await prepare(agent);
    const groups = values.only.split(',').filter(Boolean);
    for (const workload of workloads(new LoadTools(Number(values.seconds), folder))) {
      if (groups.length > 0 && !groups.includes(workload.group)) continue;
      const results: number[][] = agents.map(() => []);
      for (let turn = 0; turn < Number(values.turns); turn++) {
        for (const [i, agent] of agents.entries()) results[i]!.push(await workload.run(agent));
      }
      printRow(workload.name, results.map(median), workload.lowerIsBetter);
    }
    printRow(
      'memory after the load, MiB',
      agents.map((agent) => agent.memoryMiB()),
      true,
    );
  } finally {
    await Promise.all(agents.map((agent) => agent.stop()));
    rmSync(folder, { recursive: true, force: true });
  }
}
