import { deepStrictEqual, equal, match, ok } from 'node:assert';
import type { SimAgent } from '../agent';
import { TOKENS } from '../settings';
import { restartWith, timed, type Drill } from './drill';

/** An agent has noticed a silent server, and has switched to its stored answers, by then. */
const SILENCE_MS = 9_000;

/** When its server dies, an agent repeats the reads and renewals that it has forwarded, and no write. */
export const lostRequests: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    await cluster.timeline.sleep(4_000);
    await cluster.json(agent, 'PUT /kv/key');
    const { ID } = await cluster.json<{ ID: string }>(agent, 'PUT /session/create', { TTL: '1m' });
    const sendAll = async (written: string): Promise<number[]> => {
      const responses = await Promise.all([
        cluster.ask(agent, 'GET /acl/policies'),
        cluster.ask(agent, `PUT /session/renew/${ID}`),
        cluster.ask(agent, 'PUT /txn?consistent', [{ KV: { Verb: 'get', Key: 'key' } }]),
        cluster.ask(agent, 'PUT /txn', [{ KV: { Verb: 'set', Key: written } }]),
      ]);
      return responses.map(({ status }) => status);
    };
    deepStrictEqual(await sendAll('first'), [200, 200, 200, 200]);
    server.process.pause();
    const statuses = sendAll('lost');
    await cluster.timeline.sleep(200);
    await restartWith(cluster, server);
    deepStrictEqual(await statuses, [200, 200, 200, 500]);
    equal((await cluster.ask(agent, 'GET /kv/lost')).status, 404);
  },
};

/** A stale read that is waiting for a silent server gets the stored answer as soon as the agent notices the outage. */
export const silentServer: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    const paths = ['/catalog/nodes', `/catalog/node/${server.name}`, '/health/state/any', '/health/service/local'];
    const token = TOKENS.application;
    const expectAnswer = async (path: string): Promise<void> => {
      const [{ text }, tookMs] = await timed(cluster, cluster.clients.http(agent, { path: `${path}?stale`, token }));
      match(text, new RegExp(`"Node": ?"${server.name}"`));
      ok(tookMs < SILENCE_MS, `${path} takes ${tookMs} ms`);
    };
    await cluster.timeline.sleep(4_000);
    await Promise.all(paths.map(expectAnswer));
    await cluster.timeline.sleep(1_000);
    server.process.pause();
    await Promise.all(paths.map(expectAnswer));
  },
};
