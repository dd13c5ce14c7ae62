import { restoreOf } from '../backups';
import type { Cluster } from '../cluster';
import { disturbServers, isolate, restart } from '../discovery/incidents/incident';
import { mayFailAll } from '../discovery/incidents/of-servers';
import { BOUNDS, WAN_BOUNDS } from '../discovery/model';
import { accessorOf } from '../provision';
import { TOKENS } from '../settings';
import type { Copy } from './copies';
import { REPLICATION_TOKEN, startInPlace } from './federation';
import type { Path, Worlds } from './worlds';

type Incident = (worlds: Worlds, copies: readonly Copy[]) => Promise<unknown>;
type Strike = (worlds: Worlds, cluster: Cluster, copies: readonly Copy[]) => Promise<unknown>;

const ROLES = ['primary', 'secondary', 'peer'] as const;
/** Several tokens lose their permissions in this time, and are used for longer than their TTL afterwards. */
const BROKEN_MS = 3 * WAN_BOUNDS.revocation;

/** Suspends the bounds within a cluster, and on its paths to the others. */
export const disturbCluster = (worlds: Worlds, cluster: Cluster, act: () => Promise<unknown>): Promise<unknown> =>
  worlds.disturb(worlds.pathsOf(cluster), () => disturbServers(worlds.of(cluster), BOUNDS.recovery, act));

const ofServers =
  (strike: Strike): Strike =>
  (worlds, cluster, copies) =>
    disturbCluster(worlds, cluster, () => strike(worlds, cluster, copies));

const partitioned: Strike = (worlds, cluster) =>
  worlds.disturb(worlds.pathsOf(cluster), async () => {
    const { federation, primary: world } = worlds;
    const links = federation.clusters.filter((one) => one !== cluster).map((one) => federation.link(cluster, one));
    for (const link of links) link.isCut = true;
    await world.pause(3_000, world.timeline.pick([20_000, 200_000]));
    for (const link of links) link.isCut = false;
  });

const restarted = ofServers(async ({ primary: world }, { servers }) => {
  for (const server of servers) await world.pause(2_000, 4_000).then(() => restart(server));
});

/** Each server in turn is dead for a while. */
const degraded = ofServers(async ({ primary: world }, cluster) => {
  for (const server of cluster.servers) {
    server.process.kill();
    await world.pause(15_000, 35_000);
    server.start();
    await cluster.insist({ path: '/operator/autopilot/health', token: cluster.operatorToken }, server);
  }
});

const startAll = ({ servers }: Cluster): void => servers.forEach(startInPlace);

const crashed = ofServers(async ({ primary: world }, cluster) => {
  for (const { machine } of cluster.servers) machine.losePower();
  await world.pause(5_000, 60_000);
  startAll(cluster);
});

/** One server loses its own cluster, while the others still reach it. They must move to the majority. */
const split: Strike = async (worlds, cluster) => {
  const world = worlds.of(cluster);
  const server = world.timeline.pick(cluster.servers);
  const unsettle = (): Promise<unknown> => disturbCluster(worlds, cluster, async () => mayFailAll(world, cluster));
  // Without its only server, the whole cluster is disturbed.
  if (cluster.servers.length === 1)
    return disturbCluster(worlds, cluster, async () => {
      mayFailAll(world, cluster);
      await isolate(cluster, server, () => world.pause(30_000));
      mayFailAll(world, cluster);
    });
  const absence = { fromMs: world.nowMs, toMs: Infinity, agent: server.name };
  for (const { all } of [world.disturbances, ...Object.values(worlds.disturbances)]) all.push(absence);
  await unsettle();
  await isolate(cluster, server, () => world.pause(WAN_BOUNDS.recovery + 45_000).then(unsettle));
  absence.toMs = world.nowMs;
};

/** Answers along these paths can go back to a backup. The secondary's copies follow a restore of the primary exactly. */
const pathsBack = (worlds: Worlds, cluster: Cluster): readonly Path[] =>
  cluster === worlds.federation.primary ? ['forwarding', 'peering'] : worlds.pathsOf(cluster);

/** Saves a snapshot, and changes the cluster's originals afterwards. Returns what restores it. */
async function backUp(worlds: Worlds, cluster: Cluster, copies: readonly Copy[]): Promise<() => Promise<unknown>> {
  const { text } = await cluster.insist({ path: '/snapshot', token: TOKENS.operator, encoding: 'latin1' });
  const undos = await Promise.all(copies.filter((one) => one.original.source === cluster).map((one) => one.change()));
  for (const copy of copies) if (copy.original.reader === cluster) await copy.changeAndRest();
  await worlds.primary.pause(5_000, 20_000);
  return () =>
    worlds.blank(pathsBack(worlds, cluster), () => {
      const restored = cluster.insist(restoreOf(Buffer.from(text, 'latin1')), cluster.servers[0]);
      return Promise.all([restored, ...undos.map((undo) => undo(restored))]);
    });
}

const restoredInPlace = ofServers(async (worlds, cluster, copies) => (await backUp(worlds, cluster, copies))());

/** While the cluster level is held for a rollback, a cluster accepts its own snapshot only into empty servers. */
const restored: Strike = (worlds, cluster, copies) =>
  (cluster.rollout.hasPrevious ? rebuilt : restoredInPlace)(worlds, cluster, copies);

/** The servers start empty, and get the backup only after a while. The others must keep their copies meanwhile. */
const rebuilt = ofServers(async (worlds, cluster, copies) => {
  const restore = await backUp(worlds, cluster, copies);
  await worlds.blank(pathsBack(worlds, cluster), async () => {
    await startEmpty(cluster);
    await worlds.primary.pause(20_000, 70_000);
    await restore();
  });
});

export async function startEmpty(cluster: Cluster): Promise<void> {
  for (const { machine } of cluster.servers) machine.replaceDisk();
  await cluster.timeline.sleep(cluster.timeline.between(500, 15_000));
  startAll(cluster);
  await cluster.leader();
}

/** Gives the secondary's servers this replication token. */
async function setReplicationToken({ federation: { secondary } }: Worlds, Token: string): Promise<void> {
  for (const server of secondary.servers) await secondary.json(server, 'PUT /agent/token/replication', { Token });
}

/** Replication is broken by `act`, and repaired by the configured token. */
const withoutReplication =
  (act: (worlds: Worlds) => Promise<unknown>, repair?: (worlds: Worlds) => Promise<unknown>): Incident =>
  async (worlds) => {
    const { primary, options } = worlds.federation;
    if (!primary.hasAcls) return;
    await worlds.disturb(['replication'], async () => {
      await act(worlds);
      await worlds.primary.pause(BROKEN_MS);
      await repair?.(worlds);
      await setReplicationToken(worlds, options.replicationToken ?? REPLICATION_TOKEN);
    });
  };

const AccessorID = accessorOf(REPLICATION_TOKEN);

const deletedToken = withoutReplication(
  async (worlds) => {
    await setReplicationToken(worlds, REPLICATION_TOKEN);
    await worlds.primary.insist({ line: `DELETE /acl/token/${AccessorID}`, token: TOKENS.operator });
  },
  ({ primary }) => {
    const body = { AccessorID, SecretID: REPLICATION_TOKEN, Policies: [{ Name: 'replication' }] };
    return primary.insist({ line: 'PUT /acl/token', body, token: TOKENS.operator });
  },
);

const STRIKES = { partitioned, restarted, degraded, crashed, split, restored, rebuilt };

/** The primary and the secondary keep their quorums and their link during such an incident. */
export const isTolerated = (name: string): boolean => /^(restarted|degraded)|-peer$/.test(name);

export const OF_REPLICATION: Readonly<Record<string, Incident>> = {
  'deleted-token': deletedToken,
  'missing-token': withoutReplication((worlds) => setReplicationToken(worlds, '')),
};

/** A tolerated incident strikes all clusters at once. Another strikes the primary or the secondary, as the seed chooses. */
const OF_ANY_CLUSTER = Object.fromEntries(
  Object.entries({ partitioned, restarted, degraded, crashed, split }).map(([name, strike]): [string, Incident] => [
    name,
    (worlds, copies) => {
      const { clusters, primary, secondary, timeline } = worlds.federation;
      const struck = isTolerated(name) ? clusters : [timeline.pick([primary, secondary])];
      timeline.log('fault', `it strikes ${struck.map(({ datacenter }) => datacenter).join()}`);
      return Promise.all(struck.map((cluster) => strike(worlds, cluster, copies)));
    },
  ]),
);

/** A round has these kinds. A backup means something else to each role, and a rebuild includes a restore. */
export const OF_DATACENTERS: readonly string[] = [
  ...Object.keys(OF_ANY_CLUSTER),
  ...['restored-primary', 'restored-secondary', ...ROLES.map((role) => `rebuilt-${role}`)],
];

export const INCIDENTS: Readonly<Record<string, Incident>> = {
  ...OF_REPLICATION,
  ...OF_ANY_CLUSTER,
  ...Object.fromEntries(
    Object.entries(STRIKES).flatMap(([name, strike]) =>
      ROLES.map((role): [string, Incident] => [
        `${name}-${role}`,
        (worlds, copies) => strike(worlds, worlds.federation[role], copies),
      ]),
    ),
  ),
};
