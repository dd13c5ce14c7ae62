import { messageOf } from '@tribune/platform';
import { check } from './checkers';
import { isApartSeed, withCluster, type Cluster, type ClusterOptions } from './cluster';
import { DISASTER_NAMES, injectDisaster, type DisasterName } from './disasters';
import { exercise } from './exercise';
import { FAULT_NAMES, injectFaults, isOfComponent, type FaultName } from './faults';
import type { History } from './history';
import type { Workload } from './workloads/workload';

export interface AgentsRun extends Pick<ClusterOptions, 'seed' | 'print' | 'layout'> {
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
  /** The ways that requests have taken through the client agents since their last start. */
  readonly ways?: readonly string[];
}

const METRICS = { telemetry: { prometheus_retention_time: '1m' } };

/** Runs whole agents with all workloads and random faults, and checks what the applications saw. */
export async function simulateAgents(run: AgentsRun): Promise<AgentsResult> {
  const layout = run.layout ?? (!isApartSeed(run.seed) ? 'combined' : run.seed % 2 === 0 ? 'apart' : 'all-apart');
  try {
    return await withCluster({ ...run, layout, hasTls: true, settings: METRICS }, async (cluster) => {
      const history = await exercise(cluster, (workload) => disturb(cluster, workload, { ...run, layout }));
      return {
        problems: withReplay(check(history), run),
        trace: cluster.timeline.digest,
        history,
        ways: await usedWays(cluster),
      };
    });
  } catch (error) {
    return { problems: withReplay([messageOf(error)], run) };
  }
}

async function usedWays(cluster: Cluster): Promise<readonly string[]> {
  const pages = await Promise.all(
    cluster.clientAgents.map((agent) => cluster.ask(agent, 'GET /agent/metrics?format=prometheus')),
  );
  const used = pages.flatMap(({ text }) => [
    ...text.matchAll(/^tribune_link_requests_total\{.*way="(\w+)".*\} [1-9]/gm),
  ]);
  return [...new Set(used.map(([, way]) => way!))];
}

const withReplay = (problems: readonly string[], run: AgentsRun): readonly string[] =>
  problems.length === 0 ? [] : [...problems, replayOf(run)];

export function replayOf({ seed, seconds, faults, layout }: AgentsRun): string {
  const options = `${seconds === undefined ? '' : ` --seconds ${seconds}`}${faults ? ` --faults ${faults.join()}` : ''}`;
  return `replay: npm run sim -- agents --seed ${seed}${options}${layout ? ` --layout ${layout}` : ''} --log`;
}

async function disturb(
  cluster: Cluster,
  workload: Workload,
  { seconds = 120, faults, layout }: AgentsRun,
): Promise<void> {
  const { timeline } = cluster;
  const isHeads = (): boolean => timeline.random.next() < 0.5;
  // Leaving kinds out lets the others strike more often, and in combinations that a full mix seldom has.
  const chosen = faults ?? [
    ...FAULT_NAMES.filter((name) => (isOfComponent(name) ? layout !== 'combined' : isHeads())),
    ...(isHeads() ? DISASTER_NAMES : []),
  ];
  const disasters = DISASTER_NAMES.filter((name) => chosen.includes(name));
  if (disasters.length > 0) await injectDisaster(cluster, workload, timeline.pick(disasters));
  const kinds = FAULT_NAMES.filter((name) => chosen.includes(name));
  await injectFaults(cluster, workload, kinds, timeline.nowMs + seconds * 1000);
}
