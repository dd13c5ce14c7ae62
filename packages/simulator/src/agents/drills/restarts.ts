import { deepStrictEqual, match, ok } from 'node:assert';
import type * as Http from 'node:http';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { APPLICATIONS_ADDRESS, NAMESPACE } from '../settings';
import { restartWith, type Drill } from './drill';

const FLAKY_PORT = 8081;
const TTL_S = 20;

/** The rows have their indexes, so even a change that is undone shows. */
const SEEN = [
  '/catalog/nodes',
  '/session/list',
  '/kv/?recurse',
  '/health/state/any?ns=*',
  `/health/service/local?ns=${NAMESPACE}`,
];

const seenAt = (cluster: Cluster, witness: SimAgent): Promise<unknown[]> =>
  Promise.all(SEEN.map((path) => cluster.json(witness, `GET ${path}`)));

async function lockAt(cluster: Cluster, agent: SimAgent): Promise<void> {
  const { ID } = await cluster.json<{ ID: string }>(agent, 'PUT /session/create');
  await cluster.json(agent, `PUT /kv/${agent.name}?acquire=${ID}`);
}

/** Gives an agent a lock, and the kinds of checks whose status it cannot see again at once. */
async function equip(cluster: Cluster, agent: SimAgent, witness: SimAgent): Promise<void> {
  const checks = [
    { Name: 'beat', TTL: `${TTL_S}s` },
    { Name: 'alias', AliasNode: witness.name },
    {
      Name: 'flaky',
      HTTP: `http://${APPLICATIONS_ADDRESS}:${FLAKY_PORT}/`,
      Interval: '10s',
      FailuresBeforeCritical: 2,
    },
  ];
  for (const check of checks) await cluster.json(agent, 'PUT /agent/check/register', check);
  await lockAt(cluster, agent);
}

/** A restart changes nothing that another node reads, even if it takes most of a minute. */
export const invisibleRestart: Drill = {
  cluster: { hasTls: true },
  async run(cluster) {
    const { timeline, applications } = cluster;
    const [agent, witness] = cluster.clientAgents as [SimAgent, SimAgent];
    let failures = 0;
    applications
      .require<typeof Http>('node:http')
      .createServer({})
      .on('request', (_request, response) => response.writeHead(failures-- > 0 ? 500 : 200).end())
      .listen({ port: FLAKY_PORT });
    const leader = await cluster.leader();
    const beat = (): Promise<void> => cluster.json(agent, 'PUT /agent/check/pass/beat');
    await equip(cluster, agent, witness);
    await lockAt(cluster, leader);
    await beat();
    await timeline.sleep(12_000);
    await beat();
    const before = await seenAt(cluster, witness);
    deepStrictEqual(await cluster.json(witness, 'GET /health/state/critical'), []);
    await Promise.all(
      [agent, leader].map(async (one) => {
        await one.stop('SIGQUIT');
        await timeline.sleep(timeline.between(one === agent ? TTL_S * 1000 : 0, 45_000));
        if (one === agent) failures = 1;
        one.start();
        await timeline.sleep(3_000);
        while (one === agent && failures > -2) await beat().then(() => timeline.sleep(5_000));
      }),
    );
    await beat();
    deepStrictEqual(await seenAt(cluster, witness), before);
  },
};

/** SIGTERM still makes a client agent leave, and an agent that does not return from a restart fails. */
export const visibleShutdown: Drill = {
  cluster: { servers: 1, isBare: true, settings: { leave_on_terminate: undefined } },
  async run(cluster) {
    const [server, leaving, lost] = cluster.agents as [SimAgent, SimAgent, SimAgent];
    const read = async (path: string): Promise<string> => (await cluster.ask(server, `GET ${path}`)).text;
    await cluster.until('all nodes', async () => (await read('/health/state/passing')).split('serfHealth').length > 3);
    for (const agent of [leaving, lost]) await lockAt(cluster, agent);
    // The announcement of an earlier restart must not outlast it.
    await leaving.stop('SIGQUIT');
    await restartWith(cluster, leaving);
    await cluster.timeline.sleep(3_000);
    ok(!(await read('/agent/members')).includes('restarts'), 'the restart is still announced');
    await Promise.all([leaving.stop(), lost.stop('SIGQUIT')]);
    await cluster.until('the leave', async () => !(await read('/catalog/nodes')).includes(leaving.name), 2_000);
    await cluster.until('the end of all sessions', async () => (await read('/session/list')).trim() === '[]', 75_000);
    match(await read(`/health/node/${lost.name}`), /critical/);
  },
};
