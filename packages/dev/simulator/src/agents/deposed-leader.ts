import type { SimAgent } from './agent';
import type { Cluster } from './cluster';
import { awaitKey, pollKey } from './workloads/reads';
import { KEY, writeNext } from './workloads/subjects';
import type { Workload } from './workloads/workload';

/** An agent forms its quorum at most every ten seconds. */
const BUSY_MS = 12_000;
const POLL_MS = 70;
const WRITE_MS = 250;
const SETTLE_MS = 10_000;
/** Only the stored answers can serve this once the agent has lost all servers. */
const STORED = { path: '/query/web/execute?stale' };

/**
 * The server of a busy client agent wakes up and still believes that it leads, while the others have a new leader and a newer
 * value. The agent's quorum and its deferred fences then have their only chance to give an old one.
 */
export async function deposeLeader(cluster: Cluster, workload: Workload): Promise<void> {
  const { network, timeline } = cluster;
  const [leader, agent] = [await cluster.leader(), timeline.pick(cluster.clientAgents)];
  const followers = cluster.servers.filter((server) => server !== leader);
  const separate = ({ machine }: SimAgent, servers: readonly SimAgent[] = followers): (() => void)[] =>
    servers.flatMap((one) => [network.cut(machine, one.machine), network.cut(one.machine, machine)]);
  // The other agent gets a follower, so that its writes take the direct route to the leader.
  const writer = cluster.clientAgents.find((one) => one !== agent)!;
  const steering = [...separate(agent), ...separate(writer, [leader])];
  await timeline.sleep(SETTLE_MS);
  await cluster.until(
    'the agent uses the leader',
    async () => (await cluster.ask(agent, 'GET /status/leader')).status === 200,
  );
  for (const repair of steering) repair();
  void workload.rest(SETTLE_MS + BUSY_MS + 3_000);
  for (let left = SETTLE_MS; left > 0; left -= WRITE_MS)
    await Promise.all([cluster.ask(writer, 'PUT /kv/busy'), timeline.sleep(WRITE_MS)]);
  for (let left = BUSY_MS; left > 0; left -= POLL_MS)
    await Promise.all([pollKey(workload, agent), timeline.sleep(POLL_MS)]);
  const { index = 0 } = await workload.http(agent, { path: `/kv/${KEY}` });
  await workload.http(agent, STORED);
  leader.process.pause();
  const repairs = separate(leader);
  await cluster.leader(followers);
  for (const one of [leader, ...cluster.clientAgents]) workload.failedMs.set(one, workload.nowMs);
  await Promise.race([writeNext(workload, 'key'), timeline.sleep(2_000)]);
  await timeline.sleep(1);
  leader.process.resume();
  const reads = Promise.all([pollKey(workload, agent), awaitKey(workload, agent, index)]);
  await timeline.sleep(100);
  repairs.push(...separate(agent, cluster.servers));
  await reads;
  await workload.http(agent, STORED);
  for (const repair of repairs) repair();
}
