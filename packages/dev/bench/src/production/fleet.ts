/** Many client agents with blocking queries: at rest, during a change, and after the death of the leader. */
import { setTimeout as pause } from 'node:timers/promises';
import { eventually } from '@tribune/testkit';
import type { AgentUnderTest } from '../agents/agent';
import { median } from '../measure';
import { range } from '../mixes/dice';
import type { Api } from '../scale/api';
import type { Program } from './programs';
import { apiOf, instanceOf, onStages, SERVICE, type Stage, TOKENS } from './stage';
import { failuresOf, type Results } from './tables';
import { Watchers } from './watchers';

export type FleetSizes = Readonly<Record<'agents' | 'rest' | 'seconds' | 'warm-up' | 'changes', number>>;
export const FLEET_SIZES: FleetSizes = { agents: 40, rest: 15, seconds: 20, 'warm-up': 15, changes: 15 };

export const FLEET_PARTS = { idle: {}, change: {}, failover: {} };
export type FleetPart = keyof typeof FLEET_PARTS;

export const FAILOVER_ROW = 'leader killed: time until all agents have the next change, ms';

/** These are watched, too, but never change. */
const QUIET_SERVICES = range(25).map((at) => `quiet-${at}`);
const CHANGE_GAP_MS = 1_000;
/** Queries that fail within this time after the failover still count as its cost. */
const AFTERMATH_MS = 5_000;

const sumOf = (agents: readonly AgentUnderTest[], valueOf: (agent: AgentUnderTest) => number): number =>
  agents.reduce((sum, agent) => sum + valueOf(agent), 0);
const cpuMsOf = (agents: readonly AgentUnderTest[]): number => sumOf(agents, (agent) => 1_000 * agent.cpuSeconds());

export function compareFleets(
  programs: readonly Program[],
  only: readonly FleetPart[],
  sizes: FleetSizes,
): Promise<Results[]> {
  return onStages(programs, 0, async (stage) => {
    const agents = await startAgents(stage, sizes.agents);
    const services = [SERVICE.name, ...QUIET_SERVICES];
    const watchers = new Watchers(
      agents.map((agent) => apiOf(agent, TOKENS.application)),
      services,
    );
    try {
      for (const service of services) await watchers.allSee(service, `"${service}"`);
      return await new Fleet(stage, agents, watchers).measure(only, sizes);
    } finally {
      watchers.stop();
    }
  });
}

async function startAgents({ cluster, operator }: Stage, count: number): Promise<AgentUnderTest[]> {
  for (const service of QUIET_SERVICES) await operator.write('PUT', '/catalog/register', instanceOf(service, 0));
  const agents: AgentUnderTest[] = [];
  while (agents.length < count) agents.push(await cluster.addClient());
  return agents;
}

class Fleet {
  private readonly figures = new Map<string, number>();
  private changes = 0;

  constructor(
    private readonly stage: Stage,
    private readonly agents: readonly AgentUnderTest[],
    private readonly watchers: Watchers,
  ) {}

  async measure(only: readonly FleetPart[], sizes: FleetSizes): Promise<Results> {
    await pause(1_000 * sizes.rest);
    if (only.includes('idle')) await this.idle(sizes.seconds);
    // An idle Tribune drops its compiled code, so the warm-up follows the rest.
    if (only.some((part) => part !== 'idle')) await this.repeatChange(sizes['warm-up']);
    if (only.includes('change')) await this.changeUndisturbed(sizes.changes);
    const incidents = failuresOf('while all servers ran', this.watchers.failed, 'blocking queries');
    if (only.includes('failover')) await this.killLeader();
    return { figures: this.figures, incidents };
  }

  private async idle(seconds: number): Promise<void> {
    const roles = Object.entries({ 'client agent': this.agents, server: this.stage.cluster.servers });
    const before = roles.map(([, agents]) => cpuMsOf(agents));
    await pause(1_000 * seconds);
    const usedMs = roles.map(([, agents], at) => cpuMsOf(agents) - before[at]!);
    for (const [at, [role, agents]] of roles.entries()) {
      this.figures.set(`idle ${role}: CPU time, ms per second`, usedMs[at]! / seconds / agents.length);
      this.figures.set(`idle ${role}: memory, MiB`, sumOf(agents, (agent) => agent.memoryMiB()) / agents.length);
    }
  }

  private async changeUndisturbed(count: number): Promise<void> {
    const { timesMs, cpuMs } = await this.repeatChange(count);
    this.figures.set('one change: time until all agents have it, ms', median(timesMs));
    // Linux counts CPU time in steps of 10 ms, so only the mean is of use.
    this.figures.set('one change: CPU time of the servers, ms', cpuMs / count);
  }

  private async repeatChange(count: number): Promise<{ timesMs: number[]; cpuMs: number }> {
    const { operator, cluster } = this.stage;
    const total = { timesMs: [] as number[], cpuMs: 0 };
    while (total.timesMs.length < count) {
      const before = cpuMsOf(cluster.servers);
      total.timesMs.push(await this.timeChange((instance) => register(operator, instance)));
      total.cpuMs += cpuMsOf(cluster.servers) - before;
      await pause(CHANGE_GAP_MS);
    }
    return total;
  }

  private async killLeader(): Promise<void> {
    const { cluster } = this.stage;
    const leader = await cluster.currentLeader();
    const survivor = apiOf(cluster.servers.find((server) => server !== leader)!);
    const failedBefore = this.watchers.failed;
    leader.kill();
    const insist = (instance: object): Promise<boolean> =>
      eventually('a write after the death of the leader', () => register(survivor, instance), { pauseMs: 20 });
    this.figures.set(FAILOVER_ROW, await this.timeChange(insist));
    await pause(AFTERMATH_MS);
    this.figures.set('leader killed: blocking queries that fail', this.watchers.failed - failedBefore);
  }

  /** Changes an instance of the service, and returns the time until all watchers have seen that. */
  private async timeChange(write: (instance: object) => Promise<unknown>): Promise<number> {
    const mark = `change-${this.changes++}`;
    const startMs = performance.now();
    await write(instanceOf(SERVICE.name, 0, { mark }));
    await this.watchers.allSee(SERVICE.name, `"${mark}"`);
    return performance.now() - startMs;
  }
}

const register = (api: Api, instance: object): Promise<boolean> => api.write('PUT', '/catalog/register', instance);
