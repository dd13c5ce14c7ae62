import { doesNotMatch, equal, match } from 'node:assert';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { accessorOf, applicationToken } from '../provision';
import { NAMESPACE, secretOf } from '../settings';
import type { Drill } from './drill';

const UPDATE_INTERVAL_MS = 10_000;

const read = async (cluster: Cluster, path: string): Promise<string> =>
  (await cluster.ask(cluster.servers[0]!, `GET ${path}`)).text;

/** After a check's first output, each new one reaches the catalog after 0.5 to 1.5 times `check_update_interval`. */
async function expectOutputs(cluster: Cluster, agent: SimAgent): Promise<void> {
  await cluster.json(agent, 'PUT /agent/check/register', { Name: 'output', TTL: '1h', Status: 'passing' });
  await cluster.json(agent, 'PUT /agent/check/pass/output?note=first');
  for (const note of ['second', 'third', 'fourth']) {
    await cluster.json(agent, `PUT /agent/check/pass/output?note=${note}`);
    await cluster.timeline.sleep(0.4 * UPDATE_INTERVAL_MS);
    doesNotMatch(await read(cluster, `/health/node/${agent.name}`), new RegExp(note));
    await cluster.timeline.sleep(1.2 * UPDATE_INTERVAL_MS);
    match(await read(cluster, `/health/node/${agent.name}`), new RegExp(note));
  }
}

/** The reason of a registration does not explain what happens to its check afterwards. */
async function expectReasons(cluster: Cluster, agent: SimAgent): Promise<void> {
  const reasons = async (): Promise<number> => (await read(cluster, '/events?limit=1000')).split('planned').length - 1;
  await cluster.json(agent, 'PUT /agent/check/register?message=planned', {
    Name: 'brief',
    TTL: '3s',
    Status: 'passing',
  });
  await cluster.timeline.sleep(1_000);
  equal(await reasons(), 1);
  await cluster.timeline.sleep(4_000);
  equal(await reasons(), 1, 'an expired TTL has the reason of its registration');
}

/** The servers learn at which agent a token was used, however that agent has served the request. */
async function expectTokenUse(cluster: Cluster, agent: SimAgent, path: string, token: string): Promise<void> {
  const lastUse = `/acl/token/${accessorOf(token)}?ns=${NAMESPACE}&last-use`;
  await cluster.json(cluster.servers[0]!, 'PUT /acl/token', applicationToken(token));
  doesNotMatch(await read(cluster, lastUse), new RegExp(agent.name));
  await cluster.clients.http(agent, { path, token });
  await cluster.timeline.sleep(65_000);
  match(await read(cluster, lastUse), new RegExp(agent.name));
}

/** What an agent records with a delay is there in time. */
export const deferredRecords: Drill = {
  cluster: { servers: 1, clientAgents: 1, settings: { check_update_interval: `${UPDATE_INTERVAL_MS}ms` } },
  async run(cluster) {
    const agent = cluster.clientAgents[0]!;
    const uses = cluster.agents.flatMap((at) =>
      ['/kv/key', '/health/service/local?stale', '/session/list'].map((path) => [at, path] as const),
    );
    await Promise.all([
      expectOutputs(cluster, agent),
      ...uses.map(([at, path], index) => expectTokenUse(cluster, at, path, secretOf(900 + index))),
    ]);
    await expectReasons(cluster, agent);
  },
};
