import type { SimAgent } from './agent';
import type { Cluster } from './cluster';
import { TOKENS } from './settings';

const OWNER = '/kv/owner';

interface AutopilotState {
  readonly Servers: Readonly<Record<string, { readonly Name: string }>>;
  readonly ForeignServers?: readonly { readonly Name: string }[];
}

/** Founds another cluster with the same datacenter, keys and certificates. Each election raises its term by one. */
export async function foundOtherCluster(
  cluster: Cluster,
  size: number,
  elections: number,
): Promise<readonly SimAgent[]> {
  const others = cluster.addCluster(size);
  const write = () => cluster.insist({ method: 'PUT', path: OWNER, token: TOKENS.operator, body: 'other' }, others[0]);
  await write();
  for (let left = elections; left > 0; left--) {
    for (const { process } of others) process.kill();
    await cluster.timeline.sleep(100);
    for (const server of others) server.start();
    await write();
  }
  return others;
}

/** Waits until each of `servers` has only these as its peers, and names exactly the `foreign` ones. */
export async function untilApart(
  cluster: Cluster,
  servers: readonly SimAgent[],
  foreign: readonly SimAgent[],
): Promise<void> {
  const names = (list: readonly { readonly Name: string }[]): string => String(list.map(({ Name }) => Name).sort());
  const [own, others] = [servers, foreign].map((list) => names(list.map(({ name: Name }) => ({ Name }))));
  for (const server of servers)
    await cluster.until(`${server.name} tells the clusters apart`, async () => {
      const { status, text } = await cluster.ask(server, 'GET /operator/autopilot/state');
      if (status !== 200) return false;
      const { Servers, ForeignServers = [] } = JSON.parse(text) as AutopilotState;
      return names(Object.values(Servers)) === own && names(ForeignServers) === others;
    });
}

/** An operator joins another cluster to this one by mistake. Agents of both restart before the other one is taken away. */
export async function meetOtherCluster(cluster: Cluster, restart: (agent: SimAgent) => Promise<void>): Promise<void> {
  const { timeline, servers, clientAgents, agents } = cluster;
  const others = await foundOtherCluster(cluster, timeline.pick([1, 3, 5]), timeline.random.integer(6));
  const join = { method: 'PUT', path: `/agent/join/${timeline.pick(agents).address}`, token: TOKENS.operator };
  await cluster.insist(join, timeline.pick(others));
  await timeline.sleep(timeline.between(0, 10_000));
  for (const agent of [await cluster.leader(), timeline.pick(clientAgents), await cluster.leader(others)])
    await restart(agent);
  await untilApart(cluster, servers, others);
  await untilApart(cluster, others, servers);
  for (const server of others) {
    const { text } = await cluster.insist({ path: `${OWNER}?raw`, token: TOKENS.operator }, server);
    if (text !== 'other') throw new Error(`${server.name} has lost the data of its cluster`);
  }
  for (const { machine } of others) machine.losePower();
  await untilApart(cluster, servers, []);
}
