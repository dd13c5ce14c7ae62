import type { Cluster } from '../cluster';
import { TOKENS, withCluster, withFederation } from '../outside-jest';
import { databaseIn, NEW, OLD } from './database';

async function loseServers({ agents, servers, timeline }: Cluster): Promise<void> {
  for (const { process } of servers) process.kill();
  await timeline.sleep(3_000);
  for (const server of servers) {
    server.machine.replaceDisk();
    server.settings = { ...server.settings, retry_join: agents.map(({ address }) => address) };
  }
  await timeline.sleep(10);
}

const SHAPES = [
  { isBare: false, hasTls: true },
  { isBare: false, hasTls: false },
  { isBare: true, hasTls: false },
];

test.each(SHAPES)('discovery lasts from the loss of all servers until the restore: %j', ({ isBare, hasTls }) =>
  withCluster({ seed: 1, clientAgents: 1, hasTls, hasAcls: !isBare }, async (cluster) => {
    const db = await databaseIn(cluster, isBare);
    const [first, ...others] = cluster.servers;
    const snapshot = { path: '/snapshot', token: TOKENS.operator };
    const { text } = await cluster.clients.http(first, { ...snapshot, encoding: 'latin1' });
    const expectServed = async (spanMs: number): Promise<void> => {
      await db.expectFor(spanMs, OLD);
      expect(await db.dns('nearest.query')).toBe(OLD);
      for (const mode of ['stale', 'cached'])
        expect(await db.http(TOKENS.application, `/query/nearest/execute?${mode}`)).toBe(OLD);
    };
    await expectServed(1_000);
    await loseServers(cluster);
    first.start();
    await expectServed(25_000);
    for (const server of others) server.start();
    // The new leader says that it has no such query, and can do so before the agent knows that the cluster is new.
    const waiting = Array.from({ length: 50 }, (_, at) =>
      cluster.timeline.sleep(100 * at).then(() => db.http(TOKENS.application, '/query/nearest/execute')),
    );
    const polled = waiting.map((_, at) =>
      cluster.timeline.sleep(100 * at + 7).then(() => db.http(TOKENS.application, '/query/nearest/execute?stale')),
    );
    await Promise.all(waiting);
    expect(new Set(await Promise.all(polled))).toEqual(new Set([OLD]));
    await expectServed(20_000);
    // With TLS, the new servers do not even accept the agent's certificate.
    expect(db.agent.hasPrinted(/WARN.*new cluster/)).toBe(!hasTls);
    await db.restartAgent();
    await expectServed(5_000);
    expect(await db.http(TOKENS.application, '/health/service/db')).toBe(isBare ? 'none' : hasTls ? 500 : 403);

    const restore = cluster.insist(
      { ...snapshot, method: 'PUT', body: Buffer.from(text, 'latin1') },
      hasTls ? first : db.agent,
    );
    await Promise.all([restore, expectServed(hasTls ? 30_000 : 3_000)]);
    await db.place(NEW);
    await cluster.timeline.sleep(500);
    await db.expectFor(1_000, NEW);
  }),
);

test.each([{ seed: 1, hasFeed: true }, ...[3, 4, 6].map((seed) => ({ seed, hasFeed: false }))])(
  'a query that was deleted does not return in an outage: %j',
  ({ seed, hasFeed }) =>
    withCluster({ seed, servers: 1, clientAgents: 1, hasTls: hasFeed }, async (cluster) => {
      const db = await databaseIn(cluster);
      const execute = (mode = '?stale') => db.http(TOKENS.application, `/query/nearest/execute${mode}`);
      expect(await execute()).toBe(OLD);
      await cluster.timeline.sleep(6_000);
      const [{ ID }] = await cluster.json(db.server, 'GET /query');
      await cluster.ask(db.server, `DELETE /query/${ID}`);
      await cluster.timeline.sleep(500);
      if (!hasFeed) {
        db.server.process.kill();
        await cluster.timeline.sleep(10_000);
        db.server.start();
        // The first response of the server arrives before the agent's feed has reconnected.
        while ((await execute('')) === 500) await cluster.timeline.sleep(50);
      } else expect(await execute()).toBe(404);
      await loseServers(cluster);
      await db.restartAgent();
      expect(await execute()).toBe(500);
    }),
);

test('a cluster that is filled without a restore takes over each name for good', () =>
  withCluster({ seed: 1, servers: 1, clientAgents: 1, hasAcls: false }, async (cluster) => {
    const db = await databaseIn(cluster, true);
    await db.expectFor(1_000, OLD);
    await loseServers(cluster);
    db.server.start();
    await db.expectFor(10_000, OLD);
    await db.place(NEW);
    await cluster.timeline.sleep(1_500);
    await db.expectFor(1_000, NEW);
    await cluster.json(db.server, 'PUT /catalog/deregister', { Node: 'ext' });
    await cluster.timeline.sleep(500);
    expect(await db.all()).toEqual(['NXDOMAIN', 'none', 'none', 'none', 'none']);
  }));

test.each([false, true])('all answers end at the age limit (the server is replaced: %s)', (isReplaced) =>
  withCluster(
    { seed: 1, servers: 1, clientAgents: 1, settings: { stored_answers: { max_age: '60s' } } },
    async (cluster) => {
      const db = await databaseIn(cluster);
      await db.expectFor(1_000, OLD);
      await loseServers(cluster);
      if (isReplaced) db.server.start();
      await db.expectFor(45_000, OLD);
      await cluster.timeline.sleep(15_000);
      expect(await db.all()).not.toContain(OLD);
    },
  ),
);

test('during an outage, no reader gets an older answer than any has got', () =>
  withCluster({ seed: 1, servers: 1, clientAgents: 1 }, async (cluster) => {
    const { timeline } = cluster;
    const db = await databaseIn(cluster);
    const defaultRead = () => db.http(db.narrow, '/health/service/db');
    await db.expectFor(1_000, OLD);
    for (let round = 2; round < 10; round++) {
      const address = `10.1.0.${round}`;
      if (timeline.random.integer(3) > 0) await db.restartAgent();
      await db.place(address);
      await timeline.sleep(100);
      const last = timeline.pick([...db.readers, defaultRead]);
      expect(await last()).toBe(address);
      await timeline.sleep(timeline.pick([50, 8_000]));
      db.server.process.kill();
      await timeline.sleep(3_000);
      if (timeline.random.integer(2) > 0) await db.restartAgent();
      for (const answer of await db.all()) expect([address, 500, 'SERVFAIL']).toContain(answer);
      expect(await (last === defaultRead ? db.readers[3] : last)()).toBe(address);
      db.server.start();
      await timeline.sleep(40_000);
    }
  }));

test('the agent keeps its answers about another datacenter', () =>
  withFederation(
    { seed: 1, servers: 1, clientAgents: 1, hasPeer: false, hasTenants: false },
    async ({ primary, secondary, timeline }) => {
      await secondary.json(secondary.servers[0], 'PUT /catalog/register', {
        Node: 'far',
        Address: OLD,
        Service: { Service: 'db' },
      });
      const resolve = async (name) =>
        (await primary.clients.resolve(primary.clientAgents[0], `${name}.dc2.consul`)).addresses;
      const http = async (path) =>
        (
          await primary.clients.http(primary.clientAgents[0], {
            path: `${path}?dc=dc2&stale`,
            token: TOKENS.application,
          })
        ).status;
      const answers = async () => [
        ...[await resolve('db.service'), await resolve('far.node')],
        ...[await http('/health/service/db'), await http('/catalog/service/db'), await http('/catalog/node/far')],
      ];
      expect(await answers()).toEqual([[OLD], [OLD], 200, 200, 200]);
      primary.servers[0].process.kill();
      for (let count = 0; count < 15; count++) {
        await timeline.sleep(3_000);
        expect(await answers()).toEqual([[OLD], [OLD], 200, 200, 200]);
      }
    },
  ));

test('with stored answers off, cached responses still outlast the servers', () =>
  withCluster(
    { seed: 1, servers: 1, clientAgents: 1, settings: { stored_answers: { enabled: false } } },
    async (cluster) => {
      const db = await databaseIn(cluster);
      const read = () => db.http(db.narrow, '/health/service/db?cached');
      expect(await read()).toBe(OLD);
      await loseServers(cluster);
      expect(await read()).toBe(OLD);
    },
  ));

test.each(['combined', 'apart'])(
  'without ACLs, a %s server that returns alone does not take its agents back to an older state',
  (layout) =>
    withCluster({ seed: 1, layout, clientAgents: 1, hasAcls: false }, async (cluster) => {
      const db = await databaseIn(cluster, true);
      for (let round = 0; round < 100; round++) await cluster.json(db.server, 'PUT /kv/filler', `${round}`);
      await cluster.timeline.sleep(50_000);
      // This server misses the change.
      db.server.process.kill();
      await cluster.timeline.sleep(15_000);
      const moved = { Node: 'ext', Address: NEW, Service: { Service: 'db' } };
      await cluster.json(cluster.servers[1], 'PUT /catalog/register', moved);
      await cluster.timeline.sleep(500);
      await db.expectFor(1_000, NEW);
      for (const { process } of cluster.servers.slice(1)) process.kill();
      await cluster.timeline.sleep(1_000);
      db.server.start();
      await db.expectFor(30_000, NEW);
      expect((await cluster.ask(db.server, 'GET /catalog/service/db?stale')).text).toContain(OLD);
      // The agent has stored no answer to this request.
      expect(await db.http('', '/catalog/node/ext?stale')).not.toBe(OLD);
      expect(await db.http('', '/operator/raft/configuration?stale')).toBe('none');
      const call = {
        service: 'tribune.catalog.v1.Catalog',
        token: '',
        request: { service: 'db', consistency: 'STALE' },
      };
      const read = async (agent) => JSON.stringify(await cluster.clients.call(agent, { ...call, method: 'Instances' }));
      expect(await read(db.server)).toContain(OLD);
      expect(await read(db.agent)).not.toContain(OLD);
      const execute = { ...call, method: 'ExecuteQuery', request: { query: 'nearest', consistency: 'STALE' } };
      expect(JSON.stringify(await cluster.clients.call(db.server, execute))).toContain(OLD);
      expect(JSON.stringify(await cluster.clients.call(db.agent, execute))).not.toContain(OLD);
      expect(await db.http('', '/query/nearest/explain?stale')).toBe(500);
      const events = [];
      const follow = (stream) => stream.on('data', (event) => events.push(event));
      await cluster.clients.stream(db.agent, { ...call, method: 'Watch' }, new AbortController().signal, follow);
      expect(events).toEqual([]);
      db.agent.settings = { ...db.agent.settings, stored_answers: { enabled: false } };
      await db.restartAgent();
      const readers = [
        () => db.dns('db.service'),
        () => db.dns('nearest.query'),
        () => db.http('', '/query/nearest/execute?stale'),
        () => cluster.timeline.sleep(500),
      ];
      for (const endMs = cluster.timeline.nowMs + 40_000; cluster.timeline.nowMs < endMs;)
        expect(await Promise.all(readers.map((one) => one()))).not.toContain(OLD);
    }),
);
