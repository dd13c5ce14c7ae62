/** `node bin/habits.mjs`: the CPU time and memory that common programs cost a client agent. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { AgentUnderTest } from './agents/agent';
import { figure, printCells, printHead, TRIBUNE } from './agents/comparison';
import { HABITS, type Host } from './habits/habits';
import { populate, TOKENS } from './habits/population';
import { median } from './measure';
import { type Cluster, SECURED, startCluster } from './agents/cluster';
import { Api } from './scale/api';

const USAGE = `Each habit gets a new client agent of three servers, with ACLs and TLS. The programs alternate. Prints a Markdown table.
  --only ${Object.keys(HABITS).join()}
  --bin COMMAND       Tribune; default: the build of this repository
  --beside COMMAND    the other program; default: consul. "none": no other program
  --rounds 3          the table shows the medians of this many, at most 9
`;

const FIRST_PORT = 26_000;
const SETTLE_MS = 1_500;

/** The values of each row, for each program. */
type Results = Map<string, number[][]>;

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      only: { type: 'string', default: Object.keys(HABITS).join() },
      bin: { type: 'string', default: TRIBUNE },
      beside: { type: 'string', default: 'consul' },
      rounds: { type: 'string', default: '3' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return void process.stdout.write(USAGE);
  const names = values.only.split(',');
  if (!/^[1-9]$/.test(values.rounds) || !names.every((name) => name in HABITS)) throw new Error(USAGE);
  const programs = values.beside === 'none' ? [values.bin] : [values.bin, values.beside];
  report(
    await compare(
      programs,
      names.flatMap((name) => Array<string>(Number(values.rounds)).fill(name)),
    ),
  );
}

async function compare(programs: readonly string[], habits: readonly string[]): Promise<Results> {
  const directory = mkdtempSync(join(tmpdir(), 'tribune-habits-'));
  const started: AgentUnderTest[] = [];
  const clusters: Cluster[] = [];
  const results: Results = new Map();
  const recorderOf =
    (at: number) =>
    (name: string, value: number): void => {
      if (!results.has(name))
        results.set(
          name,
          programs.map(() => []),
        );
      results.get(name)![at]!.push(value);
    };
  try {
    for (const [at, program] of programs.entries()) {
      const place = { folder: mkdtempSync(join(directory, 'cluster-')), port: FIRST_PORT + 1_000 * at, started };
      clusters.push(await startCluster(program, place, SECURED));
    }
    await Promise.all(clusters.map((cluster) => populate(operatorOf(cluster))));
    for (const habit of habits)
      for (const [at, cluster] of clusters.entries()) await run(habit, cluster, recorderOf(at));
    return results;
  } finally {
    await Promise.all(started.map((agent) => agent.stop()));
    rmSync(directory, { recursive: true, force: true });
  }
}

const operatorOf = ({ servers }: Cluster): Api => new Api(['127.0.0.1'], servers[0]!.httpPort, '');

async function run(habit: string, cluster: Cluster, record: Host['record']): Promise<void> {
  const agent = await cluster.addClient();
  const application = new Api(['127.0.0.1'], agent.httpPort, TOKENS.application);
  const serverSeconds = (): number => cluster.servers.reduce((sum, server) => sum + server.cpuSeconds(), 0);
  const measure: Host['measure'] = async (name, work) => {
    const [own, servers] = [agent.cpuSeconds(), serverSeconds()];
    await work();
    record(`${name}: CPU of the agent, ms`, 1_000 * (agent.cpuSeconds() - own));
    record(`${name}: CPU of the servers, ms`, 1_000 * (serverSeconds() - servers));
    record(`${name}: memory of the agent, MiB`, agent.memoryMiB());
  };
  await application.read('/catalog/node/n1');
  await pause(SETTLE_MS);
  await HABITS[habit]!({ agent, application, operator: operatorOf(cluster), measure, record });
  await agent.stop();
}

function report(results: Results): void {
  printHead(['habit', 'Tribune', 'other', 'ratio']);
  for (const [name, values] of results) {
    const [ours = NaN, theirs] = values.map(median);
    printCells([
      name,
      figure(ours),
      theirs === undefined ? '' : figure(theirs),
      theirs ? (ours / theirs).toFixed(2) : '',
    ]);
  }
}
