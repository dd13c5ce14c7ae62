/** Measures client agents whose only work is to run healthy HTTP checks. All programs run at the same time. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { eventually } from '@tribune/testkit';
import type { AgentUnderTest } from '../agents/agent';
import { type ClusterPlace, SECURED, startCluster } from '../agents/cluster';
import { inWorkspace } from '../agents/workspace';
import { range } from '../mixes/dice';
import type { Program } from './programs';
import { apiOf } from './stage';
import { failuresOf, type Results } from './tables';

export const CHECK_PARTS = { '300': {}, '3000': {} };
export type CheckPart = keyof typeof CHECK_PARTS;
export const CHECK_TIMES = { interval: 10, 'warm-up': 40, seconds: 60 };
export type CheckTimes = typeof CHECK_TIMES;

const FIRST_PORT = 28_000;
const INSTANCES_PER_SERVICE = 10;
const PASSING_MS = 300_000;

/** One program's agent, and the application that it checks. */
class Contender {
  private runs = 0;
  private agent!: AgentUnderTest;
  private server!: AgentUnderTest;
  private readonly target: Server = createServer((_request, response) => {
    this.runs++;
    response.end('ok');
  });

  constructor(private readonly count: number) {}

  /** Resolves when the catalog has all checks as passing. */
  async start({ command }: Program, place: ClusterPlace, intervalSeconds: number): Promise<void> {
    await once(this.target.listen({ port: 0, host: '127.0.0.1', backlog: 4_096 }), 'listening');
    const { port } = this.target.address() as AddressInfo;
    const services = range(this.count).map((at) => ({
      ...{ id: `app-${at}`, name: `app-${Math.floor(at / INSTANCES_PER_SERVICE)}`, port },
      check: { http: `http://127.0.0.1:${port}/${at}`, interval: `${intervalSeconds}s` },
    }));
    const cluster = await startCluster(command, place, { ...SECURED, servers: 1 });
    this.server = cluster.leader;
    this.agent = await cluster.addClient({ services });
    const isPassing = async (): Promise<boolean> => (await this.missing()) === 0;
    await eventually(`${this.count} checks pass`, isPassing, { timeoutMs: PASSING_MS, pauseMs: 2_000 });
  }

  async measure(seconds: number): Promise<Results> {
    const { agent } = this;
    const before = { cpu: agent.cpuSeconds(), runs: this.runs };
    await pause(1_000 * seconds);
    const [cpuMs, runs] = [1_000 * (agent.cpuSeconds() - before.cpu), this.runs - before.runs];
    const subject = `${this.count.toLocaleString('en-US')} checks`;
    const figures = new Map([
      [`${subject}: CPU time, ms per second`, cpuMs / seconds],
      [`${subject}: memory, MiB`, agent.memoryMiB()],
      [`${subject}: runs per second`, runs / seconds],
    ]);
    return { figures, incidents: failuresOf(subject, await this.missing(), 'checks') };
  }

  close(): void {
    this.target.close().closeAllConnections();
  }

  private async missing(): Promise<number> {
    const passing = await apiOf(this.server).read<{ ServiceID: string }[]>('/health/state/passing');
    return this.count - passing.filter(({ ServiceID }) => ServiceID !== '').length;
  }
}

function compareAt(count: number, programs: readonly Program[], times: CheckTimes): Promise<Results[]> {
  return inWorkspace(async (folder) => {
    const started: AgentUnderTest[] = [];
    const contenders = programs.map(() => new Contender(count));
    try {
      const place = (at: number): ClusterPlace => ({ folder, port: FIRST_PORT + 100 * at, started });
      await Promise.all(contenders.map((one, at) => one.start(programs[at]!, place(at), times.interval)));
      await pause(1_000 * times['warm-up']);
      return await Promise.all(contenders.map((one) => one.measure(times.seconds)));
    } finally {
      await Promise.all(started.map((agent) => agent.stop()));
      for (const contender of contenders) contender.close();
    }
  });
}

export async function compareChecks(
  programs: readonly Program[],
  only: readonly CheckPart[],
  times: CheckTimes,
): Promise<Results[]> {
  const sizes: Results[][] = [];
  for (const part of only) sizes.push(await compareAt(Number(part), programs, times));
  return programs.map((_, at) => ({
    figures: new Map(sizes.flatMap((results) => [...results[at]!.figures])),
    incidents: sizes.flatMap((results) => results[at]!.incidents),
  }));
}
