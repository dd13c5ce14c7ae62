import { deepStrictEqual } from 'node:assert';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { BOUNDS } from '../discovery/model/bounds';
import { createNamespace } from '../provision';
import { secretOf, TOKENS } from '../settings';
import { restartWith, type Drill } from './drill';

/** The team's token is deleted with its namespace, and the operator's is not. */
async function registerAsBoth(cluster: Cluster, Namespace: string, team: string, moment: string): Promise<void> {
  for (const [owner, token] of Object.entries({ team, operator: TOKENS.operator })) {
    const body = { Name: `${owner}-${moment}`, Namespace, Check: { TTL: '1h' } };
    await cluster.insist({ method: 'PUT', path: '/agent/service/register', token, body }, cluster.clientAgents[0]);
  }
}

async function expectReuse(cluster: Cluster, restarts: number): Promise<void> {
  const { network, timeline } = cluster;
  const [server, agent] = cluster.agents as [SimAgent, SimAgent];
  const [namespace, team] = [`team-${restarts}`, secretOf(900 + restarts)];
  await createNamespace(cluster, namespace, team);
  await registerAsBoth(cluster, namespace, team, 'connected');

  const repairs = [network.cut(agent.machine, server.machine), network.cut(server.machine, agent.machine)];
  await registerAsBoth(cluster, namespace, team, 'cut-off');
  await cluster.json(server, `DELETE /namespace/${namespace}`);
  await timeline.sleep(5_000);
  await createNamespace(cluster, namespace, secretOf(950 + restarts));
  for (let done = 0; done < restarts; done++) await restartWith(cluster, agent);
  for (const repair of repairs) repair();
  await timeline.sleep(BOUNDS.recovery);

  const namesIn = async (at: SimAgent, path: string): Promise<string[]> =>
    Object.keys(await cluster.json<object>(at, `GET ${path}?ns=${namespace}`));
  deepStrictEqual(await namesIn(agent, '/agent/services'), ['operator-cut-off']);
  deepStrictEqual(await namesIn(agent, '/agent/checks'), ['service:operator-cut-off']);
  deepStrictEqual(await namesIn(server, '/catalog/services'), ['operator-cut-off']);
}

/**
 * When a namespace's name is reused, an agent keeps only the services that it accepted while it was cut off, and whose tokens still
 * exist. Restarts of the agent do not change that.
 */
export const reusedNamespace: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    for (const restarts of [0, 1, 2]) await expectReuse(cluster, restarts);
  },
};
