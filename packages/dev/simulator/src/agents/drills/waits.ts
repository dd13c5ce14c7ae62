import { deepStrictEqual, equal, match, ok } from 'node:assert';
import { TOKENS } from '../settings';
import { timed, type Drill } from './drill';

/** So many identical queries make an agent share its requests to a server. */
const CROWD = 20;
/** A client agent keeps fewer topics than this. */
const NAMES = 8_400;
const CONCURRENT_READS = 100;

/** Blocking queries and event streams at every agent get each step of a rollout immediately. */
export const canaryWaits: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const server = cluster.servers[0]!;
    const token = TOKENS.operator;
    for (const agent of cluster.agents) {
      const key = agent.name;
      const propose = `/key-change/propose/${key}?first=node%3D${agent.name}`;
      const steps = [
        [propose, 'canary'],
        [`/key-change/withdraw/${key}`, 'stable'],
        [propose, 'canary'],
        [`/kv/${key}`, 'final'],
      ] as const;
      await cluster.json(server, `PUT /kv/${key}`, 'stable');
      let streamed = '';
      const received = (text: string): void => void (streamed += text);
      void cluster.clients.http(agent, { path: `/watch?topic=kv:${key}`, token, received });
      for (const [route, value] of steps) {
        const { index } = await cluster.ask(agent, `GET /kv/${key}`);
        const path = `/kv/${key}?raw&index=${index}&wait=30s`;
        const waiting = Promise.all(Array.from({ length: CROWD }, () => cluster.clients.http(agent, { path, token })));
        await cluster.timeline.sleep(1_000);
        streamed = '';
        await cluster.json(server, `PUT ${route}`, value);
        const [responses, tookMs] = await timed(cluster, waiting);
        deepStrictEqual([...new Set(responses.map(({ text }) => text))], [value]);
        ok(tookMs < 1_000, `${route} has reached ${agent.name} after ${tookMs} ms`);
        await cluster.until(`the event of ${route}`, () => streamed.includes(btoa(value)), 1_000);
      }
    }
  },
};

/** An agent whose replica overflows still wakes its blocking queries, and reads the latest values of further keys. */
export const fullReplica: Drill = {
  cluster: { servers: 1, clientAgents: 1, hasAcls: false },
  async run(cluster) {
    const [server, agent] = [cluster.servers[0]!, cluster.clientAgents[0]!];
    const register = (Port: number) =>
      cluster.json(server, 'PUT /catalog/register', {
        Node: 'far',
        Address: '10.0.8.1',
        Service: { Service: 'db', Port },
      });
    await register(1);
    const { index } = await cluster.ask(agent, 'GET /health/service/db');
    const waiting = cluster.ask(agent, `GET /health/service/db?index=${index}&wait=50s`);
    await cluster.timeline.sleep(1_000);
    let count = 0;
    const scan = async (): Promise<void> => {
      while (count < NAMES) await cluster.json(agent, `GET /health/service/invented-${count++}?cached`);
    };
    await Promise.all(Array.from({ length: CONCURRENT_READS }, scan));
    await register(2);
    const [{ text }, tookMs] = await timed(cluster, waiting);
    match(text, /"Port":2/);
    ok(tookMs < 1_000, `a blocking query has woken after ${tookMs} ms`);
    for (const value of ['one', 'two']) {
      equal((await cluster.ask(agent, `GET /kv/${value}`)).status, 404);
      await cluster.json(server, `PUT /kv/${value}`, value);
      equal((await cluster.ask(agent, `GET /kv/${value}?raw`)).text, value);
    }
  },
};
