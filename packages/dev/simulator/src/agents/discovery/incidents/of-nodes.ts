import type { SimAgent } from '../../agent';
import type { Cluster } from '../../cluster';
import { agentTokenOf, TOKENS } from '../../settings';
import type { Routine } from '../../variation/routine';
import { linger } from '../applications/episodes';
import { probed } from '../applications/population';
import { LocalApplication } from '../applications/registrations';
import { lockOnNode } from '../locks';
import { BOUNDS } from '../model';
import type { World } from '../world';
import { disturbAgent, isolate, note, restart, type Incident } from './incident';

type NodeIncident = (world: World, agent: SimAgent, cluster: Cluster, routine: Routine) => Promise<void>;

const token = TOKENS.operator;
/** A failed node stays away for at most this long while the operator holds elections. */
const ELECTIONS_MS = 60_000;

/** The node fails and loses its locks during `absence`, which must wait for its argument. Afterwards it returns. */
async function fail(
  world: World,
  agent: SimAgent,
  routine: Routine,
  afterMs: number,
  absence: (over: Promise<void>) => Promise<void>,
): Promise<void> {
  const { state } = world.node(agent.name);
  const isEnded = await lockOnNode(world, agent);
  await disturbAgent(world, agent, afterMs, async () => {
    const times = { fromMs: world.nowMs, doneMs: world.nowMs, withinMs: BOUNDS.failureDetection };
    state.add({ values: ['failed'], ...times });
    isEnded.add({ values: [true], ...times });
    const elections = world.pause(BOUNDS.failureDetection + 4_000).then(() => routine.holdElections());
    // The elections wait for all writes, and one of those can be waiting for this agent.
    await absence(Promise.race([elections, world.pause(BOUNDS.failureDetection + ELECTIONS_MS)]));
    state.add({ values: ['alive'], fromMs: world.nowMs, doneMs: world.nowMs, withinMs: afterMs });
    await elections;
  });
}

const deadMachine: NodeIncident = (world, agent, _cluster, routine) =>
  fail(world, agent, routine, BOUNDS.resync, async (over) => {
    agent.machine.losePower();
    await over;
    world.checker.forget(agent.name);
    world.events.emit('crash', agent.name);
    agent.start();
  });

const isolatedAgent: NodeIncident = (world, agent, cluster, routine) =>
  fail(world, agent, routine, BOUNDS.recovery, (over) =>
    isolate(cluster, agent, async () => {
      // Its connections stay open until it notices the partition.
      await world.pause(20_000);
      await note(world, world.disturbances.outages, { agent }, () => over);
    }),
  );

const agentRestart: NodeIncident = (world, agent) => disturbAgent(world, agent, BOUNDS.resync, () => restart(agent));

/** A clean-up job finds the drained node critical, and deregisters it. */
const drainedNode: NodeIncident = async (world, agent, cluster, routine) => {
  const { name } = agent;
  const { isDrained } = world.node(name);
  const body = world.timeline.pick([{ Drain: true }, { Maintenance: true }]);
  await world.write(isDrained, true, { line: `PUT /catalog/node/${name}`, body, token });
  await world.pause(5_000);
  await deregisteredNode(world, agent, cluster, routine);
  await world.pause(5_000);
  await world.write(isDrained, false, { line: `DELETE /catalog/node/${name}`, token });
};

/** A check of the node, or its agent's maintenance mode, counts for all its instances, also across a restart. */
const sickNode: NodeIncident = async (world, agent, cluster, routine) => {
  const { isDrained } = world.node(agent.name);
  const change = (value: boolean, path: string, body?: object): Promise<unknown> =>
    world.change(isDrained, value, () => world.insist({ line: `PUT /agent/${path}`, body, token, agent }), BOUNDS.sync);
  const isCheck = world.timeline.random.next() < 0.5;
  await (isCheck
    ? change(true, 'check/register', { Name: 'disk', TTL: '1h' })
    : change(true, 'maintenance?enable=true'));
  await world.pause(4_000);
  await agentRestart(world, agent, cluster, routine);
  await world.pause(BOUNDS.resync);
  await change(false, isCheck ? 'check/deregister/disk' : 'maintenance?enable=false');
};

/** A job deregisters the node of a running agent. That ends its sessions, and the node returns with its overrides. */
const deregisteredNode: NodeIncident = async (world, agent) => {
  const node = world.node(agent.name);
  const isEnded = await lockOnNode(world, agent);
  await world.freeze(async () => {
    await disturbAgent(world, agent, BOUNDS.resync, async () => {
      const fromMs = world.nowMs;
      node.state.add({ values: ['absent'], fromMs });
      for (const { isRemoved } of world.instances.filter((one) => one.node === node))
        isRemoved.add({ values: [false], fromMs });
      const write = { line: 'PUT /catalog/deregister', body: { Node: node.name }, token };
      await world.change(isEnded, true, () => world.insist(write));
      node.state.add({ values: ['alive'], fromMs, doneMs: world.nowMs, withinMs: BOUNDS.resync });
    });
    await world.pause(BOUNDS.resync);
  });
  await world.insist({ line: 'PUT /session/create', body: { TTL: '10s' }, agent });
};

/** An agent without a token of its own cannot follow overrides, but registers and deregisters with the service's. */
const tokenlessAgent: NodeIncident = (world, agent, { agents }) =>
  world.freeze(() =>
    disturbAgent(world, agent, BOUNDS.resync, async () => {
      const setToken = async (Token: string): Promise<unknown> =>
        world.cluster.hasAcls && world.insist({ line: 'PUT /agent/token/agent', body: { Token }, token, agent });
      // The agent's disturbance does not excuse this instance.
      const node = { ...world.node(agent.name), agent: undefined };
      const application = new LocalApplication(world, { ...probed('web'), role: 'tokenless' }, agent, node);
      for (const { isRemoved, isRetired } of world.instances.filter((one) => one.node.name === agent.name))
        for (const fact of [isRemoved, isRetired]) fact.add({ values: [false], fromMs: world.nowMs });
      await setToken('');
      await linger(application);
      await application.start();
      await linger(application);
      await application.stop();
      await linger(application);
      await setToken(agentTokenOf(agents.indexOf(agent)));
    }),
  );

const anywhere =
  (incident: NodeIncident): Incident =>
  (world, cluster, routine) => {
    const agent = world.timeline.pick(cluster.clientAgents);
    world.timeline.log('fault', `it strikes ${agent.name}`);
    return incident(world, agent, cluster, routine);
  };

export const OF_NODES = {
  'dead-machine': anywhere(deadMachine),
  'isolated-agent': anywhere(isolatedAgent),
  'agent-restart': anywhere(agentRestart),
  'drained-node': anywhere(drainedNode),
  'sick-node': anywhere(sickNode),
  'deregistered-node': anywhere(deregisteredNode),
  'tokenless-agent': anywhere(tokenlessAgent),
};
