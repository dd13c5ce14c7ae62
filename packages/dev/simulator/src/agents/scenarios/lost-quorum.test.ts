import type { SimAgent } from '../agent';
import { DATA_DIR, NAMESPACE, TOKENS, withCluster } from '../outside-jest';

const SERVERS = { seed: 1, hasAcls: false, clientAgents: 0 };

test('a server without a quorum serves metrics, health and stale reads by HTTP and DNS, and refuses everything else', () =>
  withCluster(SERVERS, async (cluster) => {
    const last = await cluster.leader();
    const ask = (line: string, body?: string) => cluster.ask(last, line, body);
    const others = cluster.servers.filter((server) => server !== last);
    await cluster.json(last, 'PUT /kv/kept', 'value');
    await cluster.until('the node', async () => (await cluster.json(last, `GET /catalog/node/${last.name}`)) !== null);
    for (const { process } of others) process.kill();
    await cluster.until('the lost quorum', async () => (await cluster.json(last, 'GET /status/leader')) === '');
    for (let round = 0; round < 10; round++) {
      for (const path of ['/agent/metrics', '/agent/members', '/health/service/consul?stale'])
        expect(await ask(`GET ${path}`)).toMatchObject({ status: 200 });
      expect(await ask('GET /kv/kept?stale')).toMatchObject({ status: 200, knowsLeader: false });
      expect((await cluster.clients.resolve(last, `${last.name}.node.consul`)).addresses).toHaveLength(1);
      await cluster.timeline.sleep(500);
    }
    const refused = await Promise.all([
      ask('GET /kv/kept'),
      ask('GET /kv/kept?consistent'),
      ask('PUT /kv/kept', 'other'),
    ]);
    for (const response of refused) expect(response).toMatchObject({ status: 500, text: 'No cluster leader' });
    for (const server of others) server.start();
    await cluster.leader();
    expect((await ask('GET /kv/kept?raw')).text).toBe('value');
  }));

test.each(['combined', 'apart'] as const)(
  'the first leader, %s, serves the stale reads of client agents without a quorum',
  (layout) =>
    withCluster({ seed: 1, layout, clientAgents: 1 }, async (cluster) => {
      const last = await cluster.leader();
      const statuses = (): Promise<number[]> =>
        Promise.all(
          ['/query/nearest/execute', '/query', '/catalog/nodes'].map(
            async (path) => (await cluster.ask(cluster.clientAgents[0], `GET ${path}?stale`)).status,
          ),
        );
      await cluster.json(last, 'POST /query', { Name: 'nearest', Service: { Service: 'consul' } });
      for (const server of cluster.servers) if (server !== last) server.process.kill();
      await cluster.timeline.sleep(15_000);
      expect(await statuses()).toEqual([200, 200, 200]);
      if (layout === 'combined') return;
      const { process, address } = last.component('catalog-api');
      process.kill();
      await cluster.timeline.sleep(300);
      last.replace('catalog-api', address);
      await cluster.timeline.sleep(15_000);
      expect(await statuses()).toEqual([200, 200, 200]);
    }),
);

test.each(['combined', 'apart'] as const)(
  'a write that waits at a restarted server, %s, stays in the namespace of its token',
  (layout) =>
    withCluster({ seed: 1, layout, clientAgents: 1, hasTls: false }, async (cluster) => {
      const [first, ...others] = cluster.servers;
      const put = (agent: SimAgent, path: string, body = '') =>
        cluster.clients.http(agent, { method: 'PUT', path, body, token: TOKENS.application });
      const { ID } = JSON.parse((await put(first, '/session/create', '{"TTL": "60s", "NodeChecks": []}')).text);
      for (const { process } of cluster.servers) process.kill();
      await cluster.timeline.sleep(3_000);
      first.start();
      await cluster.timeline.sleep(15_000);
      const sentMs = cluster.timeline.nowMs;
      expect(await put(first, '/kv/late')).toMatchObject({
        status: 500,
        text: expect.stringMatching(/^No cluster leader/),
      });
      expect(cluster.timeline.nowMs - sentMs).toBeLessThan(10_000);
      const registered = put(first, '/agent/service/register', '{"Name": "late"}');
      const set = (Key: string, Namespace?: string) => JSON.stringify([{ KV: { Verb: 'set', Key, Namespace } }]);
      const waiting = [first, cluster.clientAgents[0]].flatMap((agent) => [
        put(agent, `/session/renew/${ID}`),
        put(agent, `/kv/${agent.name}`),
        put(agent, '/txn', set(`${agent.name}/txn`)),
        cluster.ask(agent, 'PUT /txn', set(`${agent.name}/named`, NAMESPACE)),
      ]);
      await cluster.timeline.sleep(4_000);
      for (const server of others) server.start();
      for (const response of await Promise.all(waiting)) expect(response).toMatchObject({ status: 200 });
      expect((await registered).status).toBe(200);
      expect(await cluster.json(first, `GET /agent/services?ns=${NAMESPACE}`)).toHaveProperty('late');
      expect(await cluster.json(first, `GET /kv/?keys&ns=${NAMESPACE}`)).toEqual(
        ['client-1', 'server-1'].flatMap((name) => [name, `${name}/named`, `${name}/txn`]),
      );
    }),
);

test('without ACLs, writes that wait at a restarted catalog-api stay in the namespace that their bodies name', () =>
  withCluster({ ...SERVERS, layout: 'apart', hasTls: false }, async (cluster) => {
    const [first, ...others] = cluster.servers;
    await cluster.insist({ method: 'PUT', path: '/operator/tenancy', token: '', body: { Enabled: true } }, first);
    await cluster.json(first, 'PUT /namespace', { Name: NAMESPACE });
    await cluster.json(first, 'PUT /kv/app/kept', 'value');
    await cluster.json(first, `PUT /kv/app/deleted?ns=${NAMESPACE}`, 'value');
    for (const { process } of cluster.servers) process.kill();
    await cluster.timeline.sleep(3_000);
    first.start();
    await cluster.timeline.sleep(15_000);
    const body = JSON.stringify([{ KV: { Verb: 'delete-tree', Key: 'app/', Namespace: NAMESPACE } }]);
    const waiting = cluster.ask(first, 'PUT /txn', body);
    const session = cluster.ask(first, 'PUT /session/create', JSON.stringify({ Namespace: NAMESPACE, NodeChecks: [] }));
    await cluster.timeline.sleep(3_000);
    for (const server of others) server.start();
    expect(await Promise.all([waiting, session])).toMatchObject([{ status: 200 }, { status: 200 }]);
    expect(await cluster.json(first, `GET /session/list?ns=${NAMESPACE}`)).toHaveLength(1);
    expect(await cluster.json(first, 'GET /kv/app/?keys&ns=default')).toEqual(['app/kept']);
    expect(await cluster.ask(first, `GET /kv/app/?keys&ns=${NAMESPACE}`)).toMatchObject({ status: 404 });
  }));

test('without tenancy, the transaction of a client agent that names a namespace needs no catalog-api', () =>
  withCluster({ ...SERVERS, layout: 'apart', clientAgents: 1, hasTls: false }, async (cluster) => {
    for (const server of cluster.servers) server.component('catalog-api').process.kill();
    const body = JSON.stringify([{ KV: { Verb: 'set', Key: 'key', Namespace: NAMESPACE } }]);
    expect(await cluster.ask(cluster.clientAgents[0], 'PUT /txn', body)).toMatchObject({ status: 200 });
  }));

// It keeps its identity: its volume is not mounted, or the directory was deleted.
test.each([
  ['the directory with its log', 'was cut off', (entry: string) => entry === 'raft'],
  // As with node_id in the configuration, or when only node-id was restored.
  ['everything except its node-id', 'was down', (entry: string) => entry !== 'node-id'],
])('a server without %s does not elect one that %s, and no acknowledged write is lost', (_what, before, isLost) =>
  withCluster(SERVERS, async (cluster) => {
    const { network, timeline } = cluster;
    const [one, two, three] = cluster.servers as [SimAgent, SimAgent, SimAgent];
    const keys = Array.from({ length: 30 }, (_, at) => `kept/${String(at).padStart(2, '0')}`);
    const keysAt = (server: SimAgent) => cluster.json(server, 'GET /kv/kept/?keys&consistent');
    const repairs = [one, two].flatMap(({ machine }) => [
      network.cut(machine, three.machine),
      network.cut(three.machine, machine),
    ]);
    if (before === 'was down') three.process.kill();
    const leader = await cluster.leader([one, two]);
    for (const key of keys) await cluster.json(leader, `PUT /kv/${key}`, key);
    // A killed process would leave its unsent packets to the system, which repeats them.
    for (const { machine } of [one, two]) machine.losePower();
    await timeline.sleep(1);
    const { entries } = two.machine.disk.directory(DATA_DIR);
    for (const entry of [...entries.keys()].filter(isLost)) entries.delete(entry);

    for (const repair of repairs) repair();
    for (const server of [two, three]) if (!server.process.isAlive) server.start();
    await cluster.until(
      'the candidacy',
      () => two.hasPrinted(/does not vote/) && three.hasPrinted(/starting election/),
    );
    await timeline.sleep(1_000);
    // In each of these election timeouts, the third server requests a vote of the second.
    for (let round = 0; round < 30; round++) {
      for (const server of [two, three]) expect(await cluster.json(server, 'GET /status/leader')).toBe('');
      await timeline.sleep(300);
    }
    for (const path of ['/watch?topic=kv:kept/', '/operator/raft/configuration'])
      expect(await cluster.ask(two, `GET ${path}`)).toMatchObject({ status: 500, text: 'No cluster leader' });
    expect(await cluster.json(two, 'GET /operator/raft/configuration?stale')).toMatchObject({ Servers: [] });

    one.start();
    await cluster.leader();
    await cluster.until('the restored log', () => two.hasPrinted(/log restored/));
    for (const server of cluster.servers) expect(await keysAt(server)).toEqual(keys);
    // Now its vote counts again.
    one.process.kill();
    await cluster.leader([two, three]);
    expect(await keysAt(two)).toEqual(keys);
  }),
);

test('without a quorum, a client agent serves load balancers and Prometheus without a wait for their token', () =>
  withCluster({ seed: 1, layout: 'combined', clientAgents: 1 }, async (cluster) => {
    const [agent] = cluster.clientAgents;
    const { timeline } = cluster;
    const expectPrompt = async (): Promise<void> => {
      for (const path of ['/agent/health/service/name/web', '/agent/metrics']) {
        const sentMs = timeline.nowMs;
        expect(await cluster.ask(agent, `GET ${path}`)).toMatchObject({ status: 200 });
        expect(timeline.nowMs - sentMs).toBeLessThan(1_000);
      }
    };
    await cluster.json(agent, 'PUT /agent/service/register', { Name: 'web' });
    for (const { process } of cluster.servers.slice(1)) process.kill();
    for (let round = 0; round < 8; round++) await timeline.sleep(10_000).then(expectPrompt);
  }));
