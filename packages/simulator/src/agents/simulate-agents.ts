import { messageOf } from '@tribune/platform';
import { check } from './checkers';
import { withCluster, type Cluster, type ClusterOptions } from './cluster';
import { DISASTER_NAMES, injectDisaster, type DisasterName } from './disasters';
import { exercise } from './exercise';
import { FAULT_NAMES, injectFaults, type FaultName } from './faults';
import type { History } from './history';
import type { Workload } from './workloads/workload';

export interface AgentsRun extends Pick<ClusterOptions, 'seed' | 'print'> {
  /** How long faults are injected. @default 120 */
  readonly seconds?: number;
  /** @default about half of the faults, and in every other run one disaster, as the seed chooses */
  readonly faults?: readonly (FaultName | DisasterName)[];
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
    return await withCluster({ ...run, hasTls: true }, async (cluster) => {
      const history = await exercise(cluster, (workload) => disturb(cluster, workload, run));
      return { problems: withReplay(check(history), run), trace: cluster.timeline.digest, history };
    });
  } catch (error) {
    return { problems: withReplay([messageOf(error)], run) };
  }
}

const withReplay = (problems: readonly string[], run: AgentsRun): readonly string[] =>
  problems.length === 0 ? [] : [...problems, replayOf(run)];

export function replayOf({ seed, seconds, faults }: AgentsRun): string {
  const options = `${seconds === undefined ? '' : ` --seconds ${seconds}`}${faults ? ` --faults ${faults.join()}` : ''}`;
  return `replay: npm run sim -- agents --seed ${seed}${options} --log`;
}

async function disturb(cluster: Cluster, workload: Workload, { seconds = 120, faults }: AgentsRun): Promise<void> {
  const { timeline } = cluster;
  const isHeads = (): boolean => timeline.random.next() < 0.5;
  // Leaving kinds out lets the others strike more often, and in combinations that a full mix seldom has.
  const chosen = faults ?? [...FAULT_NAMES.filter(isHeads), ...(isHeads() ? DISASTER_NAMES : [])];
  const disasters = DISASTER_NAMES.filter((name) => chosen.includes(name));
  if (disasters.length > 0) await injectDisaster(cluster, workload, timeline.pick(disasters));
  const kinds = FAULT_NAMES.filter((name) => chosen.includes(name));
  await injectFaults(cluster, workload, kinds, timeline.nowMs + seconds * 1000);
}
