import { deepStrictEqual } from 'node:assert';
import { restartWith, type Drill } from './drill';

const entryOf = (Name: string, Protocol = 'http') => ({ Kind: 'service-defaults', Name, Protocol });
const bootstrap = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => entryOf(name));

/** A new leader creates all missing entries of `config_entries.bootstrap`, and leaves changed ones alone. */
export const bootstrapEntries: Drill = {
  cluster: { servers: 1, clientAgents: 0, hasAcls: false, settings: { config_entries: { bootstrap } } },
  async run(cluster) {
    const server = cluster.servers[0]!;
    const stored = async (): Promise<object[]> => {
      await cluster.timeline.sleep(3_000);
      const entries = await cluster.json<typeof bootstrap>(server, 'GET /config/service-defaults');
      return entries.map(({ Name, Protocol }) => entryOf(Name, Protocol));
    };
    deepStrictEqual(await stored(), bootstrap);
    const [changed, others] = [entryOf('a', 'grpc'), bootstrap.slice(1)];
    await cluster.json(server, 'PUT /config', changed);
    for (const { Name } of others) await cluster.json(server, `DELETE /config/service-defaults/${Name}`);
    deepStrictEqual(await stored(), [changed]);
    await restartWith(cluster, server);
    deepStrictEqual(await stored(), [changed, ...others]);
  },
};
