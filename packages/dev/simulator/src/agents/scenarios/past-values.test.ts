import { inspect } from 'node:util';
import { status } from '@grpc/grpc-js';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { createToken, withCluster } from '../outside-jest';

const [EARLY, LATE, WRITER] = [1, 2, 3].map((number) => `00000000-0000-4000-8000-0000000000b${number}`);
const KV = 'tribune.kv.v1.KV';
const rules = (policy: string) => `key_prefix "app/" { policy = "${policy}" }`;
/** The text is `former`, also in Base64 and as bytes. */
const FORMER = /former|Zm9ybWVy|102,\s+111,\s+114,\s+109|66 6f 72 6d/;

async function write(cluster: Cluster, key: string, value: string): Promise<number> {
  await cluster.json(cluster.servers[0], `PUT /kv/${key}`, value);
  return (await cluster.json(cluster.servers[0], `GET /kv/${key}`))[0].ModifyIndex;
}

/** Returns the response of each way to the past. */
async function pastOf(cluster: Cluster, agent: SimAgent, token: string, revision: number) {
  const { clients, timeline } = cluster;
  const http = (path: string) => clients.http(agent, { path, token });
  const call = (method: string, request: object) => clients.call(agent, { service: KV, method, token, request });
  const over = new AbortController();
  const watched: unknown[] = [];
  const watch = {
    service: KV,
    method: 'Watch',
    token,
    request: { prefix: 'app/', fromRevision: revision - 1 },
  } as const;
  void clients.stream(agent, watch, over.signal, (stream) => stream.on('data', (event) => watched.push(event)));
  await timeline.sleep(1_000);
  over.abort();
  return {
    key: await http(`/kv/app/db?revision=${revision}`),
    prefix: await http(`/kv/app/?recurse&revision=${revision}`),
    deleted: await http('/kv/app/db?history'),
    overwritten: await http('/kv/app/api?history'),
    diff: await cluster.command(agent, `kv diff app/db ${revision}`, token),
    get: await call('Get', { key: 'app/db', revision }),
    history: await call('History', { key: 'app/api' }),
    watched,
  };
}

test.each(['combined', 'apart'] as const)(
  'a past value needs key:write or an older permission, with the layout %s',
  (layout) =>
    withCluster({ seed: 1, clientAgents: 1, hasTenants: false, layout }, async (cluster) => {
      const [server] = cluster.servers;
      await createToken(cluster, 'early', rules('read'), EARLY);
      await write(cluster, 'app/api', 'former');
      const revision = await write(cluster, 'app/db', 'former');
      await cluster.json(server, 'DELETE /kv/app/db');
      const kept = await write(cluster, 'app/api', 'kept');
      await createToken(cluster, 'late', rules('read'), LATE);
      await createToken(cluster, 'writer', rules('write'), WRITER);
      await write(cluster, 'app/api', 'new');

      for (const agent of [cluster.servers[1], cluster.clientAgents[0]]) {
        const showing = (past: object) =>
          Object.keys(past).filter((way) => FORMER.test(inspect(past[way], { depth: 9 })));
        for (const token of [EARLY, WRITER]) {
          const past = await pastOf(cluster, agent, token, revision);
          expect(showing(past)).toEqual(Object.keys(past));
        }
        const past = await pastOf(cluster, agent, LATE, revision);
        expect(showing(past)).toEqual([]);
        expect(past.key).toMatchObject({ status: 403, text: expect.stringContaining(`'key:write' on "app/db"`) });
        expect([past.prefix.status, past.get.code]).toEqual([403, status.PERMISSION_DENIED]);
        expect(JSON.parse(past.overwritten.text).Versions.map(({ Value }) => atob(Value))).toEqual(['new', 'kept']);
        expect(past.overwritten.headers['x-consul-results-filtered-by-acls']).toBe('true');
        expect(past.history.response.filteredByAcls).toBe(true);
        expect((await cluster.command(agent, 'kv history app/api', LATE)).printed).toContain('need key:write');
        expect(past.watched).toHaveLength(1);

        const read = async (path: string) => (await cluster.insist({ path, token: LATE }, agent)).text;
        expect(await read(`/kv/app/api?raw&revision=${kept}`)).toBe('kept');
        expect(JSON.parse(await read('/events?kind=kv')).Events).toHaveLength(5);
        const undo = await cluster.command(agent, `kv restore -dry-run app/db ${revision}`, LATE);
        expect(undo).toMatchObject({ code: 1, printed: expect.stringContaining('key:write') });
      }
    }),
);
