import { eventually } from '@tribune/testkit';
import { AgentProcess } from '../../src/agent-process';
import { openStream, readDns, readGrpc, readHttp, readRoutes, targetsOf, type Reader, type Responses } from './readers';
import {
  createTeam,
  foreignCanaries,
  hasMarker,
  manage,
  NODE,
  populate,
  queryOf,
  ROOT,
  TEAMS,
  type Team,
} from './tenants';
import { randomWrites } from './writers';

let server: AgentProcess;
let client: AgentProcess;
let routes: readonly string[];

beforeAll(async () => {
  const acl = { enabled: true, default_policy: 'deny', tokens: { initial_management: ROOT, agent: ROOT, dns: ROOT } };
  const common = { acl, connect: { enabled: true } };
  server = (await AgentProcess.create('s0', { ...common, server: true, bootstrap_expect: 1 })).start();
  client = (
    await AgentProcess.create('c0', {
      ...common,
      retry_join: [`127.0.0.1:${server.ports.serf_lan}`],
      retry_interval: '1s',
    })
  ).start();
  await Promise.all([server.ready(), client.ready()]);
  await eventually('the leader has created the management token', () => manage(server, 'GET', 'acl/token/self'));
  await createTeam(server, TEAMS.at(-1)!, false);
  await eventually('tenants are on', () =>
    manage(server, 'PUT', 'operator/tenancy', { Enabled: true }).then(() => true),
  );
  for (const team of TEAMS.slice(0, -1)) await createTeam(server, team);
  await eventually('the client agent knows', () => manage(client, 'GET', 'agent/services?ns=a').then(() => true));
  for (const team of TEAMS) await populate(server, client, team);
  routes = await readRoutes(server);
});
afterAll(() => Promise.all([client.dispose(), server.dispose()]));

/** The management token may read everything, so only the tenant of the request keeps other tenants out of its responses. */
const inQuery = (team: Team, agent: AgentProcess): Reader => ({
  agent,
  query: queryOf(team),
  headers: { 'X-Consul-Token': ROOT },
});
const inHeaders = ({ partition, namespace }: Team, agent: AgentProcess, token = ROOT): Reader => ({
  agent,
  query: '',
  headers: { 'X-Consul-Token': token, 'X-Consul-Partition': partition, 'X-Consul-Namespace': namespace },
});
const inToken = ({ token }: Team, agent: AgentProcess): Reader => ({
  agent,
  query: '',
  headers: { 'X-Consul-Token': token },
});

const leaksIn = (responses: Responses, ...allowed: Team[]): readonly string[] =>
  responses.flatMap(([asked, text]) =>
    [...foreignCanaries(text, allowed), ...(hasMarker(text) ? ['the marker'] : [])].map(
      (found) => `${asked} has ${found}`,
    ),
  );
const withOwn = (responses: Responses, { canary }: Team): number =>
  responses.filter(([, text]) => text.includes(canary) || text.includes(btoa(canary))).length;

describe.each(TEAMS)('the tenant $partition/$namespace', (team) => {
  const neighbor = TEAMS[(TEAMS.indexOf(team) + 1) % TEAMS.length]!;

  test('finds its own objects on the read routes, and none of another, also in the caches', async () => {
    const targets = targetsOf(routes, team);
    for (const [reader, times] of [
      [inQuery(team, server), 1],
      [inHeaders(team, client), 1],
      [inToken(team, client), team === TEAMS[0] ? 3 : 1],
    ] as const) {
      const responses = await readHttp(reader, targets, times);
      expect(leaksIn(responses, team)).toEqual([]);
      expect(withOwn(responses, team)).toBeGreaterThan(45);
    }
  });

  test('finds nothing of another tenant by naming it, its objects, or all namespaces', async () => {
    const targets = targetsOf(routes, neighbor);
    for (const query of [queryOf(neighbor), queryOf({ ...neighbor, namespace: '*' })])
      expect(leaksIn(await readHttp({ ...inToken(team, client), query }, targets), team)).toEqual([]);
    expect(leaksIn(await readGrpc(inHeaders(neighbor, server, team.token)), team)).toEqual([]);
  });

  test('has only its own objects in gRPC and DNS', async () => {
    for (const reader of [inHeaders(team, server), inHeaders(team, client), inToken(team, client)]) {
      const responses = await readGrpc(reader);
      expect([leaksIn(responses, team), withOwn(responses, team)]).toEqual([[], 9]);
    }
    for (const agent of [server, client]) {
      const responses = await readDns(agent, team);
      expect(leaksIn(responses, team)).toEqual([]);
      // The agents are in the default partition, to which no other has exported anything.
      expect(withOwn(responses, team) > 0).toBe(team.partition === 'default');
    }
  });
});

test('all namespaces are those of one partition', async () => {
  const reader = { ...inQuery(TEAMS[0]!, client), query: 'ns=*' };
  const responses = await readHttp(reader, targetsOf(routes, TEAMS[0]!));
  expect(leaksIn(responses, ...TEAMS.filter(({ partition }) => partition === 'default'))).toEqual([]);
  expect(withOwn(responses, TEAMS[1]!)).toBeGreaterThan(10);
});

test('event streams have the snapshots and changes of one tenant', async () => {
  const readers = TEAMS.flatMap((team) =>
    [inQuery(team, server), inToken(team, client)].map((reader) => ({ team, reader })),
  );
  const streams = await Promise.all(readers.map(({ reader }) => openStream(reader)));
  for (const team of TEAMS) {
    await manage(server, 'DELETE', `kv/app/?recurse&${queryOf(team)}`);
    await manage(server, 'PUT', `catalog/deregister?${queryOf(team)}`, { Node: NODE, ServiceID: team.canary });
    await populate(server, client, team);
  }
  for (const team of TEAMS) await manage(server, 'PUT', `kv/last?${queryOf(team)}`);
  for (const [at, { team }] of readers.entries()) {
    const responses = [['the stream', await streams[at]!('key/last')]] as const;
    expect([leaksIn(responses, team), withOwn(responses, team)]).toEqual([[], 1]);
  }
});

const STORED = [
  'kv/?recurse',
  'key-changes',
  'session/list',
  `catalog/node-services/${NODE}`,
  `health/node/${NODE}`,
  'config/service-defaults',
  'config/service-intentions',
];

const objectsOf = (team: Team): Promise<readonly string[]> =>
  Promise.all([
    ...STORED.map((path) => manage(server, 'GET', `${path}${path.includes('?') ? '&' : '?'}${queryOf(team)}`)),
    ...(team.partition === 'default' ? ['services', 'checks'] : []).map((kind) =>
      manage(client, 'GET', `agent/${kind}?${queryOf(team)}`),
    ),
  ]);

test.each(TEAMS)(
  'random writes of $partition/$namespace neither change nor reveal an object of another tenant',
  async (team) => {
    const others = TEAMS.filter((other) => other !== team);
    const before = await Promise.all(others.map(objectsOf));
    const seed = Number(process.env.ISOLATION_SEED ?? 1) + TEAMS.indexOf(team);
    let accepted = 0;
    for (const token of [team.token, ROOT]) {
      for (const { method, path, body } of randomWrites(seed, 80, team, token !== ROOT)) {
        const { status, text } = await client.http.send(method, path, body, { 'X-Consul-Token': token });
        if (status === 200) accepted++;
        expect([path, body, foreignCanaries(text, [team])]).toEqual([path, body, []]);
      }
    }
    expect(await Promise.all(others.map(objectsOf))).toEqual(before);
    expect(accepted).toBeGreaterThan(30);
    await populate(server, client, team);
  },
);

test('no log line has a stored name', () => {
  const lines = [server, client].flatMap(({ process }) => process.output.split('\n'));
  expect(lines.filter(hasMarker)).toEqual([]);
});
