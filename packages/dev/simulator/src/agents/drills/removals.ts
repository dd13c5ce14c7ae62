import { equal } from 'node:assert';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { BOUNDS } from '../discovery/model/bounds';
import type { Drill } from './drill';

const BEST_FIRST = ['passing', 'warning', 'critical'];

async function expectReturn(cluster: Cluster, before: string, after: string): Promise<void> {
  const [server, agent] = cluster.agents as [SimAgent, SimAgent];
  const Name = `${before}-${after}`;
  await cluster.json(agent, 'PUT /agent/service/register', { Name, Check: { TTL: '1h', Status: before } });
  await cluster.timeline.sleep(12_000);
  await cluster.json(server, 'PUT /catalog/deregister', { Node: agent.name, ServiceID: Name });
  await cluster.timeline.sleep(BOUNDS.copy);
  const hasRecovered = BEST_FIRST.indexOf(after) < BEST_FIRST.indexOf(before);
  const { status } = await cluster.ask(agent, `PUT /agent/check/update/service:${Name}`, { Status: after });
  equal(status, hasRecovered ? 200 : 404, `the heartbeat of ${Name} gets ${status}`);
  await cluster.timeline.sleep(BOUNDS.resync);
  const { length } = await cluster.json<unknown[]>(server, `GET /catalog/service/${Name}`);
  equal(length, hasRecovered ? 1 : 0, `${Name} has ${length} instances`);
}

/** A removed instance returns with every improvement of its status, and with no other heartbeat. */
export const removedInstances: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    await Promise.all(BEST_FIRST.flatMap((before) => BEST_FIRST.map((after) => expectReturn(cluster, before, after))));
  },
};
