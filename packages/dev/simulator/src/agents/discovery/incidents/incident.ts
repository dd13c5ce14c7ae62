import type { SimAgent } from '../../agent';
import type { Cluster } from '../../cluster';
import type { Routine } from '../../variation/routine';
import type { Disturbance } from '../model';
import type { World } from '../world';

/** A fault, or an operator's work on the cluster. It tells the model what the manual says of its effects. */
export type Incident = (world: World, cluster: Cluster, routine: Routine) => Promise<void>;

/** Adds the time of `act`, and a further time, to a list of the model. */
export async function note(
  world: World,
  list: Disturbance[],
  { agent, afterMs = 0 }: { readonly agent?: SimAgent | undefined; readonly afterMs?: number },
  act: () => Promise<unknown>,
): Promise<void> {
  const noted: Disturbance = { fromMs: world.nowMs, toMs: Infinity, agent: agent?.name };
  list.push(noted);
  await act();
  noted.toMs = world.nowMs + afterMs;
}

export const disturbServers = (world: World, afterMs: number, act: () => Promise<unknown>): Promise<void> =>
  world.freeze(() => note(world, world.disturbances.all, { afterMs }, act));

/** No write to the servers is under way when it begins, and later ones avoid the agent. */
export async function disturbAgent(
  world: World,
  agent: SimAgent,
  afterMs: number,
  act: () => Promise<unknown>,
): Promise<void> {
  await world.freeze(() => Promise.resolve());
  await note(world, world.disturbances.all, { agent, afterMs }, act);
}

/** Cuts an agent off from all others meanwhile. */
export async function isolate(
  { agents, network }: Cluster,
  { machine }: SimAgent,
  meanwhile: () => Promise<unknown>,
): Promise<void> {
  const repairs = agents.flatMap((other) => [network.cut(machine, other.machine), network.cut(other.machine, machine)]);
  await meanwhile();
  for (const repair of repairs) repair();
}

/** Restarts an agent as `systemctl restart` does. */
export async function restart(agent: SimAgent): Promise<void> {
  await agent.stop('SIGQUIT');
  agent.start();
}
