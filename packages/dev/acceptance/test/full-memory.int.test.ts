import { AgentProcess, eventually, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';

const NOTES = 'x'.repeat(500_000);
/** The default heap of the other server would hold all of these. */
const CHECKS_MAX = 400;

test('a cluster refuses writes before its smallest heap is used up, restarts, and takes writes after deletions', async () => {
  const cluster = await ProcessCluster.create({ ...UNSECURED, ...UNVARIED, servers: 2, clientAgents: 0 });
  cluster.servers[0]!.surround({ NODE_OPTIONS: '--max-old-space-size=160' });
  await cluster.start();
  try {
    const [small, large] = cluster.servers;
    const send = (action: string, body: object) =>
      large!.http.send('PUT', `/v1/catalog/${action}`, JSON.stringify({ Node: 'n', Address: '192.0.2.1', ...body }));
    const register = (CheckID: string) => send('register', { Check: { CheckID, Name: 'c', Notes: NOTES } });
    const stored: string[] = [];
    let [tried, isFull] = [0, false];
    const fill = async (): Promise<void> => {
      while (!isFull && tried < CHECKS_MAX) {
        const id = `c${tried++}`;
        const { status, text } = await register(id);
        if (status === 200) stored.push(id);
        isFull ||= text.startsWith('the memory of the server is nearly full');
      }
    };
    await Promise.all(Array.from({ length: 16 }, fill));
    expect([isFull, stored.length > 20]).toEqual([true, true]);
    const isReported = async () =>
      (await large!.http.json('/v1/operator/raft/servers')).some(({ MemoryFull }) => MemoryFull);
    expect(await isReported()).toBe(true);
    expect((await small!.http.send('GET', '/v1/internal/ui/nodes')).status).toBe(503);
    expect((await large!.http.send('GET', '/v1/internal/ui/nodes')).status).toBe(200);
    expect((await small!.http.send('GET', '/v1/catalog/nodes')).status).toBe(200);

    await small!.kill();
    small!.start();
    await cluster.ready();
    for (const CheckID of stored) expect((await send('deregister', { CheckID })).status).toBe(200);
    // The servers measure their memory only for a write, so further checks arrive until one is accepted.
    await eventually('a new check', async () => (await register(`c${tried++}`)).status === 200);
    await eventually('no server reports full memory', async () => !(await isReported()));
    expect(small!.isRunning).toBe(true);
  } finally {
    await cluster.dispose();
  }
});

/** Each part of a request that a cache could keep. Every request has a name of its own, and `long` has 100 KB. */
const LONG_PARTS: Record<string, (name: string, long: string) => [rest: string, headers?: Record<string, string>]> = {
  token: (name, long) => [name, { 'X-Consul-Token': long }],
  name: (_, long) => [`${long}?cached`],
  parameter: (name, long) => [`${name}?pretty=${long}`],
};
/** The long parts of this many requests would fill what an idle agent has left of its heap. */
const REQUESTS = 750;

describe.each([
  [true, ['token', 'name']],
  [false, ['name', 'parameter']],
])('agents with small heaps (ACLs: %s)', (enabled, parts) => {
  const agents: AgentProcess[] = [];

  async function start(name: string, settings: object): Promise<AgentProcess> {
    const acl = { enabled, default_policy: 'deny', tokens: { initial_management: 'root' } };
    const agent = await AgentProcess.create(name, { acl, log_level: 'error', ...settings });
    agents.push(agent);
    return agent.surround({ NODE_OPTIONS: '--max-old-space-size=100' }).start().ready();
  }

  beforeAll(async () => {
    const server = await start('server', { server: true, bootstrap: true });
    await start('client', { retry_join: [`127.0.0.1:${server.ports.serf_lan}`] });
    if (enabled) await server.accepts('root');
    const limit = {
      Kind: 'control-plane-request-limit',
      Name: 'all',
      Source: 'token',
      Mode: 'permissive',
      ReadRate: 1,
    };
    await server.http.put('/v1/config?token=root', limit);
  });
  afterAll(() => Promise.all(agents.map((agent) => agent.dispose())));

  test.each(parts)('survive requests with a long %s', async (part) => {
    for (let number = 0; number < 2 * REQUESTS; number++) {
      // A response is cached from its second request on.
      const name = `a-name-of-its-own-${number >> 1}`;
      const [rest, headers] = LONG_PARTS[part]!(name, name.padEnd(100_000 + (number >> 1), 'x'));
      const { status } = await agents[1]!.http.read(`/v1/health/service/${rest}`, headers);
      expect([200, 403]).toContain(status);
    }
  });

  test('refuse long blocking queries above a total size, and serve the others', async () => {
    const { http, ports } = agents[0]!;
    const path = `/v1/catalog/services?pretty=${'x'.repeat(100_000)}`;
    const leaving = new AbortController();
    const wait = () => fetch(`http://127.0.0.1:${ports.http}${path}&index=999999`, { signal: leaving.signal });
    expect((await Promise.race(Array.from({ length: 40 }, wait))).status).toBe(429);
    expect((await http.read('/v1/catalog/services')).status).toBe(200);
    leaving.abort();
    await eventually('room', async () => (await http.read(path)).status === 200);
  });
});
