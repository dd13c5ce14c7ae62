import { type AgentProcess, eventually, OPERATOR_BY_DEFAULT, ProcessCluster } from '@tribune/testkit';

/** Three servers and two clients as processes on loopback. */
describe('a cluster of three servers and two clients', () => {
  let cluster: ProcessCluster;
  let servers: readonly AgentProcess[];
  let clients: readonly AgentProcess[];
  const acknowledged = new Set<string>();
  let written = 0;

  beforeAll(async () => {
    cluster = await ProcessCluster.start(OPERATOR_BY_DEFAULT);
    ({ servers, clientAgents: clients } = cluster);
  });
  beforeEach(async () => {
    await cluster.revive();
    await cluster.registered();
  });
  afterAll(() => cluster.dispose());

  /** Writes a new key through `agent`, which must exist from then on. */
  async function write(agent: AgentProcess): Promise<void> {
    const key = `k${written++}`;
    expect(await agent.http.put(`/v1/kv/${key}`, key)).toBe('true');
    acknowledged.add(key);
  }

  async function expectNothingLost(agent: AgentProcess): Promise<void> {
    const keys = new Set(await agent.http.json<string[]>('/v1/kv/?keys&consistent'));
    expect([...acknowledged].filter((key) => !keys.has(key))).toEqual([]);
  }

  async function seesAll(agent: AgentProcess): Promise<void> {
    const isComplete = async (): Promise<boolean> => {
      const members = await agent.http.json<{ Status: number }[]>('/v1/agent/members');
      return members.length === 5 && members.every((member) => member.Status === 1);
    };
    await eventually(`${agent.name} sees five members`, isComplete);
  }

  /** Registers a service on the first client, and resolves when the other one finds it. */
  async function registerWeb(): Promise<void> {
    const Check = { TTL: '1h', Status: 'passing' };
    await clients[0]!.http.put('/v1/agent/service/register', { Name: 'web', Port: 80, Check });
    const rows = await clients[1]!.http.until<object[]>('/v1/health/service/web?passing', ({ length }) => length > 0);
    expect(rows).toMatchObject([{ Node: { Node: 'c0' } }]);
  }

  it('lists all members on every agent, and as alive in the catalog', async () => {
    for (const agent of [...servers, ...clients]) await seesAll(agent);
    await clients[0]!.http.until<{ Node: string }[]>(
      '/v1/health/state/passing',
      (checks) => new Set(checks.map(({ Node }) => Node)).size === 5,
    );
  });

  it('accepts writes on followers and clients, and every agent reads them at once', async () => {
    for (const agent of [...servers, ...clients]) {
      await write(agent);
      for (const reader of [...servers, ...clients]) await expectNothingLost(reader);
    }
  });

  it('knows who watches a key at any agent, and the log and the disk of each server', async () => {
    const stop = new AbortController();
    const { signal } = stop;
    for (const { ports } of [...servers, ...clients]) {
      const url = `http://127.0.0.1:${ports.http}/v1/kv/watched/?recurse`;
      const index = (await fetch(url)).headers.get('x-consul-index');
      void fetch(`${url}&index=${index}&wait=5m`, { signal }).catch(() => undefined);
    }
    const everywhere = { Watchers: 5, AgentsAsked: 5, AgentsSilent: 0 };
    await eventually('five watchers', async () => {
      const answer = await clients[0]!.http.json<object>('/v1/kv/watched/key?watchers');
      return Object.entries(everywhere).every(([name, value]) => answer[name as never] === value);
    });
    stop.abort();
    const known = { Answered: true, LastIndex: expect.any(Number), DiskFreeBytes: expect.any(Number) };
    // A busy server can miss the time limit for its answer.
    const logs = await eventually('the answers of all servers', async () => {
      const rows = await clients[0]!.http.json<{ Answered: boolean }[]>('/v1/operator/raft/servers');
      return rows.every(({ Answered }) => Answered) && rows;
    });
    expect(logs).toEqual(servers.map(() => expect.objectContaining(known)));
  });

  it('finds a service that was registered on one client through the other, by HTTP', registerWeb);

  it('saves and restores snapshots through a client, and refuses damaged files', async () => {
    const [client] = clients as [AgentProcess];
    const restore = async (body: Buffer): Promise<string> => {
      const { status, text } = await client.http.send('PUT', '/v1/snapshot', body);
      return `${status} ${text}`;
    };
    await write(client);
    const saved = await fetch(`http://127.0.0.1:${client.ports.http}/v1/snapshot`);
    expect(saved.status).toBe(200);
    const file = Buffer.from(await saved.arrayBuffer());
    await client.http.put('/v1/kv/later', 'x');
    const { length } = file;
    for (const at of [10, length >> 2, length >> 1, length - 100, length - 1]) {
      expect([at, await restore(file.subarray(0, at))]).toEqual([at, expect.stringMatching(/^500 failed to /)]);
      const changed = Buffer.from(file);
      changed[at]! ^= 0x20;
      expect([at, await restore(changed)]).toEqual([at, expect.stringMatching(/^500 failed to /)]);
    }
    expect((await servers[0]!.http.read('/v1/kv/later?raw')).text).toBe('x');
    expect(await restore(file)).toBe('200 ');
    for (const agent of [...servers, ...clients]) {
      expect((await agent.http.read('/v1/kv/later?consistent')).status).toBe(404);
      expect((await agent.http.read('/v1/kv/later')).status).toBe(404);
      await expectNothingLost(agent);
    }
  });

  it('elects another leader after the leader is killed, and loses no acknowledged write', async () => {
    const killed = await cluster.leader();
    for (let i = 0; i < 20; i++) await write(clients[i % 2]!);
    await killed.kill();
    // How long this takes is measured by packages/dev/bench/bin/failover.mjs.
    await cluster.ready();
    await write(servers.find((server) => server !== killed)!);
    await expectNothingLost(clients[0]!);
    await killed.start().ready();
    await expectNothingLost(killed);
  });

  it('removes the instances of a killed agent from healthy results', async () => {
    await registerWeb();
    await clients[0]!.kill();
    await clients[1]!.http.until<object[]>('/v1/health/service/web?passing', ({ length }) => length === 0);
    await clients[0]!.start().ready();
    await clients[1]!.http.until<{ CheckID: string }[]>('/v1/health/node/c0?filter=Status%20==%20passing', (checks) =>
      checks.some(({ CheckID }) => CheckID === 'serfHealth'),
    );
  });

  it('has all data after all servers were killed at once and restarted', async () => {
    for (let i = 0; i < 20; i++) await write(clients[1]!);
    await Promise.all(servers.map((server) => server.kill()));
    for (const server of servers) server.start();
    await cluster.ready();
    for (const server of servers) await expectNothingLost(server);
    await clients[1]!.ready();
    await write(clients[1]!);
    await expectNothingLost(clients[1]!);
    for (const server of servers) await seesAll(server);
  });

  it('keeps serving when one agent leaves gracefully', async () => {
    await clients[0]!.process.stop('SIGINT');
    await servers[0]!.http.until<{ Node: string }[]>('/v1/catalog/nodes', (nodes) =>
      nodes.every(({ Node }) => Node !== 'c0'),
    );
    await write(servers[1]!);
  });
});
