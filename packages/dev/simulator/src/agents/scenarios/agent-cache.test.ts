import { TOKENS, withCluster } from '../outside-jest';

const MIB = 1 << 20;
const LIMIT = { Kind: 'control-plane-request-limit', Name: 'clients', Mode: 'enforcing', ReadRate: 0.1 };
const CONNECTION = { Target: 'db', ClientCertURI: 'spiffe://test.consul/ns/default/dc/dc1/svc/web' };
/** These discovery reads need configuration entries, which are not stored as rows. */
const WITH_ENTRIES = ['GET /health/service/db?stale&merge-central-config', 'GET /catalog/gateway-services/gate?stale'];
const READS = [
  ['GET /kv/color?stale'],
  ['GET /health/service/db?stale'],
  ['GET /agent/connect/ca/roots'],
  ['POST /agent/connect/authorize', CONNECTION],
];
const READS_WITHOUT_ACLS = [
  ...WITH_ENTRIES.map((request) => [request]),
  ...[
    'config/ingress-gateway/gate',
    'session/list',
    'coordinate/nodes',
    'connect/intentions',
    'discovery-chain/db',
    'query',
    'query/db/explain',
    'internal/ui/services',
    'operator/autopilot/configuration',
  ].map((path) => [`GET /${path}?stale`]),
  ['PUT /txn?stale', [{ KV: { Verb: 'get', Key: 'color' } }]],
];

describe.each([
  ['with ACLs', false],
  ['without ACLs', true],
])("a client agent's cache %s", (_, isBare) => {
  const settings = { telemetry: { prometheus_retention_time: '1m' } };
  const withAgent = (run) =>
    withCluster({ seed: 1, servers: 1, clientAgents: 1, hasAcls: !isBare, settings }, async (cluster) => {
      const [server, client] = cluster.agents;
      const metric = async (name) => {
        const { text } = await cluster.ask(client, 'GET /agent/metrics?format=prometheus');
        return Number(
          text
            .split('\n')
            .find((line) => line.startsWith(`tribune_${name} `))
            .split(' ')[1],
        );
      };
      await cluster.timeline.sleep(5_000);
      await run(cluster, { server, client, metric });
    });

  test('takes what is read repeatedly, and what was read once stays available in an outage', () =>
    withAgent(async (cluster, { server, client, metric }) => {
      await cluster.json(server, 'PUT /catalog/register', {
        Node: 'n',
        Address: '10.1.1.1',
        Service: { Service: 'db' },
      });
      const hits = () => metric('link_requests_total{way="cache"}');
      // Without ACLs, a cache with much room takes every topic.
      if (isBare) for (let key = 0; key < 512; key++) await cluster.ask(client, `GET /kv/first/${key}`);
      const before = await hits();
      for (let key = 0; key < 20; key++) await cluster.ask(client, `GET /kv/once/${key}`);
      const instances = await cluster.json(client, 'GET /health/service/db');
      expect(await hits()).toBe(before);
      for (let count = 0; count < 5; count++) await cluster.ask(client, 'GET /kv/often');
      expect(await hits()).toBe(before + 4);
      // With tenancy, the calls name the namespace of the applications.
      const request = { service: isBare ? 'consul' : 'local', consistency: 'STALE' };
      const call = { service: 'tribune.catalog.v1.Catalog', method: 'Instances', token: TOKENS.operator, request };
      const { response } = await cluster.clients.call(client, call);
      expect(response.instances).not.toEqual([]);
      server.process.kill();
      await cluster.timeline.sleep(5_000);
      expect((await cluster.clients.call(client, call)).response.instances).toEqual(response.instances);
      client.process.kill();
      await cluster.timeline.sleep(100);
      client.start();
      await cluster.timeline.sleep(5_000);
      expect(await cluster.json(client, 'GET /health/service/db?stale')).toEqual(instances);
    }));

  test.each([false, true])('serves stale reads in an outage, with a rate limit: %s', (isLimited) =>
    withAgent(async (cluster, { server, client }) => {
      const reads = isBare ? [...READS, ...READS_WITHOUT_ACLS] : READS;
      const expectAll = async (statusOf) => {
        for (const [request, body] of reads)
          expect([request, (await cluster.ask(client, request, body)).status]).toEqual([request, statusOf(request)]);
      };
      await cluster.json(server, 'PUT /catalog/register', {
        Node: 'n',
        Address: '10.1.1.1',
        Service: { Service: 'db' },
      });
      await cluster.json(server, 'PUT /config', {
        Kind: 'ingress-gateway',
        Name: 'gate',
        Listeners: [{ Port: 1, Services: [{ Name: 'db' }] }],
      });
      await cluster.json(server, 'POST /query', { Name: 'db', Service: { Service: 'db' } });
      for (const key of ['color', 'once']) await cluster.json(server, `PUT /kv/${key}`, 'blue');
      if (isLimited) await cluster.json(server, 'PUT /config', LIMIT);
      // A read that only servers handle uses up the budget.
      for (let count = 0; count < 5; count++) await cluster.ask(client, 'GET /health/services');
      await expectAll((request) => (isLimited && !isBare && !request.includes('/agent/') ? 429 : 200));
      if (!isBare) return expectOutage();
      for (const request of ['GET /kv/once', 'GET /query/db/execute']) await cluster.json(client, request);
      const call = { service: 'tribune.catalog.v1.Catalog', method: 'ListNodes', token: '', request: {} };
      expect((await cluster.clients.call(client, call)).response.nodes).toHaveLength(3);
      reads.push(['GET /kv/once?stale']);
      await expectOutage();
      client.process.kill();
      await cluster.timeline.sleep(100);
      client.start();
      await cluster.timeline.sleep(5_000);
      for (const request of WITH_ENTRIES) expect(await cluster.json(client, request)).toHaveLength(1);

      async function expectOutage() {
        server.process.kill();
        await cluster.timeline.sleep(5_000);
        await expectAll(() => 200);
        expect((await cluster.ask(client, 'GET /kv/color')).status).toBe(500);
      }
    }),
  );

  test('applies a rate limit that arrives with the fence of a read', () =>
    withAgent(async (cluster, { server, client }) => {
      await cluster.json(server, 'PUT /kv/color', 'blue');
      await cluster.json(client, 'GET /kv/color?stale');
      const repair = cluster.network.cut(server.machine, client.machine);
      await cluster.json(server, 'PUT /config', LIMIT);
      const first = cluster.ask(client, 'GET /kv/color');
      await cluster.timeline.sleep(50);
      repair();
      expect((await first).status).toBe(200);
      expect((await cluster.ask(client, 'GET /kv/color')).status).toBe(isBare ? 200 : 429);
    }));

  test('gives a waiting and a new read each step of a canary rollout', () =>
    withAgent(async (cluster, { server, client }) => {
      await cluster.json(server, 'PUT /kv/color', 'stable');
      for (const [step, value] of [
        [`propose/color?first=node%3D${client.name}`, 'canary'],
        ['withdraw/color', 'stable'],
      ]) {
        const { index } = await cluster.ask(client, 'GET /kv/color?raw');
        const waiting = cluster.ask(client, `GET /kv/color?raw&index=${index}`);
        await cluster.timeline.sleep(1_000);
        await cluster.json(server, `PUT /key-change/${step}`, value);
        expect([(await cluster.ask(client, 'GET /kv/color?raw')).text, (await waiting).text]).toEqual([value, value]);
      }
    }));

  test('keeps a topic that is in use during a scan of large values, and gets no large prefix', () =>
    withAgent(async (cluster, { server, client, metric }) => {
      const scanned = Array.from({ length: 70 }, (_, at) => `blob/${100 + at}`);
      for (const key of ['app/1', 'app/2', ...scanned])
        await cluster.json(server, `PUT /kv/${key}`, 'x'.repeat(MIB / 2));
      for (const prefix of ['app/', 'blob/10']) await cluster.json(client, `GET /kv/${prefix}?keys&stale`);
      expect(await metric('replica_cache_bytes')).toBeLessThan(2 * MIB);
      for (const key of scanned) await cluster.json(client, `GET /kv/${key}?keys`);
      server.process.kill();
      await cluster.timeline.sleep(5_000);
      expect(await cluster.json(client, 'GET /kv/app/?keys&stale')).toHaveLength(2);
    }));

  test('is bounded in bytes, also when its topics grow', () =>
    withAgent(async (cluster, { server, client, metric }) => {
      const name = 'nested-name';
      const lists = Array.from(name, (_, at) => `GET /kv/${name.slice(0, at + 1)}?keys&stale`);
      for (const list of lists) await cluster.ask(client, list);
      for (let key = 0; key < 10; key++) await cluster.json(server, `PUT /kv/${name}/${key}`, 'x'.repeat(MIB / 2));
      await cluster.timeline.sleep(20_000);
      for (const list of lists) expect(await cluster.json(client, list)).toHaveLength(10);
      const bytes = await metric('replica_cache_bytes');
      expect(bytes > 0 && bytes <= 32 * MIB).toBe(true);
      // A topic that is large from the start is not copied at all.
      await cluster.timeline.sleep(90_000);
      for (const list of lists) expect(await cluster.json(client, list)).toHaveLength(10);
      expect(await metric('replica_cache_bytes')).toBeLessThan(MIB);
    }));
});
