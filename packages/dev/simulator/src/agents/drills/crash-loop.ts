import { equal, match } from 'node:assert';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { NAMESPACE } from '../settings';
import type { Drill } from './drill';

const NAMESPACES = ['default', NAMESPACE];
const CRASHES = 3;
const POLL_MS = 20;
const START_MS = 2_000;

/** A starting agent can be unreachable or without a leader, but it must not deny that a namespace or a key exists. */
async function expectKey(cluster: Cluster, agent: SimAgent, ns: string, afterMs: number): Promise<void> {
  await cluster.timeline.sleep(afterMs);
  const { status, text } = await cluster.ask(agent, `GET /kv/kept?raw&ns=${ns}`);
  if (status >= 200 && status < 500) equal(text, ns);
}

async function crash(cluster: Cluster, agent: SimAgent): Promise<void> {
  agent.process.kill();
  await cluster.timeline.sleep(10);
  agent.start();
  const moments = Array.from({ length: START_MS / POLL_MS }, (_, at) => at * POLL_MS);
  await Promise.all(NAMESPACES.flatMap((ns) => moments.map((afterMs) => expectKey(cluster, agent, ns, afterMs))));
  await cluster.insist({ path: '/catalog/nodes', token: '' }, agent);
}

/** An agent that crashes repeatedly keeps its registrations, and gives no wrong response while it starts. */
export const crashLoop: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    for (const agent of cluster.agents) {
      for (const ns of NAMESPACES) {
        await cluster.json(agent, `PUT /kv/kept?ns=${ns}`, ns);
        await cluster.json(agent, `PUT /agent/service/register?ns=${ns}`, { Name: 'kept', Check: { TTL: '1h' } });
      }
      for (let done = 0; done < CRASHES; done++) await crash(cluster, agent);
      for (const ns of NAMESPACES)
        for (const list of ['services', 'checks'])
          match((await cluster.ask(agent, `GET /agent/${list}?ns=${ns}`)).text, /kept/);
    }
  },
};
