import { CERTIFICATE_ROOT } from '@tribune/model';
import type { Command } from '@tribune/state-store';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, indexOf, jsonOf, textOf, type Ask } from './harness/ask';

/** Endpoints without recorded conformance cases. */
let harness: Harness;
let ask: Ask;

beforeAll(async () => {
  harness = await startHarness();
  ask = asking(harness);
});
afterAll(() => harness.stop());

test('headers that current clients read', async () => {
  const read = await ask('GET /v1/catalog/nodes');
  expect(read.headers).toMatchObject({
    'x-consul-default-acl-policy': 'allow',
    'x-consul-query-backend': 'blocking-query',
  });
  const refused = await ask('POST /v1/catalog/nodes');
  expect(refused.headers['x-consul-default-acl-policy']).toBe('allow');
});

describe('txn', () => {
  const run = async (operations: unknown, query = ''): Promise<[number, Record<string, unknown>]> => {
    const answer = await ask(`PUT /v1/txn${query}`, operations as object);
    return [answer.status, jsonOf<Record<string, unknown>>(answer)];
  };

  test('results of reads have values, results of writes do not', async () => {
    const [status, body] = await run([
      { KV: { Verb: 'set', Key: 't/a', Value: 'aGk=' } },
      { KV: { Verb: 'get', Key: 't/a' } },
    ]);
    expect(status).toBe(200);
    expect(body).toMatchObject({
      Results: [{ KV: { Key: 't/a', Value: null } }, { KV: { Value: 'aGk=' } }],
      Errors: null,
    });
    expect(body).not.toHaveProperty('KnownLeader');
  });

  test.each([2n ** 53n, 2n ** 64n - 1n])('no key has the index %p', async (index) => {
    expect(textOf(await ask(`PUT /v1/kv/t/big?cas=${index}`, 'x')).trim()).toBe('false');
    expect(textOf(await ask(`PUT /v1/operator/autopilot/configuration?cas=${index}`, {})).trim()).toBe('false');
    const refused = await ask('PUT /v1/txn', `[{"KV":{"Verb":"cas","Key":"t/big","Value":"aGk=","Index":${index}}}]`);
    expect([refused.status, textOf(refused)]).toEqual([409, expect.stringContaining('index is stale')]);
  });

  test('stores no key that `/v1/kv` refuses, and still deletes it', async () => {
    const refused = await ask('PUT /v1/txn', [{ KV: { Verb: 'set', Key: '/t/b', Value: 'aGk=' } }]);
    expect([refused.status, textOf(refused)]).toEqual([
      400,
      "Invalid key in transaction: invalid key name, must not begin with '/'",
    ]);
    expect((await run([{ KV: { Verb: 'delete', Key: '/t/b' } }]))[0]).toBe(200);
  });

  test('is atomic and reports every error', async () => {
    const [status, body] = await run([
      { KV: { Verb: 'set', Key: 't/never', Value: 'aGk=' } },
      { KV: { Verb: 'cas', Key: 't/a', Index: 1 } },
      { KV: { Verb: 'get', Key: 't/none' } },
    ]);
    expect([status, body]).toEqual([
      409,
      {
        Results: null,
        Errors: [
          { OpIndex: 1, What: 'failed to set key "t/a", index is stale' },
          { OpIndex: 2, What: 'key "t/none" doesn\'t exist' },
        ],
      },
    ]);
    expect((await ask('GET /v1/kv/t/never')).status).toBe(404);
  });

  test('a read-only transaction has consistency headers', async () => {
    const [status, body] = await run([{ KV: { Verb: 'get-tree', Key: 't/' } }], '?stale');
    expect(status).toBe(200);
    expect(body).toMatchObject({ Index: 1, LastContact: 0, KnownLeader: true, ConsistencyLevel: '', Backend: 0 });
    expect((await ask('PUT /v1/txn', [])).headers).toMatchObject({ 'x-consul-knownleader': 'true' });
  });

  test('supports nodes, services and checks', async () => {
    const [status, body] = await run([
      { Node: { Verb: 'set', Node: { Node: 'tn', Address: '10.0.0.1' } } },
      { Service: { Verb: 'set', Node: 'tn', Service: { ID: 'ts', Service: 'ts', Port: 1 } } },
      { Check: { Verb: 'set', Check: { Node: 'tn', CheckID: 'tc', Name: 'tc', Status: 'passing', ServiceID: 'ts' } } },
    ]);
    expect(status).toBe(200);
    expect(body.Results).toMatchObject([
      { Node: { Node: 'tn' } },
      { Service: { ID: 'ts' } },
      { Check: { CheckID: 'tc' } },
    ]);
    expect(jsonOf<object[]>(await ask('GET /v1/health/service/ts?passing'))).toHaveLength(1);
  });

  test('reads are not validated, also in a transaction with writes', async () => {
    const [, body] = await run([
      { KV: { Verb: 'lock', Key: 'mixed' } },
      { Service: { Verb: 'get', Node: 'nobody', Service: { ID: 'x' } } },
      { Node: { Verb: 'get', Node: { Node: 'nobody', ID: 'no uuid' } } },
    ]);
    expect(body.Errors).toMatchObject([{ OpIndex: 0, What: 'missing session' }, { OpIndex: 1 }, { OpIndex: 2 }]);
  });

  test.each([
    [[{ KV: { Verb: 'nope', Key: 'a' } }], 'unknown KV verb "nope"'],
    [[{ KV: { Verb: 'set', Key: '' } }], 'Must provide key'],
    [
      [{ Service: { Verb: 'frob', Node: 'n', Service: { ID: 'x' } } }],
      'Must provide service name (Service.Service) when service ID is provided',
    ],
  ])('%j is an error', async (operations, what) => {
    const [status, body] = await run(operations);
    expect([status, body.Errors]).toEqual([409, [{ OpIndex: 0, What: what }]]);
  });
});

test('a deregistration may have an address, as old clients send', async () => {
  const answer = await ask('PUT /v1/catalog/deregister', { Node: 'nobody', Address: '10.0.0.1', ServiceID: 'x' });
  expect([answer.status, textOf(answer).trim()]).toEqual([200, 'true']);
});

describe('operator', () => {
  test('Autopilot configuration: defaults, update and compare-and-set', async () => {
    const read = async (): Promise<Record<string, unknown>> =>
      jsonOf(await ask('GET /v1/operator/autopilot/configuration'));
    expect(await read()).toMatchObject({
      CleanupDeadServers: true,
      LastContactThreshold: '200ms',
      MaxTrailingLogs: 250,
    });
    expect(
      textOf(
        await ask('PUT /v1/operator/autopilot/configuration', {
          CleanupDeadServers: false,
          LastContactThreshold: '300ms',
        }),
      ).trim(),
    ).toBe('true');
    const { ModifyIndex, ...set } = await read();
    expect(set).toMatchObject({ CleanupDeadServers: false, LastContactThreshold: '300ms', MaxTrailingLogs: 250 });
    expect(textOf(await ask('PUT /v1/operator/autopilot/configuration?cas=1', {})).trim()).toBe('false');
    expect(textOf(await ask(`PUT /v1/operator/autopilot/configuration?cas=${String(ModifyIndex)}`, {})).trim()).toBe(
      'true',
    );
    await ask('PUT /v1/operator/autopilot/configuration', { LastContactThreshold: null, MaxTrailingLogs: null });
    expect(await read()).toMatchObject({ LastContactThreshold: '0s', MaxTrailingLogs: 250 });
  });

  test.each([
    [
      'PUT /v1/operator/autopilot/configuration?cas=abc',
      'Error parsing cas value: strconv.ParseUint: parsing "abc": invalid syntax',
      '{}',
    ],
    [
      'PUT /v1/operator/autopilot/configuration',
      'Error parsing autopilot config: time: missing unit in duration "5"',
      '{"LastContactThreshold":"5"}',
    ],
    [
      'DELETE /v1/operator/raft/peer',
      "Must specify either ?id with the server's ID or ?address with IP:port of peer to remove",
      '',
    ],
    ['DELETE /v1/operator/raft/peer?id=a&address=b', 'Must specify only one of ?id or ?address', ''],
  ])('%s: %s', async (line, sentence, body) => {
    const answer = await ask(line, body);
    expect([answer.status, textOf(answer)]).toEqual([400, sentence]);
  });

  test('the Raft configuration and the health of its servers', async () => {
    expect(jsonOf(await ask('GET /v1/operator/raft/configuration'))).toMatchObject({
      Servers: [{ Leader: true, Voter: true, ProtocolVersion: '3' }],
      Index: 0,
    });
    const health = await ask('GET /v1/operator/autopilot/health');
    expect([health.status, jsonOf(health)]).toMatchObject([
      200,
      { Healthy: true, FailureTolerance: 0, Servers: [{ SerfStatus: 'alive', Version: '1.8.7' }] },
    ]);
    const state = jsonOf<{ Leader: string }>(await ask('GET /v1/operator/autopilot/state'));
    expect(state).toMatchObject({
      Healthy: true,
      FailureTolerance: 0,
      OptimisticFailureTolerance: 0,
      Servers: { [state.Leader]: { Name: 'local', NodeStatus: 'alive', Status: 'leader', NodeType: 'voter' } },
      Voters: [state.Leader],
    });
  });

  test('usage by service kind', async () => {
    const fresh = await startHarness();
    const askFresh = asking(fresh);
    const services = [
      { ID: 'web1', Service: 'web' },
      { ID: 'web2', Service: 'web', Port: 1, Connect: { Native: true } },
      { Service: 'web-proxy', Kind: 'connect-proxy', Port: 1, Proxy: { DestinationServiceName: 'web' } },
    ];
    for (const Service of services)
      await askFresh('PUT /v1/catalog/register', { Node: 'n', Address: '1.1.1.1', Service });
    const usage = await askFresh('GET /v1/operator/usage');
    expect(jsonOf(usage)).toMatchObject({
      Usage: {
        dc1: {
          Services: 3,
          ServiceInstances: 4,
          ConnectServiceInstances: { 'connect-native': 1, 'connect-proxy': 1, 'mesh-gateway': 0 },
          BillableServiceInstances: 2,
          Nodes: 2,
        },
      },
      Index: indexOf(usage),
      ConsistencyLevel: 'leader',
    });
    expect(jsonOf(await askFresh('GET /v1/operator/usage?stale'))).toMatchObject({ ConsistencyLevel: 'stale' });
    await fresh.stop();
  });

  test.each(['/v1/operator/usage', '/v1/exported-services', '/v1/imported-services'])(
    '%s ignores the datacenter',
    async (path) => {
      const answer = await ask(`GET ${path}?dc=unknown`);
      expect(answer.status).toBe(200);
      expect(jsonOf(answer)).toEqual(jsonOf(await ask(`GET ${path}`)));
    },
  );
});

describe('filters', () => {
  const filtered = async (path: string, filter: string): Promise<unknown> =>
    jsonOf(await ask(`GET ${path}?filter=${encodeURIComponent(filter)}`));

  test('of services apply to their instances', async () => {
    for (const [ID, Tag] of Object.entries({ f1: 'a', f2: 'b' }))
      await ask('PUT /v1/catalog/register', {
        Node: `node-${ID}`,
        Address: '10.0.0.1',
        NodeMeta: { rack: ID },
        Service: { ID, Service: 'filtered', Tags: [Tag] },
      });
    expect(await filtered('/v1/catalog/services', 'ServiceName == filtered')).toEqual({ filtered: ['a', 'b'] });
    expect(await filtered('/v1/catalog/services', 'NodeMeta.rack == f2')).toEqual({ filtered: ['b'] });
    expect(await filtered('/v1/catalog/services', 'a in ServiceTags')).toEqual({ filtered: ['a'] });
    expect(textOf(await ask('GET /v1/catalog/services?filter=Bogus==1'))).toContain('Selector "Bogus" is not valid');
  });

  test.each([
    ['Tags.dc == dc1', 1],
    ['Tags["dc"] == dc2', 0],
    ['Status == 1 and "127" in Addr', 1],
    ['Port == 1', 0],
  ])('of members: %s', async (filter, count) => {
    expect(await filtered('/v1/agent/members', filter)).toHaveLength(count);
  });
});

test('the WAN pool has no segments, but the command line asks for all', async () => {
  expect((await ask('GET /v1/agent/members?wan=1&segment=_all')).status).toBe(200);
  expect((await ask('GET /v1/agent/members?wan=1&segment=a')).status).toBe(400);
});

describe('events', () => {
  // The Lamport times of events count from the start.
  let harness: Harness;
  let ask: Ask;
  beforeEach(async () => {
    harness = await startHarness();
    ask = asking(harness);
  });
  afterEach(() => harness.stop());

  test('a fired event is listed, and its id gives the index', async () => {
    const fired = jsonOf<{ ID: string; LTime: number }>(
      await ask('PUT /v1/event/fire/deploy?node=^conf-node$', 'payload'),
    );
    expect(fired.LTime).toBe(0);
    const list = await ask('GET /v1/event/list?name=deploy');
    expect(jsonOf(list)).toMatchObject([
      { ID: fired.ID, Payload: 'cGF5bG9hZA==', NodeFilter: '^conf-node$', LTime: 2 },
    ]);
    expect(list.headers['x-consul-index']).toMatch(/^\d+$/);
  });

  test('a blocking query returns at the next event', async () => {
    await ask('PUT /v1/event/fire/one');
    const index = (await ask('GET /v1/event/list')).headers['x-consul-index'];
    const waiting = ask(`GET /v1/event/list?index=${index}&wait=30s`);
    await ask('PUT /v1/event/fire/elsewhere?node=other');
    await ask('PUT /v1/event/fire/two');
    const names = jsonOf<{ Name: string }[]>(await waiting).map(({ Name }) => Name);
    expect(names[names.length - 1]).toBe('two');
    expect(names).not.toContain('elsewhere');
  });

  test.each([
    ['/v1/event/fire/', 400, 'Missing name'],
    ['/v1/event/fire/x?node=%5B', 500, 'Invalid node filter: error parsing regexp: missing closing ]: `[`'],
    ['/v1/event/fire/x?tag=a', 500, 'Cannot provide tag filter without service filter'],
  ])('%s', async (target, status, sentence) => {
    const answer = await ask(`PUT ${target}`);
    expect([answer.status, textOf(answer)]).toEqual([status, sentence]);
  });
});

describe('coordinates', () => {
  const coord = { Vec: [0.1, 0, 0, 0, 0, 0, 0, 0], Error: 1.5, Adjustment: 0, Height: 0.001 };

  test('an update is returned by node and in the list', async () => {
    expect((await ask('PUT /v1/coordinate/update', { Node: 'conf-node', Coord: coord })).status).toBe(200);
    const row = { Node: 'conf-node', Segment: '', Coord: coord };
    expect(jsonOf(await ask('GET /v1/coordinate/node/conf-node'))).toEqual([row]);
    expect(jsonOf(await ask('GET /v1/coordinate/nodes'))).toEqual([row]);
    expect(jsonOf(await ask('GET /v1/coordinate/nodes?segment=other'))).toEqual([]);
  });

  test('a node without one is 404 with an index', async () => {
    const missing = await ask('GET /v1/coordinate/node/nobody');
    expect([missing.status, textOf(missing), indexOf(missing) >= 1]).toEqual([404, '', true]);
  });

  test('datacenters come from the WAN pool', async () => {
    expect(jsonOf(await ask('GET /v1/coordinate/datacenters'))).toMatchObject([
      { Datacenter: 'dc1', AreaID: 'wan', Coordinates: [{ Node: 'conf-node' }] },
    ]);
  });

  test.each([{ Node: 'x', Coord: { Vec: [1] } }, {}])('%j is an incompatible coordinate', async (body) => {
    const answer = await ask('PUT /v1/coordinate/update', body);
    expect([answer.status, textOf(answer)]).toEqual([500, 'incompatible coordinate']);
  });
});

describe('unsupported features', () => {
  test.each([
    ['GET /v1/connect/ca/roots', 500, 'Connect must be enabled in order to use this endpoint'],
    ['GET /v1/connect/intentions', 500, 'Connect must be enabled in order to use this endpoint'],
    ['GET /v1/connect/intentions/match', 500, "required query parameter 'by' not set"],
    ['GET /v1/connect/intentions/match?by=x', 500, "'by' parameter must be one of 'source' or 'destination'"],
    ['GET /v1/connect/intentions/match?by=source', 500, "required query parameter 'name' not set"],
    ['GET /v1/query/8f246b77-f3e1-ff88-5b48-8ec93abf3e05', 404, 'Query not found'],
    ['GET /v1/query/nope', 500, 'failed prepared query lookup: index error: UUID must be 36 characters'],
    ['GET /v1/query/x/execute', 404, 'Query not found'],
  ])('%s', async (line, status, sentence) => {
    const answer = await ask(line);
    expect([answer.status, textOf(answer)]).toEqual([status, sentence]);
  });

  test('a list of nothing is empty', async () => {
    expect(jsonOf(await ask('GET /v1/query'))).toEqual([]);
  });
});

describe('Connect CA roots', () => {
  const root = {
    id: 'ab:cd',
    clusterId: 'c1',
    serialNumber: String(2n ** 159n - 1n),
    certificate: 'PEM\n',
    notAfter: new Date(Date.now() + 10.5 * 86_400_000).toISOString(),
    isActive: true,
  };
  const created: Command = { type: 'entry-set', kind: CERTIFICATE_ROOT, name: root.id, value: JSON.stringify(root) };

  test('are served once the leader has created them', async () => {
    const meshed = await startHarness({ connect: true });
    const askMeshed = asking(meshed);
    const early = await askMeshed('GET /v1/connect/ca/roots');
    expect([early.status, textOf(early)]).toEqual([500, 'CA has not finished initializing']);
    meshed.state.apply(created);
    const answer = await askMeshed('GET /v1/connect/ca/roots');
    expect(jsonOf(answer)).toMatchObject({
      ActiveRootID: 'ab:cd',
      TrustDomain: 'c1.consul',
      Roots: [{ ID: 'ab:cd', Active: true, IntermediateCerts: null, DaysRemaining: 10, ModifyIndex: indexOf(answer) }],
    });
    expect(textOf(answer)).toContain('"SerialNumber": 18446744073709551615');
    const pem = await askMeshed('GET /v1/connect/ca/roots?pem=true');
    expect([textOf(pem), pem.headers['content-type'], pem.headers['x-consul-index']]).toEqual([
      'PEM\n',
      'application/pem-certificate-chain',
      undefined,
    ]);
    expect((await askMeshed('GET /v1/connect/ca/roots?pem=maybe')).status).toBe(400);

    await askMeshed('GET /v1/agent/connect/ca/roots');
    const cached = await askMeshed('GET /v1/agent/connect/ca/roots');
    expect([cached.headers['x-cache'], jsonOf(cached)]).toEqual(['HIT', jsonOf(answer)]);
    await meshed.stop();
  });

  test('are an error on a server without Connect; a client asks the servers', async () => {
    expect((await ask('GET /v1/agent/connect/ca/roots')).status).toBe(500);
    const client = await startHarness({ server: false });
    client.state.apply(created);
    expect((await asking(client)('GET /v1/agent/connect/ca/roots')).status).toBe(200);
    await client.stop();
  });
});

test('without a leader a default read fails, a stale one answers', async () => {
  const alone = await startHarness({ leaderHoldMs: 100 });
  const askAlone = asking(alone);
  await askAlone('PUT /v1/kv/a', 'x');
  alone.state.setLeading(false);
  const answer = await askAlone('GET /v1/kv/a');
  expect([answer.status, textOf(answer)]).toEqual([500, 'No cluster leader']);
  const stale = await askAlone('GET /v1/kv/a?stale&raw');
  expect([stale.status, textOf(stale), stale.headers['x-consul-knownleader']]).toEqual([200, 'x', 'false']);
  expect(textOf(await askAlone('GET /v1/status/leader')).trim()).toBe('""');
  const write = await askAlone('PUT /v1/kv/a', 'y');
  expect([write.status, textOf(write)]).toEqual([500, 'No cluster leader']);
  await alone.stop();
});

test('requests are counted by route, method and status', async () => {
  await ask('GET /v1/kv/counted');
  expect(await harness.metrics.expose()).toMatch(
    /tribune_catalog_api_requests_total\{route="\/v1\/kv\/",method="GET",status="404"\} \d+/,
  );
});

describe('validation of registrations', () => {
  test.each(['catalog/register', 'catalog/deregister', 'internal/service-virtual-ip'])(
    '%s has no namespaces',
    async (path) => {
      const text = textOf(await ask(`PUT /v1/${path}`, { Namespace: 'x' }));
      const reason = 'json: unknown field "Namespace" - Namespaces are a Consul Enterprise feature';
      expect(text).toBe(`Request decode failed: ${reason}`);
    },
  );

  const proxy = (upstreams: object[]): object => ({
    Node: 'n',
    Address: 'a',
    Service: {
      Service: 'g',
      Kind: 'connect-proxy',
      Port: 1,
      Proxy: { DestinationServiceName: 'x', Upstreams: upstreams },
    },
  });
  const db = { DestinationName: 'q', LocalBindPort: 5 };

  test.each([
    [[{}], 'upstream destination name cannot be empty'],
    [[{ DestinationName: 'q' }], 'upstream local bind port or local socket path must be defined and nonzero'],
    [[{ ...db, DestinationType: 'zz' }], 'unknown upstream destination type: "zz"'],
    [
      [db, { ...db, LocalBindPort: 6 }],
      'upstreams cannot contain duplicates of [type="", name="q", partition="", namespace="", peer="", datacenter=""]',
    ],
    [
      [db, { ...db, DestinationName: 'r' }],
      'upstreams cannot contain duplicates by local bind address and port or unix path; "127.0.0.1:5" is specified twice',
    ],
  ])('%j', async (upstreams, problem) => {
    const answer = await ask('PUT /v1/catalog/register', proxy(upstreams));
    expect([answer.status, textOf(answer)]).toEqual([500, `1 error occurred:\n\t* ${problem}\n\n`]);
  });

  test.each([
    [{ GRPC: 'a', HTTP: 'b', Interval: '5s' }, 'grpc'],
    [{ HTTP: 'a' }, ''],
    [{ HTTP: 'a', Interval: '5s' }, 'http'],
    [{ TTL: '5s', HTTP: 'b' }, 'ttl'],
    [{ AliasNode: 'x', TCP: 'c', Interval: '5s' }, 'tcp'],
    [{ AliasService: 'x' }, 'alias'],
    [{ ScriptArgs: ['x'], DockerContainerID: 'x' }, 'script'],
    [{ ScriptArgs: ['x'], DockerContainerID: 'x', Interval: '1s' }, 'docker'],
  ])('a check defined by %j has type %j', async (definition, type) => {
    const check = { CheckID: 'z', Name: 'z', Definition: definition };
    await ask('PUT /v1/catalog/register', { Node: 'types', Address: 'a', Check: check });
    expect(jsonOf(await ask('GET /v1/health/node/types'))).toMatchObject([{ Type: type }]);
  });

  test('invalid weights are replaced by the defaults', async () => {
    await ask('PUT /v1/catalog/register', {
      Node: 'w',
      Address: 'a',
      Service: { Service: 'w', Weights: { Passing: 0, Warning: 0 } },
    });
    expect(jsonOf(await ask('GET /v1/catalog/service/w'))).toMatchObject([
      { ServiceWeights: { Passing: 1, Warning: 1 } },
    ]);
  });

  const created = async (body: object): Promise<{ Node: string; NodeChecks: string[]; LockDelay: number }> => {
    const { ID } = jsonOf<{ ID: string }>(await ask('PUT /v1/session/create', body));
    return jsonOf<never[]>(await ask(`GET /v1/session/info/${ID}`))[0]!;
  };

  test('only a session without Node is on the node of the agent', async () => {
    const { Node } = await created({});
    expect(await created({ Node: null })).toMatchObject({ Node, NodeChecks: ['serfHealth'] });
    const refused = await ask('PUT /v1/session/create', { Node: '', Behavior: 'unknown' });
    expect([refused.status, textOf(refused)]).toEqual([500, 'Must provide Node']);
  });

  test.each([
    [null, 15e9],
    ['2s', 2e9],
    [2, 2e9],
    [5000, 5000],
    [true, 0],
  ])('LockDelay %p is %p ns', async (LockDelay, ns) => {
    expect(await created({ LockDelay })).toMatchObject({ LockDelay: ns });
  });

  test('a session with legacy Checks also has serfHealth', async () => {
    const checks = async (body: object): Promise<string[]> => (await created(body)).NodeChecks;
    await ask('PUT /v1/catalog/register', {
      Node: 'conf-node',
      SkipNodeUpdate: true,
      Check: { CheckID: 'own', Name: 'own', Status: 'passing' },
    });
    expect(await checks({ Checks: ['own'] })).toEqual(['own', 'serfHealth']);
    expect(await checks({ NodeChecks: ['own'] })).toEqual(['own']);
    expect(await checks({ Checks: ['own'], NodeChecks: [] })).toEqual([]);
    expect(await checks({ NodeChecks: null })).toBeNull();
    expect(await checks({ Checks: null })).toEqual([]);
  });
});
