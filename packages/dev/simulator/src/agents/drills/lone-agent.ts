import { doesNotMatch, equal, match } from 'node:assert';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { TOKENS } from '../settings';
import { restartWith, type Drill } from './drill';

async function readAfter(cluster: Cluster, pauseMs: number, agent: SimAgent, path: string): Promise<string> {
  await cluster.timeline.sleep(pauseMs);
  return JSON.stringify(await cluster.json(agent, `GET ${path}`));
}

/** An agent without servers fails its blocking queries, and an alias that it cannot read, until they return. */
export const cutOffAgent: Drill = {
  cluster: { servers: 1, clientAgents: 1, hasAcls: false },
  async run(cluster) {
    const { network } = cluster;
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    await cluster.json(agent, 'PUT /kv/key');
    const { index } = await cluster.ask(agent, 'GET /kv/key');
    const waiting = cluster.ask(agent, `GET /kv/key?index=${index}&wait=10m`);
    await cluster.timeline.sleep(1_000);
    const repairs = [network.cut(agent.machine, server.machine), network.cut(server.machine, agent.machine)];
    equal((await waiting).status, 500);
    await cluster.json(agent, 'PUT /agent/check/register', {
      Name: 'alias',
      AliasNode: server.name,
      Status: 'passing',
    });
    match(await readAfter(cluster, 12_000, agent, '/agent/checks'), /"critical".*Failure checking aliased/);
    for (const repair of repairs) repair();
    match(await readAfter(cluster, 60_000, agent, '/agent/checks'), /"passing"/);
  },
};

/** An agent without a token repeats its deregistrations after a restore, and registers its files' services as soon as it gets one. */
export const tokenlessAgent: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    const token = TOKENS.operator;
    await cluster.timeline.sleep(4_000);
    await restartWith(cluster, agent, {
      acl: { enabled: true, default_policy: 'deny' },
      services: [{ name: 'defined' }],
    });
    await cluster.timeline.sleep(4_000);
    await cluster.json(agent, 'PUT /agent/check/register', { Name: 'former', TTL: '1h' });
    await cluster.json(agent, 'PUT /agent/service/register', { Name: 'former', Check: { TTL: '1h' } });
    match(await readAfter(cluster, 2_000, server, `/health/node/${agent.name}`), /"former".*"service:former"/);
    const { text } = await cluster.insist({ path: '/snapshot', token, encoding: 'base64' }, server);
    for (const kind of ['check', 'service']) await cluster.json(agent, `PUT /agent/${kind}/deregister/former`);
    await cluster.timeline.sleep(2_000);
    await cluster.json(server, 'PUT /snapshot', Buffer.from(text, 'base64'));
    doesNotMatch(await readAfter(cluster, 20_000, server, `/health/node/${agent.name}`), /former/);
    doesNotMatch(await readAfter(cluster, 120_000, server, '/catalog/services'), /defined/);
    await cluster.json(agent, 'PUT /agent/token/config_file_service_registration', { Token: token });
    match(await readAfter(cluster, 2_000, server, '/catalog/services'), /defined/);
  },
};
