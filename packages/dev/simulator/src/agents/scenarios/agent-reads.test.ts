import { TOKENS, withCluster } from '../outside-jest';

const READ_ALL =
  'service_prefix "" { policy = "read" } node_prefix "" { policy = "read" } key_prefix "" { policy = "read" }';
const LIMIT = { Kind: 'control-plane-request-limit', Name: 'clients', Mode: 'enforcing', ReadRate: 100 };
const settings = { telemetry: { prometheus_retention_time: '1m' } };

/** Runs a test on one server and one client agent. Two services have an instance on the node `n`. */
const withAgent = (description, run) =>
  withCluster(
    { seed: 1, servers: 1, clientAgents: 1, hasTenants: false, settings, ...description },
    async (cluster) => {
      const {
        servers: [server],
        clientAgents: [client],
        clients,
        timeline,
      } = cluster;
      let policies = 0;
      const world = {
        ...{ cluster, server, client, sleep: (ms) => timeline.sleep(ms) },
        register: (Service, Address = '10.1.1.1', Node = 'n') =>
          cluster.json(server, 'PUT /catalog/register', { Node, Address, Service: { Service, Port: 80 } }),
        read: (path, token = TOKENS.operator) => clients.http(client, { path, token }),
        resolve: async (name) => (await clients.resolve(client, `${name}.consul`)).addresses,
        async token(Rules = READ_ALL) {
          const { Name } = await cluster.json(server, 'PUT /acl/policy', { Name: `policy-${++policies}`, Rules });
          return cluster.json(server, 'PUT /acl/token', { Policies: [{ Name }] });
        },
        async metric(name) {
          const { text } = await cluster.ask(client, 'GET /agent/metrics?format=prometheus');
          return Number(
            text
              .split('\n')
              .find((line) => line.startsWith(`tribune_${name} `))
              .split(' ')[1],
          );
        },
        async restartInOutage() {
          server.process.kill();
          await timeline.sleep(8_000);
          client.process.kill();
          await timeline.sleep(100);
          client.start();
          await timeline.sleep(5_000);
        },
      };
      for (const service of ['db', 'web']) await world.register(service);
      await timeline.sleep(5_000);
      await run(world);
    },
  );

describe("a client agent's topic", () => {
  const PATH = '/kv/app/?recurse&stale';

  test.each(['goes idle', 'is deleted'])('is shared, and stays for other tokens if the first one %s', (fate) =>
    withAgent({}, async ({ cluster, server, read, token, metric, sleep }) => {
      for (const key of ['open', 'secret']) await cluster.json(server, `PUT /kv/app/${key}`, key);
      const [first, second] = [await token(), await token()];
      const partial = await token(`${READ_ALL} key "app/secret" { policy = "deny" }`);
      const keysOf = async ({ SecretID }) => JSON.parse((await read(PATH, SecretID)).text).map(({ Key }) => Key);
      const expectKeys = async (count) =>
        expect([(await keysOf(second)).length, await keysOf(partial)]).toEqual([
          count,
          expect.not.arrayContaining(['app/secret']),
        ]);
      const before = await metric('replica_snapshots_total');
      await keysOf(first);
      for (let count = 0; count < 10; count++, await sleep(10_000)) {
        await expectKeys(2);
        if (fate === 'is deleted') await keysOf(first);
      }
      expect(await metric('replica_snapshots_total')).toBe(before + 1);
      await cluster.json(server, `DELETE /acl/token/${first.AccessorID}`);
      await cluster.json(server, 'PUT /kv/app/new', 'new');
      await sleep(1_000);
      server.process.kill();
      await sleep(5_000);
      await expectKeys(3);
      expect((await read(PATH, first.SecretID)).status).toBe(500);
    }),
  );

  test('leaves a cached read to a server if its token could not keep the rows until an outage', () =>
    withAgent({}, async ({ cluster, server, read, token, sleep }) => {
      for (const key of ['open', 'secret']) await cluster.json(server, `PUT /kv/app/${key}`, key);
      const partial = await token(`${READ_ALL} key "app/secret" { policy = "deny" }`);
      await read(PATH, (await token()).SecretID);
      const { text } = await read(`${PATH}&cached`, partial.SecretID);
      await sleep(100_000);
      server.process.kill();
      await sleep(5_000);
      expect(await read(`${PATH}&cached`, partial.SecretID)).toMatchObject({ status: 200, text });
    }));

  test('serves a read that counts for a rate limit as soon as the server has failed to', () =>
    withAgent({}, async ({ cluster, server, client, read, token, sleep }) => {
      await cluster.json(server, 'PUT /kv/app/color', 'blue');
      await cluster.json(server, 'PUT /config', LIMIT);
      const { SecretID } = await token();
      const request = { key: 'app/color', consistency: 'STALE' };
      const call = { service: 'tribune.kv.v1.KV', method: 'Get', token: SecretID, request };
      const ask = () =>
        Promise.all([
          read(PATH, SecretID),
          read('/health/service/db?stale', SecretID),
          cluster.clients.call(client, call),
        ]);
      await ask();
      await sleep(1_000);
      server.machine.losePower();
      const [keys, health, got] = await ask();
      expect([keys.status, health.status, got.code]).toEqual([200, 200, 0]);
    }));
});

test('a followed token is not resolved again, until it changes', () =>
  withAgent({}, async ({ cluster, server, read, token, metric, sleep }) => {
    const { SecretID, AccessorID } = await token('agent_prefix "" { policy = "read" }');
    await Promise.all([read('/agent/self', SecretID), metric('replica_topics')]);
    const before = await metric('link_requests_total{way="message"}');
    for (let count = 0; count < 5; count++, await sleep(20_000)) {
      expect((await read('/agent/self', SecretID)).status).toBe(200);
      expect(await metric('link_requests_total{way="message"}')).toBe(before);
    }
    await cluster.json(server, `DELETE /acl/token/${AccessorID}`);
    await sleep(100);
    expect((await read('/agent/self', SecretID)).status).toBe(403);
  }));

describe('after a node has changed its address, a stored answer about it', () => {
  const OWN = '/health/service/db?stale';

  // A token that may not read the node `hidden` gets no topic, so the agent stores the server's responses.
  test.each([
    ['rows', 'rows', '/health/service/web?stale', '10.2.2.2'],
    ['rows', 'rows', '/catalog/node/n?stale', '10.2.2.2'],
    ['rows', 'rows', '/catalog/nodes?stale', '10.2.2.2'],
    ['rows', 'a response', '/health/service/web?stale', undefined],
    ['a response', 'rows', '/health/service/web?stale', undefined],
    ['a response', 'a response', '/catalog/service/web?stale', undefined],
  ])('that is %s does not go back behind %s of %s', (older, newer, other, address) =>
    withAgent({}, async ({ register, read, token, sleep, restartInOutage }) => {
      for (const service of ['db', 'web', 'mail']) await register(service, '10.9.9.9', 'hidden');
      await register('mail', '10.3.3.3', 'elsewhere');
      const tokens = {
        rows: await token(),
        'a response': await token(`${READ_ALL} node "hidden" { policy = "deny" }`),
      };
      for (const path of [OWN, '/health/service/mail?stale']) await read(path, tokens[older].SecretID);
      await sleep(120_000);
      await register('web', '10.2.2.2');
      expect((await read(other, tokens[newer].SecretID)).text).toContain('10.2.2.2');
      await restartInOutage();
      const { status, text } = await read(OWN, tokens[older].SecretID);
      expect(status === 200 ? JSON.parse(text).at(-1).Node.Address : undefined).toBe(address);
      expect((await read('/health/service/mail?stale', tokens[older].SecretID)).text).toContain('10.3.3.3');
    }),
  );
});

test('a stored node loses the instance that a newer answer about its service has not shown', () =>
  withAgent({}, async ({ cluster, server, read, sleep, restartInOutage }) => {
    await read('/health/node/n?stale');
    await read('/catalog/node/n?stale');
    await sleep(120_000);
    await cluster.json(server, 'PUT /catalog/deregister', { Node: 'n', ServiceID: 'web' });
    expect((await read('/health/service/web?stale')).text).toBe('[]');
    await restartInOutage();
    expect(Object.keys(JSON.parse((await read('/catalog/node/n?stale')).text).Services)).toEqual(['db']);
  }));

test.each(['/health/ingress/db?stale', '/health/service/gate?stale&merge-central-config&near=n'])(
  'without ACLs, the stored response to %s is not older than an answer from rows',
  (path) =>
    withAgent({ hasAcls: false }, async ({ cluster, server, read, sleep, restartInOutage }) => {
      const register = (Port) =>
        cluster.json(server, 'PUT /catalog/register', {
          Node: 'n',
          Address: '10.1.1.1',
          Service: { Service: 'gate', Kind: 'ingress-gateway', Port },
        });
      await cluster.json(server, 'PUT /config', {
        Kind: 'ingress-gateway',
        Name: 'gate',
        Listeners: [{ Port: 1, Services: [{ Name: 'db' }] }],
      });
      await register(1111);
      expect((await read(path)).text).toContain('1111');
      await sleep(120_000);
      await register(2222);
      expect((await read('/health/service/gate?stale')).text).toContain('2222');
      await restartInOutage();
      expect((await read(path)).status).toBe(500);
    }),
);

test('DNS repeats the selection of a prepared query at the agent, until the query or its service changes', () =>
  withAgent({}, async ({ cluster, server, client, register, resolve, metric, sleep }) => {
    await register('db', '10.1.1.2', 'm');
    const define = (Service) => ({ Name: 'best', Service });
    const { ID } = await cluster.json(server, 'POST /query', define({ Service: 'db' }));
    const answers = async () => {
      const all = new Set<string>();
      await sleep(100);
      for (let count = 0; count < 12; count++) all.add((await resolve('best.query')).join());
      return [...all].sort();
    };
    await answers();
    const calls = await metric('link_requests_total{way="call"}');
    expect(await answers()).toEqual(['10.1.1.1,10.1.1.2', '10.1.1.2,10.1.1.1']);
    expect(await metric('link_requests_total{way="call"}')).toBe(calls);
    await cluster.json(server, 'PUT /catalog/deregister', { Node: 'm' });
    expect(await answers()).toEqual(['10.1.1.1']);
    await cluster.json(server, `PUT /query/${ID}`, define({ Service: 'db', Tags: ['none'] }));
    expect(await answers()).toEqual(['']);
    // `_agent` is the agent that DNS has asked, and not its server.
    for (const agent of [server, client])
      await cluster.json(agent, 'PUT /agent/service/register', { Name: 'cache', Port: 1 });
    await cluster.json(server, `PUT /query/${ID}`, define({ Service: 'cache', Near: '_agent' }));
    await sleep(2_000);
    expect(await answers()).toEqual([`${client.machine.address},${server.machine.address}`]);
  }));

test('a client agent whose feed dials a server without power soon tries another', () =>
  withCluster({ seed: 1, clientAgents: 1, settings }, async (cluster) => {
    const {
      servers,
      clientAgents: [client],
      timeline,
    } = cluster;
    const isConnected = async () =>
      (await cluster.ask(client, 'GET /agent/metrics?format=prometheus')).text.includes(
        '\ntribune_replica_connected 1',
      );
    for (const server of servers) {
      const others = servers.filter((one) => one !== server);
      // The agent keeps hearing of all servers, but reaches only one.
      const repairs = others.map(({ machine }) => cluster.network.cut(client.machine, machine));
      await timeline.sleep(15_000);
      expect(await isConnected()).toBe(true);
      for (const repair of repairs) repair();
      await timeline.sleep(20_000);
    }
  }));

test("a tenant's transaction succeeds at an agent that has missed the switch for tenants", () =>
  withCluster({ seed: 1, servers: 1, clientAgents: 1, hasTenants: false }, async (cluster) => {
    const [server, agent] = [cluster.servers[0], cluster.clientAgents[0]];
    const txn = (token) =>
      cluster.clients.http(agent, { method: 'PUT', path: '/txn', token, body: [{ KV: { Verb: 'set', Key: 'a' } }] });
    await txn(TOKENS.operator);
    agent.process.pause();
    const SecretID = '00000000-0000-4000-8000-000000000091';
    const response = txn(SecretID);
    await cluster.timeline.sleep(50);
    await cluster.json(server, 'PUT /operator/tenancy', { Enabled: true });
    await cluster.json(server, 'PUT /namespace', { Name: 'shop' });
    await cluster.json(server, 'PUT /acl/policy?ns=shop', {
      Name: 'keys',
      Rules: 'key_prefix "" { policy = "write" }',
    });
    await cluster.json(server, 'PUT /acl/token?ns=shop', { SecretID, Policies: [{ Name: 'keys' }] });
    agent.process.resume();
    expect((await response).status).toBe(200);
    expect(await cluster.json(server, 'GET /kv/?keys&ns=shop')).toEqual(['a']);
  }));
