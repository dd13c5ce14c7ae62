/** `node bin/instances.mjs`: what further instances of catalog-api and dns-gateway cost. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { AgentUnderTest } from './agents/agent';
import { startServer } from './agents/cluster';
import { figure, printCells, printHead, TRIBUNE } from './agents/comparison';
import { LoadTools, type Load } from './agents/load-tools';
import { prepare } from './agents/workloads';
import { cpuSeconds, median } from './measure';

const USAGE = `One server with 1, 2 and 3 instances of catalog-api and dns-gateway: requests for each second of processor time. In parentheses
stands the share of the agent's own process, which further instances do not relieve.
  --bin COMMAND     default: the build of this repository
  --turns 3         measurements of each workload
  --seconds 3       duration of one measurement
Needs wrk and dnsperf.
`;

const COUNTS = [1, 2, 3];
const PORT = 26_500;
/** For all instances to start. */
const SETTLE_MS = 5_000;

const LOADS: Readonly<Record<string, (tools: LoadTools, agent: AgentUnderTest) => Promise<Load>>> = {
  'KV get': (tools, agent) => tools.get(agent, '/v1/kv/foo', 64),
  'KV get `?stale`': (tools, agent) => tools.get(agent, '/v1/kv/foo?stale', 64),
  'health, 3 instances': (tools, agent) => tools.get(agent, '/v1/health/service/web?passing', 64),
  'health, 100 instances': (tools, agent) => tools.get(agent, '/v1/health/service/api?passing', 64),
  'DNS A': (tools, agent) => tools.dns(agent, 'web.service.consul A'),
};

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      bin: { type: 'string', default: TRIBUNE },
      turns: { type: 'string', default: '3' },
      seconds: { type: 'string', default: '3' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return void process.stdout.write(USAGE);
  const folder = mkdtempSync(join(tmpdir(), 'tribune-instances-'));
  const tools = new LoadTools(Number(values.seconds), folder);
  try {
    printHead(['instances', 'memory at rest, MiB', ...Object.keys(LOADS)]);
    for (const instances of COUNTS) {
      const pieces = { 'catalog-api': { instances }, 'dns-gateway': { instances } };
      const agent = await startServer(values.bin, join(folder, `with-${instances}`), PORT, { pieces });
      const cells = await measure(agent, tools, Number(values.turns)).finally(() => agent.stop());
      printCells([String(instances), ...cells]);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function measure(agent: AgentUnderTest, tools: LoadTools, turns: number): Promise<readonly string[]> {
  await prepare(agent);
  await pause(SETTLE_MS);
  const cells = [figure(agent.memoryMiB())];
  for (const load of Object.values(LOADS)) {
    const [rates, shares]: [number[], number[]] = [[], []];
    for (let turn = 0; turn < turns; turn++) {
      const [all, own] = [agent.cpuSeconds(), cpuSeconds(agent.pid)];
      const { count } = await load(tools, agent);
      const used = agent.cpuSeconds() - all;
      rates.push(count / used);
      shares.push((cpuSeconds(agent.pid) - own) / used);
    }
    cells.push(`${figure(median(rates))} (${Math.round(100 * median(shares))} %)`);
  }
  return cells;
}
