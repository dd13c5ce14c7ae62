import { DividedAgent, type ComponentName } from '../../divided-agent';
import { reaches } from '../applications/episodes';
import { probed } from '../applications/population';
import { LocalApplication } from '../applications/registrations';
import { lockOnNode } from '../locks';
import { BOUNDS } from '../model';
import type { World } from '../world';
import { disturbServers, note, type Incident } from './incident';

type ComponentIncident = (world: World, server: DividedAgent) => Promise<void>;

const STATELESS: readonly ComponentName[] = ['gossip', 'health-runner', 'catalog-api', 'dns-gateway'];

/** The server has an application meanwhile, for which no disturbance of its agent is an excuse. */
const withResident =
  (incident: ComponentIncident): Incident =>
  async (world, cluster) => {
    const server = world.timeline.pick([await cluster.leader(), ...cluster.servers]);
    if (!(server instanceof DividedAgent)) throw new Error('this incident needs --layout apart');
    const node = { ...world.node(server.name), agent: undefined };
    const resident = new LocalApplication(world, { ...probed('web'), role: 'resident' }, server, node);
    await resident.start();
    await reaches(resident, 'passing');
    await incident(world, server);
    await world.pause(BOUNDS.resync);
    await resident.stop();
  };

/** A replacement within the grace period changes no instance, and ends no session of the node. */
const replacedComponent: ComponentIncident = async (world, server) => {
  const name = world.timeline.pick(STATELESS);
  const isEnded = await lockOnNode(world, server);
  world.timeline.log('fault', `it strikes ${name} of ${server.name}`);
  await disturbServers(world, BOUNDS.resync, async () => {
    server.component(name).process.kill();
    await world.pause(1_000, BOUNDS.componentGrace - 5_000);
    world.checker.forget(server.name);
    server.replace(name);
  });
  await world.pause(BOUNDS.resync);
  // A later incident may fail this node.
  isEnded.add({ values: [true], fromMs: world.nowMs });
};

/** Nobody runs the node's checks, so its instances must leave discovery, and the other servers must take over its share. */
const deadHealthRunner: ComponentIncident = async (world, server) => {
  const { state } = world.node(server.name);
  const { componentGrace, resync } = BOUNDS;
  await note(world, world.disturbances.all, { agent: server }, async () => {
    await disturbServers(world, componentGrace + resync, async () => {
      server.component('health-runner').process.kill();
      const fromMs = world.nowMs + componentGrace - 1_000;
      state.add({ values: ['failed'], fromMs, doneMs: fromMs, withinMs: 0 });
    });
    await world.pause(componentGrace + resync + 15_000);
    await disturbServers(world, resync, async () => {
      state.add({ values: ['alive'], fromMs: world.nowMs, doneMs: world.nowMs, withinMs: 0 });
      server.replace('health-runner');
    });
  });
};

export const OF_COMPONENTS = {
  'replaced-component': withResident(replacedComponent),
  'dead-health-runner': withResident(deadHealthRunner),
};
