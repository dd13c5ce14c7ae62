/** `node bin/servers.mjs`: servers and a client agent, beside the same of Consul. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { AgentUnderTest } from './agents/agent';
import { startCluster, type Cluster } from './agents/cluster';
import { printHead, printRow, programOf, TRIBUNE } from './agents/comparison';
import { LoadTools } from './agents/load-tools';
import { waitingClients } from './agents/waiting-clients';
import { median } from './measure';

const USAGE = `Servers and a client agent of each program: at rest, under writes, and with clients that wait. Prints a Markdown table.
  --bin COMMAND       Tribune; default: the build of this repository. "bare": the floor of Node
  --beside COMMAND    the other program; default: consul
  --servers 3         of each program
  --only LIST         of: rest, writes, waiting
  --rest 60           seconds at rest before the measurement, and of it
  --turns 3           measurements of each workload and program
  --seconds 5         duration of one measurement
Needs wrk.
`;

const FIRST_PORTS = [25_500, 25_600] as const;
const ROLES = ['leader', 'follower', 'client'] as const;
const agentOf = (cluster: Cluster, role: (typeof ROLES)[number]): AgentUnderTest =>
  role === 'client' ? cluster.clients[0]! : cluster[role];
const WRITES = [
  ['leader', 64],
  ['follower', 64],
  ['leader', 1],
] as const;

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      bin: { type: 'string', default: TRIBUNE },
      beside: { type: 'string', default: 'consul' },
      servers: { type: 'string', default: '3' },
      only: { type: 'string', default: 'rest,writes,waiting' },
      rest: { type: 'string', default: '60' },
      turns: { type: 'string', default: '3' },
      seconds: { type: 'string', default: '5' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return void process.stdout.write(USAGE);
  const folder = mkdtempSync(join(tmpdir(), 'tribune-servers-'));
  const started: AgentUnderTest[] = [];
  try {
    const programs = [programOf(values.bin), values.beside];
    // Each program keeps its default timing.
    const request = { servers: Number(values.servers), clientAgents: 1, settings: { performance: {} } };
    const start = (program: string, i: number): Promise<Cluster> =>
      startCluster(program, { port: FIRST_PORTS[i]!, folder, started }, request);
    const clusters = await Promise.all(programs.map(start));
    const [only, seconds, turns] = [values.only.split(','), Number(values.seconds), Number(values.turns)];
    printHead();
    if (only.includes('rest')) await atRest(clusters, Number(values.rest));
    if (only.includes('writes')) await underWrites(clusters, new LoadTools(seconds, folder), turns);
    if (only.includes('waiting')) await withWaitingClients(clusters, seconds, turns);
  } finally {
    await Promise.all(started.map((agent) => agent.stop()));
    rmSync(folder, { recursive: true, force: true });
  }
}

async function atRest(clusters: readonly Cluster[], seconds: number): Promise<void> {
  const used = (): number[][] => ROLES.map((role) => clusters.map((cluster) => agentOf(cluster, role).cpuSeconds()));
  await pause(seconds * 1_000);
  const before = used();
  await pause(seconds * 1_000);
  const after = used();
  for (const [r, role] of ROLES.entries()) {
    const cpuMs = after[r]!.map((one, i) => ((one - before[r]![i]!) * 1_000) / seconds);
    const memory = clusters.map((cluster) => agentOf(cluster, role).memoryMiB());
    printRow(`${role} at rest, processor time, ms per s`, cpuMs, true);
    printRow(`${role} at rest, memory, MiB`, memory, true);
  }
}

async function underWrites(clusters: readonly Cluster[], tools: LoadTools, turns: number): Promise<void> {
  for (const [role, clients] of WRITES) {
    const rates: number[][] = clusters.map(() => []);
    for (let turn = 0; turn < turns; turn++)
      for (const [i, cluster] of clusters.entries())
        rates[i]!.push((await tools.put(agentOf(cluster, role), clients)).rate);
    printRow(`KV put at the ${role}, ${clients === 1 ? '1 client' : `${clients} clients`}, per s`, rates.map(median));
  }
}

async function withWaitingClients(clusters: readonly Cluster[], seconds: number, turns: number): Promise<void> {
  const cpuUs: number[][] = clusters.map(() => []);
  for (let turn = 0; turn < turns; turn++)
    for (const [i, { all }] of clusters.entries()) {
      const used = (): number => all.reduce((sum, agent) => sum + agent.cpuSeconds(), 0);
      const before = used();
      const count = await waitingClients(all, seconds);
      cpuUs[i]!.push(((used() - before) * 1e6) / count);
    }
  const name = 'processor time of all agents for a request of 12 clients that wait, µs';
  const half = Math.floor(turns / 2);
  const print = (part: string, from: number, to: number): void => {
    const medians = cpuUs.map((all) => median(all.slice(from, to)));
    printRow(`${name}, ${part}`, medians, true);
  };
  print('first turn', 0, 1);
  if (half > 0) print('first half', 0, half);
  print('second half', half, turns);
}
