import { restoreOf } from '../../backups';
import type { Cluster } from '../../cluster';
import { DividedAgent } from '../../divided-agent';
import { TOKENS } from '../../settings';
import { drainBriefly, linger, reaches } from '../applications/episodes';
import { probed } from '../applications/population';
import { ExternalApplication, LeasedApplication, LocalApplication } from '../applications/registrations';
import { holdLock } from '../locks';
import { BOUNDS } from '../model';
import { RESERVE_STORED_MS } from '../readers';
import type { World } from '../world';
import { disturbServers, isolate, note, restart, type Incident } from './incident';

/** Starts a session, a lock delay, a lease and a drain, which only the next leader can end. */
async function leaveDeadlines(world: World): Promise<void> {
  const leased = new LeasedApplication(world, { ...probed('job'), role: 'abandoned' });
  const drained = new ExternalApplication(world, { ...probed('web'), role: 'drained' });
  for (const end of ['dies', 'destroys'] as const) world.spawn(() => holdLock(world, end, 0));
  await Promise.all([leased.start().then(() => leased.abandon()), drained.start()]);
  world.spawn(async () => {
    for (const episode of [drainBriefly, linger]) await episode(drained);
    await drained.stop();
  });
  await world.pause(1_500);
}

/** The checks of the servers move amid a streak of failures that is shorter than its threshold. */
const rollingRestart: Incident = async (world, { servers }) => {
  const rules = { failuresBeforeWarning: 30, failuresBeforeCritical: 30 };
  const patient = new ExternalApplication(world, { ...probed('web', rules), role: 'patient' });
  await patient.start();
  await reaches(patient, 'passing');
  patient.become('fails');
  await disturbServers(world, BOUNDS.resync, async () => {
    for (const server of servers) await world.pause(2_000, 4_000).then(() => restart(server));
  });
  world.spawn(() => world.pause(BOUNDS.resync).then(() => patient.stop()));
};

/** The other servers must take over all duties and checks while it is away. */
const deadLeader: Incident = async (world, cluster) => {
  await leaveDeadlines(world);
  const leader = await cluster.leader();
  const detectionMs = BOUNDS.failureDetection + (leader instanceof DividedAgent ? BOUNDS.componentGrace : 0);
  await note(world, world.disturbances.all, { agent: leader }, async () => {
    await disturbServers(world, detectionMs, () => Promise.resolve(leader.process.kill()));
    await world.pause(detectionMs + 25_000);
    await disturbServers(world, BOUNDS.resync, () => Promise.resolve(leader.start()));
  });
};

const isolatedLeader: Incident = async (world, cluster) => {
  await leaveDeadlines(world);
  const leader = await cluster.leader();
  await disturbServers(world, BOUNDS.recovery, async () => {
    mayFailAll(world, cluster);
    await isolate(cluster, leader, () => world.pause(3_000, 20_000));
  });
};

/** A server that was cut off takes all others for failed, and can spread that rumor. */
export function mayFailAll(world: World, { clientAgents }: Cluster): void {
  for (const { name } of clientAgents) {
    const { state } = world.node(name);
    state.add({ values: ['failed'], fromMs: world.nowMs });
    state.add({ values: ['alive'], fromMs: world.nowMs, doneMs: world.nowMs, withinMs: 0 });
  }
}

/** All servers stop, and a client agent restarts without them. One server returns before the others. */
const outage: Incident = (world, cluster) =>
  disturbServers(world, BOUNDS.recovery, async () => {
    const { servers, clientAgents } = cluster;
    const agent = world.timeline.pick(clientAgents);
    const first = world.timeline.pick(servers);
    await note(world, world.disturbances.outages, {}, async () => {
      for (const { process } of servers) process.kill();
      await world.pause(8_000, 15_000);
      await note(world, world.disturbances.absences, { agent, afterMs: 1_000 }, () => restart(agent));
      await world.pause(3_000, 8_000);
      first.start();
      await world.pause(15_000, 22_000);
    });
    for (const server of servers) if (server !== first) server.start();
  });

/** Saves a snapshot, and lets the applications move on from it. Some change only then, so nothing later repairs them. */
async function backUp(world: World, cluster: Cluster): Promise<Buffer> {
  const at = (role: string): LocalApplication =>
    new LocalApplication(world, { ...probed('web'), role }, world.timeline.pick(cluster.clientAgents));
  const [leaver, newcomer] = [at('leaver'), at('newcomer')];
  await leaver.start();
  await world.pause(2_500);
  const { text } = await cluster.insist({ path: '/snapshot', token: TOKENS.operator, encoding: 'latin1' });
  await Promise.all([leaver.stop(), newcomer.start(), world.pause(3_000, 10_000)]);
  return Buffer.from(text, 'latin1');
}

const restore: Incident = (world, cluster) =>
  disturbServers(world, BOUNDS.resync, async () => {
    const request = restoreOf(await backUp(world, cluster));
    if (!cluster.rollout.hasPrevious) return cluster.insist(request);
    // While the cluster level is held for a rollback, only a leader of the previous release restores into a running cluster.
    const { status, text } = await cluster.clients.http(world.anyAgent(), request);
    return status === 200 || text.includes('remove max_cluster_level') ? undefined : cluster.insist(request);
  });

/** All servers are lost. Empty ones start one by one, elect a leader, and get the backup. */
const rebuild: Incident = (world, cluster) =>
  disturbServers(world, BOUNDS.recovery, async () => {
    const { servers } = cluster;
    const backup = await backUp(world, cluster);
    // Without ACLs, the new cluster accepts every request, and its answers replace the stored ones. Without stored answers,
    // nothing stands in for a prepared query that it lacks.
    const blanks = (cluster.hasAcls && cluster.servesStoredAnswers ? servers : cluster.agents).map(({ name }) => ({
      agent: name,
      fromMs: Infinity,
      toMs: Infinity,
    }));
    world.disturbances.blanks.push(...blanks);
    await note(world, world.disturbances.outages, {}, async () => {
      for (const { process } of servers) process.kill();
      await world.pause(1_000, 5_000);
      for (const server of servers) {
        server.machine.replaceDisk();
        server.start();
        for (const blank of blanks) if (server === servers.at(-1)) blank.fromMs = world.nowMs;
        await world.pause(server === servers[0] ? 20_000 : 1_000);
      }
      await cluster.leader();
      await world.pause(5_000, 15_000);
    });
    await cluster.insist(restoreOf(backup), servers[0]);
    for (const blank of blanks) blank.toMs = world.nowMs + BOUNDS.resync;
  });

/** The client agents have stored the named service before such an incident begins. */
const afterStoring =
  (incident: Incident): Incident =>
  async (world, ...rest) => {
    await world.pause(Math.max(0, RESERVE_STORED_MS - world.nowMs));
    return incident(world, ...rest);
  };

export const OF_SERVERS = {
  'rolling-restart': rollingRestart,
  'dead-leader': deadLeader,
  'isolated-leader': isolatedLeader,
  outage: afterStoring(outage),
  restore,
  rebuild: afterStoring(rebuild),
};
