import { AgentProcess, eventually } from '@tribune/testkit';
import {
  openLog,
  openStream,
  readDns,
  readGrpc,
  readHttp,
  readRoutes,
  statusOf,
  targetsOf,
  type Reader,
  type Responses,
} from './readers';
import {
  createAdministrator,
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
  const common = { acl, enable_debug: true, connect: { enabled: true } };
  server = (await AgentProcess.create('s0', { ...common, server: true, bootstrap_expect: 1 })).start();
  client = (
    await AgentProcess.create('c0', {
      ...common,
      retry_join: [`127.0.0.1:${server.ports.serf_lan}`],
      retry_interval: '1s',
    })
  ).start();
  await Promise.all([server.ready(), client.ready()]);
  await server.accepts(ROOT);
  for (const agent of [server, client]) await agent.registered(ROOT);
  await createTeam(server, TEAMS.at(-1)!, false);
  await server.process.prints(/all servers support the commands of this version/);
  await manage(server, 'PUT', 'operator/tenancy', { Enabled: true });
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

test('a prepared query finds the instances of the tenant that it names, for tokens that may read them', async () => {
  const create = (query: object) => manage(server, 'POST', 'query', query);
  for (const [at, { partition, namespace, canary }] of TEAMS.entries()) {
    const Service = { Service: 'queried', Partition: partition, Namespace: namespace };
    const registration = { Node: 'queried', Address: '127.0.0.8', Service: { Service: 'queried', Tags: [canary] } };
    await manage(server, 'PUT', `catalog/register?${queryOf({ partition, namespace })}`, registration);
    await create({ Name: `q${at}`, Service });
    await create({ Name: `described${at}`, Service: { ...Service, Tags: [canary] } });
  }
  await create({ Name: 'any-', Template: { Type: 'name_prefix_match' }, Service: { Service: '${name.suffix}' } });
  const targetsFor = (at: number) => [`q${at}/execute`, `described${at}/explain`].map((end) => `/v1/query/${end}?`);
  const forged = `/v1/query/any-${encodeURIComponent('\x1fdefault\x1fab\x1fqueried')}/execute?`;
  for (const [at, team] of TEAMS.entries()) {
    const targets = ['/v1/query?', ...TEAMS.flatMap((_, other) => targetsFor(other))];
    for (const agent of [server, client]) {
      const responses = await readHttp(inToken(team, agent), targets);
      expect([leaksIn(responses, team), withOwn(responses, team)]).toEqual([[], 1]);
    }
    const asRoot = await readHttp(inQuery(TEAMS[0]!, client), targetsFor(at));
    expect([leaksIn(asRoot, team), withOwn(asRoot, team)]).toEqual([[], 2]);
  }
  const [[, text]] = await readHttp(inQuery(TEAMS[0]!, client), [forged]);
  expect(foreignCanaries(text, [])).toEqual([]);
});

describe('peerings', () => {
  const [exporting, neighbor, inEu] = TEAMS as [Team, Team, Team];
  const OF_PEERINGS = ['peerings?', 'peering/web?', 'exported-services?', 'internal/ui/exported-services?peer=web'].map(
    (path) => `/v1/${path}`,
  );
  let remote: AgentProcess;
  beforeAll(async () => {
    const settings = { server: true, bootstrap: true, connect: { enabled: true }, tenancy: { enabled: true } };
    remote = await (await AgentProcess.create('remote', settings)).start().ready();
    await eventually('its tenants', () => remote.http.json('/v1/namespaces'));
    for (const { partition, namespace, canary } of [exporting, inEu]) {
      const Services = [{ Name: '*', Namespace: namespace, Consumers: [{ Peer: 'web' }] }];
      await manage(server, 'PUT', `config?partition=${partition}`, {
        Kind: 'exported-services',
        Name: partition,
        Services,
      });
      const peering = { PeerName: 'web', Partition: partition, Meta: { owner: canary } };
      const token = JSON.parse(await manage(server, 'POST', 'peering/token', peering));
      if (partition === 'default') await manage(remote, 'POST', 'peering/establish', { PeerName: 'origin', ...token });
    }
  });
  afterAll(() => remote.dispose());

  test('are seen only in their partition, and not by the token of a team', async () => {
    for (const team of [exporting, inEu]) {
      const responses = await readHttp(inQuery(team, client), OF_PEERINGS, 3);
      expect([leaksIn(responses, team), withOwn(responses, team)]).toEqual([[], OF_PEERINGS.length]);
    }
    for (const team of TEAMS)
      for (const query of ['', ...TEAMS.map(queryOf)])
        expect(leaksIn(await readHttp({ ...inToken(team, client), query }, OF_PEERINGS), team)).toEqual([]);
  });

  test('give a peer only the exported namespace', async () => {
    const read = (namespace: string, ...paths: string[]) =>
      readHttp(
        { agent: remote, query: `peer=origin&ns=${namespace}`, headers: {} },
        paths.map((path) => `/v1/${path}?`),
      );
    const paths = ['health/service/web', `health/service/${exporting.canary}`];
    await eventually('the import', async () => withOwn(await read(exporting.namespace, ...paths), exporting) === 2);
    for (const namespace of [exporting.namespace, neighbor.namespace, 'default', '*']) {
      const responses = await read(
        namespace,
        ...paths,
        'catalog/services',
        'peerings',
        `catalog/node-services/${NODE}`,
      );
      expect(leaksIn(responses, exporting)).toEqual([]);
    }
  });
});

const OF_THE_CLUSTER = [
  'GET /v1/snapshot',
  'PUT /v1/snapshot',
  'POST /v1/snapshot/plan',
  'GET /v1/agent/monitor',
  'GET /v1/agent/metrics/stream',
  'GET /v1/agent/host',
  'GET /v1/operator/keyring',
  'GET /debug/pprof/heap',
  'GET /debug/pprof/profile',
];

test('snapshots, logs and profiles are refused to teams, and to the administrators of a namespace or partition', async () => {
  const owners = [TEAMS[0]!, TEAMS[2]!, { partition: 'eu', namespace: 'default' }];
  const administrators = await Promise.all(owners.map((owner) => createAdministrator(server, owner)));
  const allowed: string[] = [];
  for (const { token, ...own } of [...TEAMS, ...administrators])
    for (const agent of [server, client])
      for (const query of ['', queryOf(own), queryOf(TEAMS.at(-1)!)])
        for (const line of OF_THE_CLUSTER) {
          const status = await statusOf({ agent, query, headers: { 'X-Consul-Token': token } }, line);
          if (status !== 403) allowed.push(`${queryOf(own)} at ${agent.name}: ${line}?${query}: ${status}`);
        }
  expect(allowed).toEqual([]);
  expect(await statusOf(inQuery(TEAMS.at(-1)!, client), 'GET /v1/snapshot')).toBe(200);
});

test('the most detailed log stream has no stored name', async () => {
  const log = await openLog(inQuery(TEAMS.at(-1)!, client));
  await populate(server, client, TEAMS[0]!);
  await manage(client, 'PUT', `agent/service/register?${queryOf(TEAMS[0]!)}`, { Name: 'last-line' });
  expect(hasMarker(await log('a/last-line'))).toBe(false);
});

test('no log line has a stored name', () => {
  const lines = [server, client].flatMap(({ process }) => process.output.split('\n'));
  expect(lines.filter(hasMarker)).toEqual([]);
});
