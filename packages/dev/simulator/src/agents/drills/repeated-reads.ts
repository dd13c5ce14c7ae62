import { ok } from 'node:assert';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import type { Drill } from './drill';

/** These responses depend on rows that agents write on their own: coordinates, uses of tokens, and results of checks. */
const PATHS = ['/namespace-usage?', '/coordinate/nodes?', '/health/state/any?ns=*', '/operator/usage?'];
const ROUNDS = 20;
const ROUND_MS = 4_000;

/** A parameter that no earlier request had bypasses the response cache. */
async function expectCurrent(cluster: Cluster, agent: SimAgent, path: string, round: number): Promise<void> {
  const read = async (suffix = ''): Promise<string> =>
    JSON.stringify(await cluster.json(agent, `GET ${path}${suffix}`));
  const [before, repeated, after] = [await read(`&before=${round}`), await read(), await read(`&after=${round}`)];
  ok(before !== after || repeated === after, `a repeated ${path} at ${agent.name} is ${repeated}, not ${after}`);
}

/** A repeated request gets the same response as a new one, also while no client writes. */
export const repeatedReads: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    for (let round = 0; round < ROUNDS; round++) {
      for (const agent of cluster.agents) for (const path of PATHS) await expectCurrent(cluster, agent, path, round);
      await cluster.timeline.sleep(ROUND_MS);
    }
  },
};
