/** `node bin/servers.mjs`: three servers and a client agent, beside the same of Consul. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { AgentUnderTest } from './agents/agent';
import { printHead, printRow, programOf, TRIBUNE } from './agents/comparison';
import { LoadTools } from './agents/load-tools';
import { median } from './measure';

const USAGE = `Three servers and a client agent of each program: at rest, and under writes. Prints a Markdown table.
  --bin COMMAND       Tribune; default: the build of this repository. "bare": the floor of Node
  --beside COMMAND    the other program; default: consul
  --rest 60           seconds at rest before the measurement, and of it
  --turns 3           measurements of each workload and program
  --seconds 5         duration of one measurement
Needs wrk.
`;

interface Cluster {
  readonly leader: AgentUnderTest;
  readonly follower: AgentUnderTest;
  readonly client: AgentUnderTest;
}

const FIRST_PORTS = [25_500, 25_600] as const;
const SERVERS = 3;
const ROLES = ['leader', 'follower', 'client'] as const;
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
    const clusters = await Promise.all(programs.map((one, i) => startCluster(one, FIRST_PORTS[i]!, folder, started)));
    printHead();
    await atRest(clusters, Number(values.rest));
    await underWrites(clusters, new LoadTools(Number(values.seconds), folder), Number(values.turns));
  } finally {
    await Promise.all(started.map((agent) => agent.stop()));
    rmSync(folder, { recursive: true, force: true });
  }
}

async function startCluster(
  program: string,
  port: number,
  folder: string,
  started: AgentUnderTest[],
): Promise<Cluster> {
  const ports = Array.from({ length: SERVERS + 1 }, (_, i) => port + 10 * i);
  const joining = { retry_join: ports.slice(0, SERVERS).map((one) => `127.0.0.1:${one + 2}`), retry_interval: '1s' };
  const start = async (one: number, i: number): Promise<AgentUnderTest> => {
    // With the default timing of each program.
    const role = { server: i < SERVERS, bootstrap_expect: i < SERVERS ? SERVERS : 0, performance: {} };
    const agent = await AgentUnderTest.start(`agent-${one}`, program, folder, one, { ...joining, ...role });
    started.push(agent);
    return agent;
  };
  const agents = await Promise.all(ports.map(start));
  const { body } = await agents[0]!.send('GET', '/v1/status/leader');
  const leader = agents.find(({ httpPort }) => body.includes(`:${httpPort + 4}`))!;
  return { leader, follower: agents.find((agent) => agent !== leader)!, client: agents[SERVERS]! };
}

async function atRest(clusters: readonly Cluster[], seconds: number): Promise<void> {
  const used = (): number[][] => ROLES.map((role) => clusters.map((cluster) => cluster[role].cpuSeconds()));
  await pause(seconds * 1_000);
  const before = used();
  await pause(seconds * 1_000);
  const after = used();
  for (const [r, role] of ROLES.entries()) {
    const cpuMs = after[r]!.map((one, i) => ((one - before[r]![i]!) * 1_000) / seconds);
    const memory = clusters.map((cluster) => cluster[role].memoryMiB());
    printRow(`${role} at rest, processor time, ms per s`, cpuMs, true);
    printRow(`${role} at rest, memory, MiB`, memory, true);
  }
}

async function underWrites(clusters: readonly Cluster[], tools: LoadTools, turns: number): Promise<void> {
  for (const [role, clients] of WRITES) {
    const rates: number[][] = clusters.map(() => []);
    for (let turn = 0; turn < turns; turn++)
      for (const [i, cluster] of clusters.entries()) rates[i]!.push((await tools.put(cluster[role], clients)).rate);
    printRow(`KV put at the ${role}, ${clients === 1 ? '1 client' : `${clients} clients`}, per s`, rates.map(median));
  }
}
