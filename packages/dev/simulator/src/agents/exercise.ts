import { collectGarbage } from '../machine/collections';
import type { Agent, Deployment } from './deployment';
import { History, type Resources } from './history';
import { writeBurst } from './workloads/bursts';
import { takeCensus } from './workloads/census';
import { fireEvent } from './workloads/events';
import { fetchLeaf } from './workloads/leaves';
import { compareIndexes, greetRestart, pollKey, readAny } from './workloads/reads';
import { useRegisters } from './workloads/registers';
import { SUBJECTS, writeNext } from './workloads/subjects';
import { subscribeToAny } from './workloads/subscriptions';
import { competeForLock, holdLease } from './workloads/tenures';
import { revokeAmidWrites, revokeDnsToken, rotateTokens, useBriefTokens } from './workloads/tokens';
import { Workload } from './workloads/workload';

/** The first checks run and all agents get their first state within this time. */
const SETTLING_MS = 15_000;
/** This long after the last fault, the cluster must have recovered. */
const RECOVERY_MS = 60_000;
/** The applications go on for this part of the recovery. They rest for the other, which costs less. */
const AFTERMATH_MS = 10_000;
const OBSERVATION_MS = 10_000;
/** Agents drop a subscription a minute after its last use, at one of their sweeps, which are 15 s apart. */
const IDLE_MS = 95_000;
/** One whose blocking queries count for a rate limit is kept for eleven minutes, because those wait at a server. */
export const LIMITED_IDLE_MS = IDLE_MS + 600_000;

/** Injects faults. It can return further checks, which run once the cluster must have recovered. */
type Disturb = (workload: Workload) => Promise<(() => Promise<void>) | void>;

/** Runs all workloads while `disturb` injects faults, and on until the cluster must have recovered. */
export async function exercise(cluster: Deployment, disturb: Disturb, idleMs = IDLE_MS): Promise<History> {
  const { timeline, servers, agents, clients } = cluster;
  const history = new History(namesOf(servers), namesOf(agents));
  const workload = new Workload(cluster, history);
  for (const subject of SUBJECTS)
    if (!(await writeNext(workload, subject))) throw new Error(`cannot write the ${subject}`);
  await timeline.sleep(SETTLING_MS);
  const before = resourcesOf(agents);
  const applications = Promise.all(startApplications(workload));
  const review = await disturb(workload);
  history.recoveredMs = timeline.nowMs + RECOVERY_MS;
  await timeline.sleep(AFTERMATH_MS);
  await workload.rest(RECOVERY_MS - AFTERMATH_MS);
  await Promise.all([timeline.sleep(OBSERVATION_MS), timeline.sleep(1).then(() => fireEvent(workload))]);
  for (const agent of agents) await Promise.all([takeCensus(workload, agent), fetchLeaf(workload, agent)]);
  workload.end();
  await applications;
  if (review) await review();
  if (cluster.hasAcls) await revokeDnsToken(workload);
  for (const agent of agents) clients.disconnect(agent);
  await timeline.sleep(idleMs);
  resourcesOf(agents).forEach((after, at) =>
    history.resources.push({ agent: agents[at]!.name, before: before[at]!, after }),
  );
  return history;
}

export function resourcesOf(agents: readonly Agent[]): Resources[] {
  collectGarbage();
  return agents.map(({ resources }) => resources);
}

/** Each agent has readers of its own, so that one that hangs does not keep them from the others. */
function startApplications(workload: Workload): Promise<void>[] {
  return [
    ...SUBJECTS.map((subject) => workload.repeat(5_000, () => writeNext(workload, subject))),
    ...[1, 2, 3].map((client) => useRegisters(workload, client)),
    ...[competeForLock, competeForLock, holdLease].map((hold) => workload.repeat(1_000, () => hold(workload))),
    workload.repeat(10_000, () => writeBurst(workload)),
    ...(workload.cluster.hasAcls ? [rotateTokens, useBriefTokens, revokeAmidWrites] : []).map((use) => use(workload)),
    workload.repeat(1_500, () => compareIndexes(workload)),
    workload.repeat(15_000, () => fireEvent(workload)),
    ...workload.cluster.clientAgents.map((agent) => workload.repeat(2_500, () => pollKey(workload, agent))),
    ...workload.cluster.agents.flatMap((agent) => [
      ...times(agent.isServer ? 1 : 3, () => workload.repeat(2_000, () => readAny(workload, agent))),
      ...times(agent.isServer ? 3 : 6, () => workload.repeat(2_500, () => subscribeToAny(workload, agent))),
      workload.repeat(12_000, () => takeCensus(workload, agent)),
      workload.repeat(0, () => greetRestart(workload, agent)),
      workload.repeat(8_000, () => fetchLeaf(workload, agent)),
    ]),
  ];
}

const times = <T>(length: number, make: () => T): T[] => Array.from({ length }, make);
const namesOf = (agents: readonly Agent[]): string[] => agents.map(({ name }) => name);
