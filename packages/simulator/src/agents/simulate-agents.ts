import { messageOf } from '@tribune/platform';
import type { SimAgent } from './agent';
import { check } from './checkers';
import { withCluster, type Cluster, type ClusterOptions } from './cluster';
import { FAULT_NAMES, injectFaults, type FaultName } from './faults';
import { History, type Resources } from './history';
import { takeCensus } from './workloads/census';
import { readAny } from './workloads/reads';
import { useRegisters } from './workloads/registers';
import { SUBJECTS, writeNext } from './workloads/subjects';
import { subscribeToAny } from './workloads/subscriptions';
import { competeForLock, holdLease } from './workloads/tenures';
import { revokeDnsToken, rotateTokens } from './workloads/tokens';
import { Workload } from './workloads/workload';

/** The first checks run and all agents get their first state within this time. */
const SETTLING_MS = 15_000;
/** This long after the last fault, the cluster must have recovered. */
const RECOVERY_MS = 60_000;
/** The applications go on for this part of the recovery. They rest for the other, which costs less. */
const AFTERMATH_MS = 10_000;
const OBSERVATION_MS = 10_000;
const IDLE_MS = 5_000;

export interface AgentsRun extends Pick<ClusterOptions, 'seed' | 'print'> {
  /** How long faults are injected. @default 120 */
  readonly seconds?: number;
  /** @default about half of the kinds, as the seed chooses */
  readonly faults?: readonly FaultName[];
}

export interface AgentsResult {
  /** The promises that were broken, followed by the command that replays the run. */
  readonly problems: readonly string[];
  /** A hash of all packets' times and sizes, all log lines and all responses. */
  readonly trace?: string;
  readonly history?: History;
}

/** Runs whole agents with all workloads and random faults, and checks what the applications saw. */
export async function simulateAgents(run: AgentsRun): Promise<AgentsResult> {
  try {
    return await withCluster(run, async (cluster) => {
      const history = await exercise(cluster, run);
      return { problems: withReplay(check(history), run), trace: cluster.timeline.digest, history };
    });
  } catch (error) {
    return { problems: withReplay([messageOf(error)], run) };
  }
}

function withReplay(problems: readonly string[], { seed, seconds, faults }: AgentsRun): readonly string[] {
  const options = `${seconds === undefined ? '' : ` --seconds ${seconds}`}${faults ? ` --faults ${faults.join()}` : ''}`;
  return problems.length === 0 ? [] : [...problems, `replay: npm run sim -- agents --seed ${seed}${options} --log`];
}

async function exercise(cluster: Cluster, { seconds = 120, faults }: AgentsRun): Promise<History> {
  const { timeline, servers, agents } = cluster;
  const history = new History(namesOf(servers), namesOf(agents));
  const workload = new Workload(cluster, history);
  for (const subject of SUBJECTS)
    if (!(await writeNext(workload, subject))) throw new Error(`cannot write the ${subject}`);
  await timeline.sleep(SETTLING_MS);
  const before = agents.map(resourcesOf);
  const applications = Promise.all(startApplications(workload));
  // Leaving kinds out lets the others strike more often, and in combinations that a full mix seldom has.
  const kinds = faults ?? FAULT_NAMES.filter(() => timeline.random.next() < 0.5);
  await injectFaults(cluster, history, kinds, timeline.nowMs + seconds * 1000);
  history.recoveredMs = timeline.nowMs + RECOVERY_MS;
  await timeline.sleep(AFTERMATH_MS);
  await workload.rest(RECOVERY_MS - AFTERMATH_MS);
  await timeline.sleep(OBSERVATION_MS);
  workload.end();
  await applications;
  await revokeDnsToken(workload);
  await timeline.sleep(IDLE_MS);
  agents.forEach((one, at) =>
    history.resources.push({ agent: one.name, before: before[at]!, after: resourcesOf(one) }),
  );
  return history;
}

/** Each agent has readers of its own, so that one that hangs does not keep them from the others. */
function startApplications(workload: Workload): Promise<void>[] {
  return [
    ...SUBJECTS.map((subject) => workload.repeat(4_000, () => writeNext(workload, subject))),
    ...[1, 2, 3].map((client) => useRegisters(workload, client)),
    ...[competeForLock, competeForLock, holdLease].map((hold) => workload.repeat(1_000, () => hold(workload))),
    rotateTokens(workload),
    ...workload.cluster.agents.flatMap((agent) => [
      ...times(agent.isServer ? 1 : 3, () => workload.repeat(2_000, () => readAny(workload, agent))),
      ...times(agent.isServer ? 3 : 6, () => workload.repeat(2_500, () => subscribeToAny(workload, agent))),
      workload.repeat(12_000, () => takeCensus(workload, agent)),
    ]),
  ];
}

const times = <T>(length: number, make: () => T): T[] => Array.from({ length }, make);
const namesOf = (agents: readonly SimAgent[]): string[] => agents.map(({ name }) => name);
const resourcesOf = ({ process }: SimAgent): Resources => ({
  timers: process.timerCount,
  sockets: process.socketCount,
});
