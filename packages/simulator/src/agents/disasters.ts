import type { SimAgent } from './agent';
import { backUp, restoreOf } from './backups';
import type { Cluster } from './cluster';
import type { Outage, Rollback } from './history';
import { agentToken, provision, registerLocalService } from './provision';
import { count } from './workloads/census';
import { SUBJECTS, writeNext } from './workloads/subjects';
import { holdSession } from './workloads/tenures';
import type { Workload } from './workloads/workload';

const DAY_MS = 86_400_000;
/** After a rebuild, the client agents have found the new servers and their state within this time. */
const RETURN_MS = 60_000;
const GUEST = 'guest';

/** Something that happens to a whole, healthy cluster. A run has at most one, before its other faults. */
type Disaster = (cluster: Cluster, workload: Workload) => Promise<void>;

async function without(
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
    await without(servers, 'down', workload, async () => {
      for (const { process } of servers) process.kill();
      await timeline.sleep(100);
      for (const server of servers) server.start();
    });
  };

/** The servers get new disks and keep their names, addresses and TLS files, while the client agents keep running. */
const rebuild =
  (refill: (cluster: Cluster, workload: Workload, backup: Buffer) => Promise<void>): Disaster =>
  async (cluster, workload) => {
    const { servers, timeline } = cluster;
    const rollback: Rollback = { fromMs: workload.nowMs, toMs: Infinity, isRebuild: true, undone: [] };
    const backup = await backUp(workload, rollback.undone);
    if (!backup) throw new Error('a healthy cluster has saved no snapshot');
    workload.history.rollbacks.push(rollback);
    await without(servers, 'lost disk', workload, async () => {
      for (const { machine } of servers) machine.replaceDisk();
      await timeline.sleep(timeline.between(10, timeline.pick([2_000, 20_000])));
      for (const server of servers) server.start();
      await Promise.all([watchVoters(cluster, workload), refill(cluster, workload, backup)]);
    });
    rollback.toMs = workload.nowMs + RETURN_MS;
  };

/** A vote that is lost by mistake returns after ten seconds, which the usual census could miss. */
async function watchVoters({ servers, timeline }: Cluster, workload: Workload): Promise<void> {
  for (const endMs = workload.nowMs + 15_000; workload.nowMs < endMs; await timeline.sleep(100))
    await count(workload, timeline.pick(servers), 'voters');
}

/** Adds a fourth server, and waits until it votes. */
async function addVoter(cluster: Cluster): Promise<SimAgent> {
  const server = cluster.servers[0]!;
  await cluster.json(server, 'PUT /acl/token', agentToken(cluster.agents.length, GUEST));
  const guest = cluster.addServer(GUEST);
  await cluster.until('a fourth voter', async () => {
    const { text } = await cluster.ask(server, 'GET /operator/raft/configuration');
    return text.match(/"Voter": ?true/g)?.length === cluster.servers.length + 1;
  });
  return guest;
}

const DISASTERS = {
  /** Only the wall clocks go on. After a week, servers would refuse to start (`server_rejoin_age_max`). */
  hibernation: standstill(3, 6, ({ machine }, spanMs) => machine.suspend(spanMs)),
  /** The monotonic clocks go on, too, beyond 2^31 milliseconds. */
  months: standstill(25, 120, async ({ process }, spanMs) => {
    process.pause();
    await process.timeline.sleep(spanMs);
    process.resume();
  }),
  'restored-servers': rebuild(async (cluster, _workload, backup) => {
    await cluster.insist(restoreOf(backup), cluster.servers[0]);
    for (const server of cluster.servers) await registerLocalService(cluster, server);
  }),
  'new-servers': rebuild(async (cluster, workload) => {
    await provision(cluster);
    for (const subject of SUBJECTS) await cluster.until(`a new ${subject}`, () => writeNext(workload, subject));
  }),
  /** With four servers, the leader removes one that is dead. */
  async 'dead-server'(cluster, workload) {
    const guest = await addVoter(cluster);
    await holdSession(workload, guest, async () => {
      guest.machine.losePower();
      await cluster.timeline.sleep(40_000);
    });
  },
  async 'demoted-server'(cluster) {
    const guest = await addVoter(cluster);
    guest.process.kill();
    guest.settings = cluster.clientSettingsOf(guest);
    await cluster.timeline.sleep(100);
    guest.start();
    await cluster.timeline.sleep(20_000);
  },
} satisfies Record<string, Disaster>;

export type DisasterName = keyof typeof DISASTERS;
export const DISASTER_NAMES = Object.keys(DISASTERS) as readonly DisasterName[];

export async function injectDisaster(cluster: Cluster, workload: Workload, name: DisasterName): Promise<void> {
  const { timeline } = cluster;
  // The applications have their subscriptions and sessions by then.
  await timeline.sleep(10_000);
  timeline.log('fault', `${name} begins`);
  await DISASTERS[name](cluster, workload);
  timeline.log('fault', `${name} is over`);
}
