import type { SimAgent } from './agent';
import type { Cluster } from './cluster';
import { blockConnections, connectionsOf } from './connections';
import type { Probe } from './history';
import { TOKENS } from './settings';
import type { Workload } from './workloads/workload';

const STALL_MS = 30_000;
const RECOVERY_MS = 35_000;
const PROBE_MS = 3_000;
/** Heartbeats and votes are smaller than this, and the probes' values are larger. */
const PACKET_BYTES_MAX = 2_000;

/** Keeps a leader's entries from the others, although they still get its heartbeats. Returns the repairs. */
type Stall = (cluster: Cluster, leader: SimAgent) => Promise<readonly (() => void)[]>;

const STALLS: Readonly<Record<string, Stall>> = {
  /** A follower that has never sent entries takes over. */
  async 'new connections fail'(cluster, leader) {
    const repairs = cluster.servers.flatMap((server) => blockConnections(cluster, server, cluster.servers));
    await cluster.ask(leader, 'POST /operator/raft/transfer-leader');
    return repairs;
  },
  async 'the connections with entries stall'(cluster, leader) {
    const before = connectionsOf(leader, cluster.servers).map((socket) => ({ socket, bytes: socket.bytesWritten }));
    await cluster.json(leader, 'PUT /kv/probe', Buffer.from(cluster.timeline.random.bytes(50 * PACKET_BYTES_MAX)));
    await cluster.timeline.sleep(300);
    const used = before.filter(({ socket, bytes }) => socket.bytesWritten - bytes > 40 * PACKET_BYTES_MAX);
    return used.map(({ socket }) => socket.stall());
  },
  'large packets are lost': async ({ network, servers }, leader) =>
    servers
      .filter((server) => server !== leader)
      .map(({ machine }) => network.cut(leader.machine, machine, PACKET_BYTES_MAX)),
};

/** Stalls the leader in each way, while an operator writes at every server and asks it for the cluster's health. */
export async function stallLeader(cluster: Cluster, workload: Workload): Promise<void> {
  const { timeline, servers } = cluster;
  for (const [name, stall] of Object.entries(STALLS)) {
    timeline.log('fault', name);
    const repairs = await stall(cluster, await cluster.leader());
    const [fromMs, probes] = [timeline.nowMs, [] as Promise<Probe>[]];
    for (; timeline.nowMs < fromMs + STALL_MS; await timeline.sleep(PROBE_MS))
      probes.push(...servers.map((server) => probe(workload, server)));
    for (const repair of repairs) repair();
    const toMs = timeline.nowMs;
    workload.history.stalls.push({ name, fromMs, toMs, probes: await Promise.all(probes) });
    await workload.rest(RECOVERY_MS);
  }
}

async function probe(workload: Workload, server: SimAgent): Promise<Probe> {
  const [sentMs, token] = [workload.nowMs, TOKENS.operator];
  const body = Buffer.from(workload.timeline.random.bytes(2 * PACKET_BYTES_MAX));
  const health = workload.http(server, { path: '/operator/autopilot/health', token });
  const { status } = await workload.http(server, { method: 'PUT', path: '/kv/probe', token, body });
  const writtenMs = status === 200 ? workload.nowMs : Infinity;
  return { server: server.name, sentMs, writtenMs, isHealthy: (await health).status === 200 };
}
