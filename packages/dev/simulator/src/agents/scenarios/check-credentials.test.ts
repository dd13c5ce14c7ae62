import type * as Http from 'node:http';
import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { createToken, withCluster } from '../outside-jest';

const [WRITER, READER] = ['00000000-0000-4000-8000-0000000000a1', '00000000-0000-4000-8000-0000000000a2'];
const [HOST, PORT] = ['10.0.9.1', 9090];
const SECRET = /secret-of-/;
const request = { Header: { Authorization: ['Bearer secret-of-header'] }, Body: 'secret-of-body', Method: 'POST' };
const URL = `http://probe:secret-of-user@${HOST}:${PORT}/health?key=secret-of-query`;
const Interval = '1s';
const Output = `HTTP GET ${URL}: 200 OK Output: secret-of-query secret-of-user secret-of-header secret-of-body`;

const PATHS = [
  ...['/health/service/api', '/health/service/api?stale', '/health/service/api?cached', '/health/checks/api'],
  ...['/health/state/any', '/health/node/leased', '/health/node/outside', '/health/services', '/events'],
  ...['/health/service/api?explain', '/health/timeline/service/api', '/query/api/execute', '/query/lent/execute'],
  ...['/internal/ui/nodes', '/internal/ui/node/outside', '/internal/ui/services', '/agent/checks'],
];

/** Registers a local, a leased and an external instance, whose target repeats every request. */
async function register(cluster: Cluster, Status = 'passing'): Promise<void> {
  const [server, agent] = [cluster.servers[0], cluster.clientAgents[0]];
  const put = (path: string, body: object) => cluster.insist({ method: 'PUT', path, token: WRITER, body }, agent);
  const own = { Name: 'api', Address: HOST, Port: PORT };
  await put('/agent/service/register', { ...own, ID: 'local', Check: { ...request, HTTP: URL, Interval } });
  const leased = { ...request, HTTP: '/health?key=secret-of-query', Interval, Notes: Status };
  await put('/lease/register', { ...own, ID: 'leased', TTL: '1h', Check: leased });
  await cluster.json(server, 'PUT /catalog/register', {
    ...{ Node: 'outside', Address: HOST, NodeMeta: { 'external-node': 'true' }, Service: { ID: 'x', Service: 'api' } },
    // Earlier releases, Consul's agents and `consul-esm` write such outputs.
    Checks: ['x', ''].map((ServiceID) => ({
      ...{ CheckID: `check-${ServiceID}`, Name: 'check', ServiceID, Status, Output },
      Definition: { ...request, HTTP: URL, Interval },
    })),
  });
}

async function prepare(cluster: Cluster): Promise<void> {
  cluster.applications
    .require<typeof Http>('node:http')
    .createServer({})
    .on('request', ({ url, headers }, response) => response.end(`${url} ${headers.authorization}`))
    .listen({ port: PORT });
  const rules = (policy: string) => `service_prefix "" { policy = "${policy}" } node_prefix "" { policy = "read" }`;
  await createToken(cluster, 'writer', rules('write'), WRITER);
  await createToken(cluster, 'reader', rules('read'), READER);
  const Service = { Service: 'api' };
  await cluster.json(cluster.servers[0], 'POST /query', { Name: 'api', Service });
  await cluster.json(cluster.servers[0], 'POST /query', { Name: 'lent', Service, Token: WRITER });
  await register(cluster);
}

/** Returns the text of an event stream and of a gRPC watch, each with its snapshot and some changes. */
async function streamed(cluster: Cluster, agent: SimAgent, token: string): Promise<readonly string[]> {
  const texts = ['', ''];
  const over = new AbortController();
  const path = '/watch?topic=service:api&topic=node:outside&topic=events';
  void cluster.clients.http(agent, { path, token, signal: over.signal, received: (text) => (texts[0] += text) });
  const call = { service: 'tribune.catalog.v1.Catalog', method: 'Watch', token, request: { service: 'api' } } as const;
  void cluster.clients.stream(agent, call, over.signal, (stream) =>
    stream.on('data', (event) => (texts[1] += JSON.stringify(event))),
  );
  for (const status of ['warning', 'passing']) {
    await cluster.timeline.sleep(1_000);
    await register(cluster, status);
  }
  await cluster.timeline.sleep(1_000);
  over.abort();
  return texts;
}

test.each(['combined', 'apart'] as const)(
  'only a writer sees the credentials of a check, with the layout %s',
  (layout) =>
    withCluster({ seed: 1, clientAgents: 1, hasTenants: false, layout }, async (cluster) => {
      await prepare(cluster);
      await cluster.timeline.sleep(3_000);
      for (const agent of [cluster.servers[1], cluster.clientAgents[0]]) {
        const read = async (path: string, token = READER) => (await cluster.insist({ path, token }, agent)).text;
        // The repetitions fill the caches with the writer's responses.
        for (const path of [...PATHS, ...PATHS]) {
          await read(path, WRITER);
          expect([path, await read(path)]).toEqual([path, expect.not.stringMatching(SECRET)]);
        }
        const checks = JSON.parse(await read('/health/checks/api', WRITER));
        expect(checks.map(({ Status }) => Status)).toEqual(['passing', 'passing', 'passing']);
        expect(checks.find(({ Node }) => Node === 'leased').Definition).toMatchObject(request);
        expect(checks.find(({ Node }) => Node === 'outside').Definition).toMatchObject({ ...request, HTTP: URL });
        expect(await read('/health/checks/api')).toContain(`http://***@${HOST}:${PORT}/health?key=***`);
        // The writer of a service may not write the node's own check.
        expect(JSON.parse(await read('/health/node/outside', WRITER))[0].Definition.Body).toBe('***');

        expect(await read(`/health/checks/api?filter=${encodeURIComponent('Output contains "secret-of"')}`)).toBe('[]');
        expect(await read('/search?q=secret-of&in=outputs')).not.toContain('outside');
        const body = [{ Check: { Verb: 'get', Check: { Node: 'outside', CheckID: 'check-x' } } }];
        const transaction = async (token: string) =>
          (await cluster.insist({ method: 'PUT', path: '/txn', token, body }, agent)).text;
        expect(await transaction(WRITER)).toMatch(SECRET);
        expect(await transaction(READER)).toMatch(/^(?!.*secret-of-).*\*\*\*/s);
        for (const text of await streamed(cluster, agent, READER)) expect(text).toMatch(/^(?!.*secret-of-).*\*\*\*/s);
        for (const text of await streamed(cluster, agent, WRITER)) expect(text).toMatch(SECRET);
      }
      const [agent] = cluster.clientAgents;
      expect((await cluster.clients.resolve(agent, 'api.service.consul')).addresses).toContain(HOST);
      await cluster.insist({ path: '/health/service/api?stale', token: READER }, agent);
      for (const { machine } of cluster.servers) machine.losePower();
      await cluster.timeline.sleep(30_000);
      const stored = await cluster.clients.http(agent, { path: '/health/service/api?stale', token: READER });
      expect(stored).toMatchObject({ status: 200, text: expect.not.stringMatching(SECRET) });
      expect((await cluster.clients.resolve(agent, 'api.service.consul')).addresses).toContain(HOST);
    }),
);
