import type { SimAgent } from './agent';
import { backUp, restoreOf } from './backups';
import type { Cluster } from './cluster';
import { deposeLeader } from './deposed-leader';
import type { Outage, Rollback } from './history';
import { agentToken, createTenants, registerLocalService } from './provision';
import { LOCAL_SERVICE } from './settings';
import { stallLeader } from './stalled-leader';
import { meetOtherCluster } from './two-clusters';
import { count } from './workloads/census';
import { SUBJECTS, writeNext } from './workloads/subjects';
import { holdSession } from './workloads/tenures';
import type { Workload } from './workloads/workload';

const DAY_MS = 86_400_000;
/** An agent that reaches rebuilt servers has reopened its feed within this time. */
const RETURN_MS = 3_000;
/** An agent compares its services with the catalog within this time. */
const ANTI_ENTROPY_MS = 130_000;
const MINORITY_MS = 55_000;
/** The cluster is healthy again this long after a disaster. */
const RECOVERY_MS = 45_000;
const GUEST = 'guest';

/** Something that happens to a whole, healthy cluster. A run has them before its other faults. */
type Disaster = (cluster: Cluster, workload: Workload) => Promise<void>;

export async function without(
  agents: readonly SimAgent[],
  kind: Outage['kind'],
  workload: Workload,
  meanwhile: () => Promise<unknown>,
): Promise<void> {
  const outages = agents.map(({ name }): Outage => ({ agent: name, kind, fromMs: workload.nowMs, toMs: Infinity }));
  workload.history.outages.push(...outages);
  await meanwhile();
  for (const outage of outages) outage.toMs = workload.nowMs;
}

const restartAll = (agents: readonly SimAgent[], workload: Workload): Promise<void> =>
  without(agents, 'down', workload, async () => {
    for (const { process } of agents) process.kill();
    // The other agents suspect them meanwhile.
    await workload.timeline.sleep(4_000);
    for (const agent of agents) agent.start();
  });

/** All machines stand still for so long that certificates expire. Then the servers restart, so every connection is new. */
const standstill =
  (daysMin: number, daysMax: number, halt: (agent: SimAgent, spanMs: number) => Promise<void>): Disaster =>
  async ({ agents, servers, applications, timeline }, workload) => {
    const spanMs = timeline.between(daysMin, daysMax) * DAY_MS;
    await without(agents, 'down', workload, () =>
      Promise.all([
        workload.rest(spanMs),
        applications.machine.suspend(spanMs),
        ...agents.map((one) => halt(one, spanMs)),
      ]),
    );
    await timeline.sleep(timeline.between(1_000, 10_000));
    await restartAll(servers, workload);
  };

/** The servers get new disks and keep their names, addresses and TLS files, while the client agents keep running. */
const rebuild =
  (refill: (cluster: Cluster, workload: Workload, backup: Buffer) => Promise<void>): Disaster =>
  async (cluster, workload) => {
    const { servers, timeline } = cluster;
    // Each restart raises their incarnations in gossip, which the client agents remember.
    for (let restarts = timeline.random.integer(3); restarts > 0; restarts--) {
      await restartAll(servers, workload);
      await timeline.sleep(5_000);
    }
    await reconnection(cluster);
    const rollback: Rollback = { fromMs: workload.nowMs, toMs: Infinity, isRebuild: true, undone: [] };
    const backup = await backUp(workload, rollback.undone);
    if (!backup) throw new Error('a healthy cluster has saved no snapshot');
    workload.history.rollbacks.push(rollback);
    await without(servers, 'lost disk', workload, async () => {
      // It misses the loss, and the operator joins it to the new leader.
      const absent = timeline.pick(cluster.clientAgents);
      absent.process.pause();
      for (const { machine } of servers) machine.replaceDisk();
      await timeline.sleep(timeline.between(10, timeline.pick([2_000, 20_000])));
      for (const server of servers) server.start();
      const leader = await cluster.leader();
      const voters = watchVoters(cluster, workload);
      await timeline.sleep(1_000);
      absent.process.resume();
      await cluster.ask(leader, `PUT /agent/join/${absent.address}`);
      await refill(cluster, workload, backup);
      rollback.toMs = workload.nowMs + RETURN_MS;
      await Promise.all([voters, timeline.sleep(RETURN_MS)]);
    });
  };

async function reconnection(cluster: Cluster): Promise<void> {
  for (const agent of cluster.agents)
    await cluster.until(`${agent.name} reaches the servers`, async () => {
      return (await cluster.ask(agent, 'GET /operator/raft/configuration')).status === 200;
    });
  await cluster.timeline.sleep(RETURN_MS);
}

async function hasAllInstances(cluster: Cluster): Promise<boolean> {
  const { text } = await cluster.ask(
    cluster.servers[0]!,
    `GET /catalog/service/${LOCAL_SERVICE}?ns=${cluster.namespace}`,
  );
  return cluster.agents.every(({ name }) => text.includes(`"${name}"`));
}

/** A vote that is lost by mistake returns after ten seconds, which the usual census could miss. */
async function watchVoters({ servers, timeline }: Cluster, workload: Workload): Promise<void> {
  for (const endMs = workload.nowMs + 15_000; workload.nowMs < endMs; await timeline.sleep(100))
    await count(workload, timeline.pick(servers), 'voters');
}

/** Adds a fourth server, and waits until it votes. */
async function addVoter(cluster: Cluster): Promise<SimAgent> {
  const server = cluster.servers[0]!;
  if (cluster.hasAcls) await cluster.json(server, 'PUT /acl/token', agentToken(cluster.agents.length, GUEST));
  const guest = cluster.addServer(GUEST);
  await cluster.until('a fourth voter', async () => {
    const { text } = await cluster.ask(server, 'GET /operator/raft/configuration');
    return text.match(/"Voter": ?true/g)?.length === cluster.servers.length + 1;
  });
  return guest;
}

/** Lists a server once for each connection that the agent has to it. */
const connectedServers = ({ process }: SimAgent, servers: readonly SimAgent[]): SimAgent[] =>
  [...process.sockets].flatMap(({ remoteAddress }) =>
    servers.filter(({ machine }) => machine.address === remoteAddress),
  );

const DISASTERS = {
  /** Only the wall clocks go on. After a week, servers would refuse to start (`server_rejoin_age_max`). */
  hibernation: standstill(3, 6, ({ machine }, spanMs) => machine.suspend(spanMs)),
  /** The monotonic clocks go on, too, beyond 2^31 milliseconds. */
  months: standstill(25, 120, async ({ process }, spanMs) => {
    process.pause();
    await process.timeline.sleep(spanMs);
    process.resume();
  }),
  /** All servers lose their disks, and a backup is restored. */
  'restored-servers': rebuild(async (cluster, _workload, backup) => {
    await cluster.insist(restoreOf(backup), cluster.servers[0]);
    for (const server of cluster.servers) await registerLocalService(cluster, server);
    await reconnection(cluster);
  }),
  /** All servers lose their disks, and the cluster is set up again without a backup, so it has a new CA. */
  'new-servers': rebuild(async (cluster, workload) => {
    await createTenants(cluster);
    for (const agent of cluster.agents) await registerLocalService(cluster, agent);
    await reconnection(cluster);
    await cluster.until('all instances', () => hasAllInstances(cluster), ANTI_ENTROPY_MS);
    for (const subject of SUBJECTS)
      await cluster.until(`a new ${subject}`, async () => !!(await writeNext(workload, subject)));
  }),
  /** One client agent loses all servers, and the server of the other loses its peers, while the majority goes on. */
  async minority({ agents, servers, clientAgents, network, timeline }, { history }) {
    const lonely = timeline.pick(clientAgents);
    const used = clientAgents.filter((one) => one !== lonely).flatMap((one) => connectedServers(one, servers));
    const cutOff = [timeline.pick(used.length > 0 ? used : servers), lonely];
    const repairs = cutOff.flatMap(({ machine }) =>
      servers.flatMap((other) => [network.cut(machine, other.machine), network.cut(other.machine, machine)]),
    );
    const spared = agents.filter((one) => !cutOff.includes(one)).map(({ name }) => name);
    history.majorities.push({ agents: spared, fromMs: timeline.nowMs, toMs: timeline.nowMs + MINORITY_MS });
    await timeline.sleep(MINORITY_MS);
    for (const repair of repairs) repair();
  },
  /** With four servers, the leader removes one that is dead. */
  async 'dead-server'(cluster, workload) {
    const guest = await addVoter(cluster);
    await holdSession(workload, guest, async () => {
      guest.machine.losePower();
      await cluster.timeline.sleep(40_000);
    });
  },
  /** A fourth server returns as a client agent. */
  async 'demoted-server'(cluster) {
    const guest = await addVoter(cluster);
    guest.process.kill();
    guest.settings = cluster.clientSettingsOf(guest);
    await cluster.timeline.sleep(100);
    guest.start();
    await cluster.timeline.sleep(20_000);
  },
  /** The server of a busy client agent wakes up and still believes that it leads, while the others have a newer value. */
  'deposed-leader': deposeLeader,
  /** The leader's heartbeats arrive, and its entries do not. */
  'stalled-leader': stallLeader,
  /** Servers with a log of their own join the cluster, and agents of both clusters restart. */
  'two-clusters': (cluster, workload) => meetOtherCluster(cluster, (agent) => restartAll([agent], workload)),
} satisfies Record<string, Disaster>;

export type DisasterName = keyof typeof DISASTERS;
/** A run can have one disaster of each stage, in this order. */
export const DISASTER_STAGES: readonly (readonly DisasterName[])[] = [
  ['stalled-leader'],
  ['deposed-leader', 'minority', 'two-clusters'],
  ['restored-servers', 'new-servers', 'hibernation'],
  ['dead-server', 'demoted-server', 'months'],
];
export const DISASTER_NAMES = DISASTER_STAGES.flat();

export async function injectDisasters(cluster: Cluster, workload: Workload, chosen: readonly string[]): Promise<void> {
  const { timeline } = cluster;
  const stages = DISASTER_STAGES.map((stage) => stage.filter((name) => chosen.includes(name)));
  for (const [at, names] of stages.filter((stage) => stage.length > 0).entries()) {
    const name = timeline.pick(names);
    if (at > 0) await workload.rest(RECOVERY_MS).then(() => reconnection(cluster));
    // The applications have their subscriptions and sessions by then.
    await timeline.sleep(10_000);
    timeline.log('fault', `${name} begins`);
    await DISASTERS[name](cluster, workload);
    timeline.log('fault', `${name} is over`);
  }
}
