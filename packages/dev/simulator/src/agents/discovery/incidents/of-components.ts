import { COMPONENTS, DividedAgent, type ComponentName } from '../../divided-agent';
import { reaches } from '../applications/episodes';
import { probed } from '../applications/population';
import { LocalApplication } from '../applications/registrations';
import { lockOnNode } from '../locks';
import { BOUNDS } from '../model';
import type { World } from '../world';
import { disturbServers, note, type Incident } from './incident';
import { OF_NODES } from './of-nodes';

/** @param failNode lets a client agent fail and return */
type ComponentIncident = (
  world: World,
  server: DividedAgent,
  name: ComponentName,
  failNode: () => Promise<void>,
) => Promise<void>;

/** The node fails if one of these is missing. */
const VITAL: readonly ComponentName[] = ['gossip', 'raft-core', 'health-runner'];

/** A new owner crashes this often, because the other programs attach in another order each time. */
const OWNER_CRASHES = 3;

/** A new front end does not know what its predecessor has answered. While the front ends run, no answer may go back. */
function forgetAnswers(world: World, server: DividedAgent, name: ComponentName): void {
  if (name === 'catalog-api' || name === 'dns-gateway') world.checker.forget(server.name);
}

/** The server has an application meanwhile, for which no disturbance of its agent is an excuse. */
const withResident =
  (incident: ComponentIncident, name: ComponentName): Incident =>
  async (world, cluster, routine) => {
    const server = world.timeline.pick(
      [await cluster.leader(), ...cluster.servers].filter((one) => cluster.rollout.isCurrent(one)),
    );
    if (!(server instanceof DividedAgent)) throw new Error('this incident needs --with apart');
    const node = { ...world.node(server.name), agent: undefined };
    const resident = new LocalApplication(world, { ...probed('web'), role: 'resident' }, server, node);
    await resident.start();
    await reaches(resident, 'passing');
    world.timeline.log('fault', `it strikes ${server.name}`);
    await incident(world, server, name, () => OF_NODES['dead-machine'](world, cluster, routine));
    await world.pause(BOUNDS.resync);
    await resident.stop();
  };

/** A replacement within the grace period changes no instance, and ends no session of the node. */
const replaced: ComponentIncident = async (world, server, name) => {
  const isEnded = await lockOnNode(world, server);
  await disturbServers(world, BOUNDS.resync, async () => {
    server.component(name).process.kill();
    await world.pause(1_000, BOUNDS.componentGrace - 5_000);
    forgetAnswers(world, server, name);
    server.move(name);
    for (let crash = 0; name === server.owner && crash < OWNER_CRASHES; crash++) {
      await world.pause(3_000, 5_000);
      server.component(name).process.kill();
      await world.pause(1_000, 2_000);
      forgetAnswers(world, server, name);
      server.replace(name);
    }
  });
  await world.pause(BOUNDS.componentGrace);
  // A later incident may fail this node.
  isEnded.add({ values: [true], fromMs: world.nowMs });
};

/** The component stays away with its standbys, while the cluster changes. The other servers must take over its work. */
const absent: ComponentIncident = async (world, server, name, failNode) => {
  const { state } = world.node(server.name);
  const { componentGrace, resync, failureDetection } = BOUNDS;
  const detectionMs = componentGrace + (name === 'gossip' ? failureDetection : resync);
  await note(world, world.disturbances.all, { agent: server }, async () => {
    await disturbServers(world, detectionMs, async () => {
      for (const { process } of server.instancesOf(name)) process.kill();
      const fromMs = world.nowMs + componentGrace - 1_000;
      if (VITAL.includes(name)) state.add({ values: ['failed'], fromMs, doneMs: fromMs, withinMs: 0 });
    });
    await world.pause(detectionMs);
    await failNode();
    await disturbServers(world, resync, async () => {
      state.add({ values: ['alive'], fromMs: world.nowMs, doneMs: world.nowMs, withinMs: 0 });
      forgetAnswers(world, server, name);
      server.replace(name);
    });
  });
};

export const OF_COMPONENTS = Object.fromEntries(
  Object.entries({ replaced, absent }).flatMap(([kind, incident]) =>
    COMPONENTS.map((name) => [`${kind}-${name}`, withResident(incident, name)]),
  ),
) as Record<`${'replaced' | 'absent'}-${ComponentName}`, Incident>;
