import type { Cluster } from '../cluster';
import type { Agent } from '../deployment';
import type { Workload } from '../workloads/workload';
import { Application, SERVICE } from './application';
import { LEADER_KEY, runCandidate } from './candidate';
import { JOB_KEY, runWorker } from './worker';

const TRANSPORTS = ['http', 'grpc'] as const;

/** Runs one application of the client library for each transport, until the workloads end. */
export function useLibrary(cluster: Cluster, workload: Workload): void {
  const { network, agents } = cluster;
  const addresses = new Map<Agent, string>(agents.map((agent) => [agent, network.freeAddress()]));
  const route = (): void => {
    for (const [{ apiAddress, address }, own] of addresses)
      network.attach(network.machineAt(apiAddress ?? address, cluster.applications.machine)!, own);
  };
  route();
  const applications = TRANSPORTS.map((transport) => {
    const application = new Application(`app-${transport}`, workload, cluster, addresses);
    const seen = runCandidate(application, transport);
    runWorker(application, transport === 'grpc');
    workload.ended.addEventListener('abort', () => end(application, seen(), applications));
    return application;
  });
  workload.history.contestedLocks.push(LEADER_KEY, JOB_KEY);
  void workload.repeat(500, async () => {
    route();
    for (const { mishaps } of applications) mishaps.review();
  });
  void workload.repeat(1_000, () => findMissing(workload, applications));
}

async function findMissing(workload: Workload, applications: readonly Application[]): Promise<void> {
  const confirmed = applications.flatMap(({ instances }) => [...instances.values()]);
  const { status, text } = await workload.http(workload.anyAgent(), { path: `/catalog/service/${SERVICE}` });
  for (const tenure of confirmed)
    if (tenure && status === 200 && !text.includes(`"${tenure.holder}"`)) tenure.endedMs ??= workload.nowMs;
}

function end({ name, process, workload }: Application, seen: readonly string[], all: readonly Application[]): void {
  const missing = all.flatMap(({ instances }) => [...instances.keys()]).filter((id) => !seen.includes(id));
  workload.history.lastViews.push({
    application: name,
    missing,
    crash: process.uncaught && String(process.uncaught.error),
  });
  process.kill();
}
