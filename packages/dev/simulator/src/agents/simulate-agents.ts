import { messageOf } from '@tribune/platform';
import { check } from './checkers';
import { withCluster, type Cluster } from './cluster';
import { DISASTER_NAMES, injectDisasters, without, type DisasterName } from './disasters';
import { exercise, LIMITED_IDLE_MS } from './exercise';
import { FAULT_NAMES, injectFaults, isOfComponent, stallsWrites, type FaultName } from './faults';
import type { History } from './history';
import { useLibrary } from './library';
import { provision } from './provision';
import { Routine } from './variation/routine';
import { clusterOptionsOf, replayCommand, type VariedRun } from './variation/switches';
import type { Workload } from './workloads/workload';

export interface AgentsRun extends VariedRun {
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
  readonly exceededSizes?: readonly string[];
  readonly history?: History;
  /** The ways that requests have taken through the client agents since their last start. */
  readonly ways?: readonly string[];
}

const METRICS = { telemetry: { prometheus_retention_time: '1m' } };

/** Runs whole agents with all workloads and random faults, and checks what the applications saw. */
export async function simulateAgents(run: AgentsRun): Promise<AgentsResult> {
  try {
    return await withCluster(clusterOptionsOf(run, METRICS, 'all-apart'), async (cluster) => {
      if (!cluster.hasAcls) await provision(cluster);
      const { history, findings } = await exerciseWithRoutine(cluster, run);
      return {
        problems: withReplay([...findings, ...check(history)], run),
        exceededSizes: cluster.sizes.exceeded,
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

export const replayOf = (run: AgentsRun): string =>
  replayCommand('agents', run, { seconds: run.seconds, faults: run.faults });

async function exerciseWithRoutine(
  cluster: Cluster,
  run: AgentsRun,
): Promise<{ history: History; findings: string[] }> {
  const findings: string[] = [];
  const act = async (workload: Workload): Promise<() => Promise<void>> => {
    const routine = new Routine(cluster, run.switches, {
      report: (one) => void findings.push(`${one}, at ${(workload.nowMs / 1000).toFixed(3)} s`),
      tolerate: (act, restarted) => without(restarted ? [restarted] : [], 'down', workload, act),
    });
    await disturb(cluster, workload, routine, run);
    return () => routine.review().then(() => routine.end());
  };
  const history = await exercise(cluster, act, run.switches?.includes('rate-limits') ? LIMITED_IDLE_MS : undefined);
  // Memory is counted by lines of code, and those differ between releases.
  if (cluster.rollout.hasPrevious) history.resources.length = 0;
  return { history, findings: findings.slice(0, 3) };
}

async function disturb(
  cluster: Cluster,
  workload: Workload,
  routine: Routine,
  { seconds = 120, faults }: AgentsRun,
): Promise<void> {
  const { timeline } = cluster;
  const { layout } = cluster.description;
  await routine.upgrade(() => timeline.sleep(5_000));
  await routine.begin();
  useLibrary(cluster, workload);
  const isHeads = (): boolean => timeline.random.next() < 0.5;
  // Leaving kinds out lets the others strike more often, and in combinations that a full mix seldom has.
  const chosen =
    faults ??
    [
      ...FAULT_NAMES.filter((name) => (isOfComponent(name) ? layout !== 'combined' : isHeads())),
      ...(isHeads() ? [timeline.pick(DISASTER_NAMES)] : []),
    ].filter((name) => !cluster.rollout.hasPrevious || !stallsWrites(name));
  await injectDisasters(cluster, workload, chosen);
  const kinds = FAULT_NAMES.filter((name) => chosen.includes(name));
  const elections = timeline.sleep(timeline.between(0, seconds * 1000)).then(() => routine.holdElections());
  await Promise.all([injectFaults(cluster, workload, kinds, timeline.nowMs + seconds * 1000), elections]);
}
