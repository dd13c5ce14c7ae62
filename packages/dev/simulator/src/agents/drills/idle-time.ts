import { doesNotMatch, equal, match, ok } from 'node:assert';
import { NAMESPACE } from '../settings';
import type { Drill } from './drill';

const MINUTE_MS = 60_000;

/** In an idle cluster, a deleted key stops counting for its quota after 15 minutes, and the servers' own rows never change. */
export const idleTime: Drill = {
  cluster: { servers: 1, clientAgents: 0 },
  async run(cluster) {
    const server = cluster.servers[0]!;
    const read = async (path: string): Promise<string> => JSON.stringify(await cluster.json(server, `GET ${path}`));
    const usageAfter = async (minutes: number): Promise<number> => {
      await cluster.timeline.sleep(minutes * MINUTE_MS);
      const all = await cluster.json<{ Name: string; Usage: { Bytes: number } }[]>(server, 'GET /namespace-usage');
      return all.find(({ Name }) => Name === NAMESPACE)!.Usage.Bytes;
    };
    const [usage, servers] = [await usageAfter(1), await read('/catalog/service/consul')];
    for (const method of ['PUT', 'DELETE']) await cluster.json(server, `${method} /kv/deleted?ns=${NAMESPACE}`);
    ok((await usageAfter(14.9)) > usage, 'a tombstone has ended early');
    equal(await usageAfter(1.5), usage);
    equal(await read('/catalog/service/consul'), servers);
    const history = await read('/events?limit=1000');
    match(history, /node is alive/);
    doesNotMatch(history, /node does not answer|node has left/);
  },
};
