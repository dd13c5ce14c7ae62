import { type AgentProcess, eventually, OPERATOR_BY_DEFAULT, ProcessCluster } from '@tribune/testkit';

interface Entry {
  readonly Key: string;
  readonly Value: string | null;
  readonly ModifyIndex: number;
}
interface History {
  readonly Versions: readonly (Partial<Entry> & { readonly Revision: number })[];
  readonly CompleteSince: string;
}

const KEYS = 20;
const ROUNDS = 4;
/** Each round has as many writes as make a server take a snapshot. */
const WRITES = 100;

interface Round {
  acknowledged: number;
  isOver: boolean;
}

/** Writes and deletes as fast as it can until the round is over. Errors are expected: servers are being killed. */
async function write({ http }: AgentProcess, writer: number, round: Round): Promise<void> {
  for (let i = 0; !round.isOver; i++) {
    const path = `/v1/kv/k${(i * 7 + writer) % KEYS}`;
    const sent = i % 10 === 9 ? http.send('DELETE', path) : http.send('PUT', path, `${writer}-${i}`);
    if ((await sent.catch(() => undefined))?.status === 200) round.acknowledged++;
    else await new Promise((resolve) => setTimeout(resolve, 20));
  }
}

/** What differs at this server between its state and the newest version of each key in its journal. */
async function differencesAt({ http }: AgentProcess): Promise<readonly string[]> {
  const present = new Map((await http.json<Entry[]>('/v1/kv/?recurse&stale')).map((entry) => [entry.Key, entry]));
  const differences: string[] = [];
  for (let i = 0; i < KEYS; i++) {
    const key = `k${i}`;
    const { Versions } = await http.json<History>(`/v1/kv/${key}?history&stale`);
    const [newest] = Versions;
    const entry = present.get(key);
    if (newest?.Value !== entry?.Value || newest?.ModifyIndex !== entry?.ModifyIndex)
      differences.push(`${key}: ${JSON.stringify({ newest, entry })}`);
    const revisions = Versions.map(({ Revision }) => Revision);
    if (new Set(revisions).size !== revisions.length) differences.push(`${key} has a version twice`);
  }
  return differences;
}

test('after kill -9 of all servers during writes, journal and state agree on each of them', async () => {
  const cluster = await ProcessCluster.start({
    ...OPERATOR_BY_DEFAULT,
    clientAgents: 0,
    settings: { raft_snapshot_threshold: WRITES },
  });
  try {
    await cluster.servers[0]!.http.put('/v1/kv/first', 'x');
    for (let round = 0; round < ROUNDS; round++) {
      const load = { acknowledged: 0, isOver: false };
      const writers = cluster.servers.flatMap((server, i) => [0, 1].map((j) => write(server, 2 * i + j, load)));
      await eventually('the writes of a round', async () => load.acknowledged >= WRITES);
      // One after another, and in the last round all at once.
      const killed = round < ROUNDS - 1 ? [cluster.servers[round % 3]!] : cluster.servers;
      await Promise.all(killed.map((server) => server.kill()));
      load.isOver = true;
      await Promise.all(writers);
      for (const server of killed) server.start();
      await cluster.ready();
    }
    await cluster.servers[0]!.http.put('/v1/kv/last', 'x');
    for (const server of cluster.servers) {
      expect((await server.http.read('/v1/kv/last')).status).toBe(200);
      expect(await differencesAt(server)).toEqual([]);
    }
  } finally {
    await cluster.dispose();
  }
});
