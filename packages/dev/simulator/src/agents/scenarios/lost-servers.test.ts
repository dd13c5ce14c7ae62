import type { Cluster } from '../cluster';
import { createToken, NAMESPACE, TOKENS, withCluster, withFederation } from '../outside-jest';

const [OLD, NEW, SPARE] = ['10.1.0.1', '10.1.0.2', '10.1.0.50'];

/** The service `db` of an external node, as the clients of one agent see it. */
async function databaseIn(cluster: Cluster, isBare = false) {
  const { clients, timeline } = cluster;
  const [server, agent] = [cluster.servers[0], cluster.clientAgents[0]];
  const Namespace = isBare ? undefined : NAMESPACE;
  const place = (Address: string, Service: object = { Service: 'db' }) =>
    cluster.json(server, 'PUT /catalog/register', { Node: 'ext', Address, Service: { ...Service, Namespace } });
  async function http(token: string, path: string): Promise<string | number> {
    const { status, text } = await clients.http(agent, { path, token });
    return status === 200 ? (/10\.1\.0\.\d+/.exec(text)?.[0] ?? 'none') : status;
  }
  async function dns(name: string): Promise<string> {
    const { code, addresses } = await clients.resolve(agent, `${name}.consul`);
    return addresses.join() || code;
  }
  /** This token may not read the sidecar, so servers respond to it. */
  async function narrowToken(): Promise<string> {
    const Rules = 'service "db" { policy = "read" } node_prefix "" { policy = "read" }';
    await cluster.json(server, 'PUT /acl/policy', { Name: 'narrow', Namespace, Rules });
    const body = { Namespace, Policies: [{ Name: 'narrow' }] };
    return (await cluster.json<{ SecretID: string }>(server, 'PUT /acl/token', body)).SecretID;
  }
  await place(OLD);
  await place(OLD, { Service: 'db-proxy', Kind: 'connect-proxy', Port: 2, Proxy: { DestinationServiceName: 'db' } });
  await cluster.json(server, 'POST /query', { Name: 'nearest', Service: { Service: 'db', Namespace } });
  const narrow = isBare ? '' : await narrowToken();
  const readers = [
    () => dns(isBare ? 'db.service' : `db.service.${NAMESPACE}.ns`),
    () => http(TOKENS.application, '/health/service/db?stale'),
    () => http(TOKENS.application, '/catalog/service/db?cached'),
    () => http(narrow, '/health/service/db?stale'),
    () => http(narrow, '/health/service/db?cached&passing'),
  ];
  const all = () => Promise.all(readers.map((read) => read()));
  return {
    server,
    agent,
    narrow,
    readers,
    place,
    http,
    dns,
    all,
    async expectFor(spanMs: number, address: string): Promise<void> {
      for (const endMs = timeline.nowMs + spanMs; timeline.nowMs < endMs; await timeline.sleep(900))
        expect(await all()).toEqual(readers.map(() => address));
    },
    async restartAgent(): Promise<void> {
      await agent.stop('SIGQUIT');
      agent.start();
      await timeline.sleep(2_500);
    },
  };
}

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

const register = (body) => ['PUT /catalog/register', { Node: 'ext', Address: OLD, ...body }];
const check = (CheckID, Status) => ({
  Check: { CheckID, Name: CheckID, Status, ServiceID: 'db', Namespace: NAMESPACE },
});
const PRIMARY = { Service: 'db', Tags: ['primary'], Namespace: NAMESPACE };
const CHANGES = {
  nothing: register({}),
  metadata: register({ NodeMeta: { a: 'b' }, Service: { ...PRIMARY, Meta: { a: 'b' } } }),
  'passing check': register(check('other', 'passing')),
  output: register({ Check: { ...check('up', 'passing').Check, Output: 'still up' } }),
  address: register({ Address: NEW }),
  port: register({ Service: { ...PRIMARY, Port: 9 } }),
  status: register(check('up', 'critical')),
  warning: register(check('up', 'warning')),
  'lost tag': register({ Service: { Service: 'db', Namespace: NAMESPACE } }),
  'reused ID': register({ Service: { ...PRIMARY, ID: 'db', Service: 'vault', Port: 9 } }),
  'node like a check': register({ Node: 'ext up', Address: 'critical' }),
  'service in capitals': register({ Service: { ...PRIMARY, ID: 'db', Service: 'DB', Port: 9 } }),
  'removed check': ['PUT /catalog/deregister', { Node: 'ext', CheckID: 'up', Namespace: NAMESPACE }],
  'new check': register(check('other', 'critical')),
  removal: ['PUT /catalog/deregister', { Node: 'ext', ServiceID: 'db', Namespace: NAMESPACE }],
  'lost node': ['PUT /catalog/deregister', { Node: 'ext' }],
};

test.each([
  ...['nothing', 'address', 'port', 'removal', 'lost node'].map((change) => [change, '/catalog/node/ext']),
  ['status', '/health/checks/db'],
  ['status', '/health/state/any'],
  ['new check', '/health/state/critical'],
  ['status', 'db.service'],
  ['removal', 'db.service'],
  ['address', '/query/nearest/execute'],
  ['port', 'nearest.query'],
  ['warning', '/health/service/db?passing'],
  ['warning', '/health/checks/db'],
  ['lost tag', '/catalog/service/db'],
  ['removed check', '/query/nearest/execute'],
  ['reused ID', '/catalog/node/ext'],
  ['service in capitals', '/catalog/node/ext'],
  ['node like a check', '/catalog/nodes'],
  ['output', 'nearest.query, without a token'],
  ['status', '/query/nearest/execute'],
  ['removal', 'nearest.query'],
  ['removal', '/catalog/service/db'],
  ['removal', 'db.service, by a server'],
  ['metadata', 'db.service'],
  ['passing check', 'db.service'],
  ['output', '/health/service/db?tag=none'],
  ['output', '/health/connect/db'],
])('stored answers after a change (%s) that a reader of %s has seen', (change, witness) =>
  withCluster({ seed: 1, servers: 1, clientAgents: 1 }, async (cluster) => {
    const { clients, timeline } = cluster;
    const db = await databaseIn(cluster);
    const reader = witness === '/catalog/node/ext' ? TOKENS.application : db.narrow;
    const [{ ID }] = await cluster.json(db.server, 'GET /query');
    const Service = { Service: 'db', Namespace: NAMESPACE, Tags: ['primary'] };
    await cluster.json(db.server, `PUT /query/${ID}`, { Name: 'nearest', Service });
    await cluster.json(db.server, ...register({ Service: PRIMARY, ...check('up', 'passing') }));
    await cluster.json(db.server, ...register({ Node: 'spare', Address: SPARE, Service: PRIMARY }));
    const resolve = async (name) =>
      (await db.dns(name.replace(/service$/, `service.${NAMESPACE}.ns`))).split(',').sort().join();
    const status = async (token, path) => (await clients.http(db.agent, { path, token })).status;
    const execute = async () => {
      const { text } = await clients.http(db.agent, {
        path: '/query/nearest/execute?stale',
        token: TOKENS.application,
      });
      return JSON.parse(text)
        .Nodes.map(({ Node, Service }) => Node.Address + (Service.Port ? `:${Service.Port}` : ''))
        .sort()
        .join();
    };
    const answers = async (knownService?) => ({
      query: await resolve('nearest.query'),
      executed: await execute(),
      service: knownService ?? (await resolve('db.service')),
      response: await status(db.narrow, '/health/service/db?stale'),
      node: await resolve('ext.node'),
      reverse: (await clients.lookUp(db.agent, { type: 'PTR', name: '1.0.1.10.in-addr.arpa' })).records.length,
    });
    if (witness.endsWith('by a server')) {
      const rule = `namespace "${NAMESPACE}" { service "db" { policy = "read" } }`;
      const Token = '00000000-0000-4000-8000-000000000091';
      await createToken(
        cluster,
        'dns-of-db',
        `${rule} node_prefix "" { policy = "read" } query "nearest" { policy = "read" }`,
        Token,
      );
      await cluster.ask(db.agent, 'PUT /agent/token/dns', { Token });
    }
    await timeline.sleep(500);
    const both = `${OLD},${SPARE}`;
    const before = { query: both, executed: both, service: both, response: 200, node: OLD, reverse: 1 };
    // The first lookup of a service cannot tell what has been removed before.
    expect(await answers(witness.endsWith('by a server') ? both : undefined)).toEqual(before);
    // This response replaces the stored one.
    await status(TOKENS.application, '/query/nearest/execute');
    await timeline.sleep(6_000);
    // It then follows nothing.
    await db.restartAgent();
    await cluster.json(db.server, ...CHANGES[change]);
    await timeline.sleep(500);
    const setDnsToken = (Token) =>
      witness.endsWith('without a token') && cluster.ask(db.agent, 'PUT /agent/token/dns', { Token });
    await setDnsToken('anonymous');
    await (witness.startsWith('/')
      ? status(reader, `${witness}${witness.includes('?') ? '&' : '?'}stale`)
      : resolve(witness.split(',')[0]));
    await timeline.sleep(100);
    await setDnsToken(TOKENS.dns);
    db.server.process.kill();
    await timeline.sleep(3_000);

    const after = await answers();
    const ofNode = change === 'address' || change === 'lost node';
    if (change === 'nothing' || change === 'removed check') return expect(after).toEqual(before);
    if (['metadata', 'passing check', 'output', 'warning', 'node like a check', 'service in capitals'].includes(change))
      return expect(after).toMatchObject({ query: both, executed: both, node: OLD, reverse: 1 });
    const kept = { address: `${NEW},${SPARE}`, port: both }[change] ?? SPARE;
    expect(after).toMatchObject({ query: kept, executed: change === 'port' ? `${OLD}:9,${SPARE}` : kept });
    // A query may have left the instance out for other reasons.
    if (witness.includes('query') && !['address', 'port'].includes(change)) return;
    expect(after).toMatchObject({
      service: witness.startsWith('db.service') ? SPARE : witness === 'nearest.query' ? expect.any(String) : 'SERVFAIL',
      // Any token may read the rows that DNS has loaded.
      response: witness === 'db.service' ? 200 : 500,
      node: ofNode ? 'SERVFAIL' : OLD,
      reverse: ofNode ? 0 : 1,
    });
  }),
);

const FAILS = 'SERVFAIL';
const REPLACED = [CHANGES.removal, register({ Node: 'spare', Address: SPARE, Service: PRIMARY })];
const SELECTIONS = [
  [{}, [CHANGES.warning], OLD],
  [{}, [CHANGES['lost tag']], OLD],
  [{ IgnoreCheckIDs: ['up'] }, [CHANGES.status], OLD],
  [{ IgnoreCheckIDs: ['other'] }, [CHANGES['new check']], FAILS],
  [{ OnlyPassing: true }, [CHANGES.warning], 'none'],
  [{ Tags: ['PRIMARY'] }, [CHANGES['lost tag']], 'none'],
  [{ Tags: ['!canary'] }, [register({ Service: { ...PRIMARY, Tags: ['canary'] } })], FAILS],
  [{ Failover: { NearestN: 1 } }, [CHANGES.status], FAILS],
  [{ threshold: 0.5 }, [CHANGES.status], FAILS],
  [{ threshold: 0.3, hasSpare: true }, [CHANGES.status], SPARE],
  [{ OnlyPassing: true }, [register(check('other', 'warning'))], 'none'],
  [{ Tags: ['canary'] }, [], 'none'],
  [{ IgnoreCheckIDs: ['up'], status: 'critical' }, [CHANGES['removed check']], OLD],
  [{}, REPLACED, FAILS],
  [{ Tags: ['later'] }, [register({ Service: { ...PRIMARY, Tags: ['later'] } })], FAILS],
];

test.each([...SELECTIONS.map((row) => [...row, false]), [{ IgnoreCheckIDs: ['up'] }, [CHANGES.status], OLD, true]])(
  'a stored query applies its own conditions: %j, case %#',
  ({ threshold, hasSpare, status = 'passing', ...conditions }, changes, expected, isBare) =>
    withCluster({ seed: 1, servers: 1, clientAgents: 1, ...(isBare && { hasAcls: false }) }, async (cluster) => {
      const { clients, timeline } = cluster;
      const db = await databaseIn(cluster, isBare);
      const write = (line, body) =>
        cluster.json(
          db.server,
          line,
          isBare ? JSON.parse(JSON.stringify(body, (key, value) => (key === 'Namespace' ? undefined : value))) : body,
        );
      await write(...register({ Service: PRIMARY, ...check('up', status) }));
      if (hasSpare) await write(...REPLACED[1]);
      await write('POST /query', { Name: 'q', Service: { Service: 'db', Namespace: NAMESPACE, ...conditions } });
      if (threshold)
        await write('PUT /config', {
          Kind: 'service-defaults',
          Name: 'db',
          Namespace: NAMESPACE,
          ProtectionThreshold: threshold,
        });
      const token = isBare ? '' : TOKENS.application;
      const answers = async () => {
        const { status, headers, text } = await clients.http(db.agent, { path: '/query/q/execute?cached', token });
        expect(headers).not.toHaveProperty('x-tribune-conditions');
        const executed =
          status === 200
            ? JSON.parse(text)
                .Nodes.map(({ Node }) => Node.Address)
                .join() || 'none'
            : FAILS;
        return [executed, (await db.dns('q.query')).replace(/NXDOMAIN|NOERROR/, 'none')];
      };
      await timeline.sleep(500);
      await answers();
      await timeline.sleep(6_000);
      await db.restartAgent();
      for (const change of changes) await write(...change);
      await timeline.sleep(500);
      await db.http(token, '/health/service/db?stale');
      await timeline.sleep(100);
      db.server.process.kill();
      await timeline.sleep(3_000);
      expect(await answers()).toEqual([expected, expected]);
    }),
);

const DOWN = { Check: { CheckID: 'up', Name: 'up', Status: 'critical', ServiceID: 'db' } };
const ABROAD = [
  // The change, who sees it, and then the answers of HTTP, of the service's name, and of a query that fails over.
  [{}, ['/health/checks/db', '/health/connect/db', '/health/node/far', '/catalog/service/db'], [OLD, OLD, OLD]],
  [{}, ['db.service.dc2'], [OLD, OLD, OLD]],
  [{ Address: NEW }, ['db.service.dc2'], [500, NEW, NEW]],
  [{ Address: NEW }, ['db.query'], [500, FAILS, NEW]],
  [DOWN, ['/health/service/db?passing'], [500, FAILS, FAILS]],
  [undefined, ['db.service.dc2'], [500, 'NXDOMAIN', FAILS]],
];

test.each(ABROAD)('answers about another datacenter after the change %j, seen by %j', (change, witnesses, expected) =>
  withFederation(
    { seed: 1, servers: 1, clientAgents: 1, hasPeer: false, hasTenants: false },
    async ({ primary, secondary, timeline }) => {
      const [agent, far] = [primary.clientAgents[0], { Node: 'far', Address: OLD, Service: { Service: 'db' } }];
      const write = (line, body) => secondary.json(secondary.servers[0], line, { ...far, ...body });
      const ask = async (name) => {
        if (!name.startsWith('/'))
          return primary.clients.resolve(agent, `${name}.consul`).then((one) => one.addresses.join() || one.code);
        const path = `${name}${name.includes('?') ? '&' : '?'}dc=dc2`;
        const { status, text } = await primary.clients.http(agent, { path, token: TOKENS.application });
        return status === 200 ? /10\.1\.0\.\d+/.exec(text)?.[0] : status;
      };
      const answers = () => Promise.all(['/health/service/db?stale', 'db.service.dc2', 'db.query'].map(ask));
      await write('PUT /catalog/register', { Check: { ...DOWN.Check, Status: 'passing' } });
      await primary.json(primary.servers[0], 'POST /query', {
        Name: 'db',
        Service: { Service: 'db', Failover: { Datacenters: ['dc2'] } },
      });
      expect(await answers()).toEqual([OLD, OLD, OLD]);
      await timeline.sleep(6_000);
      await agent.stop('SIGQUIT');
      agent.start();
      await timeline.sleep(2_500);
      await write('PUT /catalog/register', { Node: 'other', Service: undefined });
      await write(change ? 'PUT /catalog/register' : 'PUT /catalog/deregister', change ?? { Service: undefined });
      for (const witness of witnesses) await ask(witness);
      await timeline.sleep(100);
      primary.servers[0].process.kill();
      await timeline.sleep(3_000);
      expect(await answers()).toEqual(
        expected.map((one) => (one === 'NXDOMAIN' ? expect.stringMatching(/NXDOMAIN|SERVFAIL/) : one)),
      );
    },
  ),
);

const PLACES = { here: '', datacenter: '&dc=dc2', peer: '&peer=dc9' };
const RECOVERY = { Check: { ...DOWN.Check, Status: 'passing' } };
const OTHER = { Service: { Service: 'new' } };
const METADATA = { Service: { Service: 'db', Meta: { version: '2' } } };

test.each([
  // The place, the stored path, the change, who sees it, and the status of the stored path in the outage.
  ['here', '/health/service/db?passing', RECOVERY, '/health/checks/db?', 500],
  ['peer', '/health/service/db?passing', RECOVERY, '/catalog/service/db?', 500],
  ['datacenter', '/health/service/db?passing', RECOVERY, '/health/checks/db?', 500],
  ['datacenter', '/health/service/db?passing', RECOVERY, 'db.service.dc2', 500],
  ['datacenter', '/health/service/db?passing', {}, '/health/checks/db?', 200],
  ['datacenter', '/health/service/db?passing', {}, '/health/service/db?merge-central-config', 200],
  ['datacenter', '/health/service/db?', METADATA, '/catalog/service/db?tag=none', 500],
  ['peer', '/health/service/db?', METADATA, '/health/service/db?pretty', 500],
  ['here', '/health/service/db?passing', OTHER, '/catalog/node/far?', 200],
  ['datacenter', '/health/service/db?passing', OTHER, '/catalog/node/far?', 200],
  [
    'datacenter',
    '/health/checks/db?',
    { ...OTHER, Check: { Name: 'new', ServiceID: 'new' } },
    '/health/checks/db?pretty',
    200,
  ],
  ['datacenter', '/health/services?service=db', OTHER, '/health/services?service=new', 200],
  ['datacenter', '/health/service/db?', METADATA, '/health/service/db?merge-central-config', 500],
  ['datacenter', '/catalog/services?', OTHER, '/catalog/services?pretty', 500],
])('a stored response (%s, %s) after the change %j, seen by %s', (place, stored, change, witness, expected) =>
  withFederation(
    { seed: 1, servers: 1, clientAgents: 1, hasPeer: place === 'peer', hasTenants: false },
    async ({ primary, secondary, peer, timeline }) => {
      const [agent, source] = [primary.clientAgents[0], { here: primary, datacenter: secondary, peer }[place]];
      const write = (line, body) => source.json(source.servers[0], line, body);
      const put = (Node, body) =>
        write('PUT /catalog/register', { Node, Address: OLD, Service: { Service: 'db' }, ...body });
      // This token may not read the sidecar, so the agent stores responses for it, and no rows.
      const token = '00000000-0000-4000-8000-000000000092';
      await createToken(primary, 'db', 'service "db" { policy = "read" } node_prefix "" { policy = "read" }', token);
      const ask = async (path, mode = '&stale') => {
        if (!path.startsWith('/')) return primary.clients.resolve(agent, `${path}.consul`);
        const request = { path: path + mode + PLACES[place], token: place === 'here' ? token : TOKENS.application };
        return (await primary.clients.http(agent, request)).status;
      };
      await put('spare', {
        Service: { Service: 'db-proxy', Kind: 'connect-proxy', Port: 2, Proxy: { DestinationServiceName: 'db' } },
      });
      await put('spare');
      await put('far', DOWN);
      const Services = [{ Name: 'db', Consumers: [{ Peer: 'dc1' }] }];
      if (place === 'peer') await write('PUT /config', { Kind: 'exported-services', Name: 'default', Services });
      await timeline.sleep(3_000);
      expect(await ask(stored)).toBe(200);
      await write('PUT /config', { Kind: 'service-defaults', Name: 'db' });
      await timeline.sleep(6_000);
      await agent.stop('SIGQUIT');
      agent.start();
      await put('far', change);
      await timeline.sleep(3_000);
      await ask(witness, '');
      await timeline.sleep(100);
      primary.servers[0].process.kill();
      await timeline.sleep(3_000);
      expect(await ask(stored)).toBe(expected);
    },
  ),
);

test('queries that reach other places keep their results while nothing concerns them', () =>
  withFederation(
    { seed: 1, servers: 1, clientAgents: 1, hasTenants: false, settings: { translate_wan_addrs: true } },
    async ({ primary, secondary, peer, timeline }) => {
      const json = (cluster, ...request) => cluster.json(cluster.servers[0], ...request);
      const far = (Tags) => ({
        Node: 'far',
        Address: OLD,
        TaggedAddresses: { wan: NEW },
        Service: { Service: 'db', Tags },
      });
      const Services = [{ Name: 'db', Consumers: [{ Peer: 'dc1' }] }];
      for (const cluster of [secondary, peer]) await json(cluster, 'PUT /catalog/register', far([]));
      await json(peer, 'PUT /config', { Kind: 'exported-services', Name: 'default', Services });
      await json(secondary, 'POST /query', { Name: 'there', Service: { Service: 'db' } });
      for (const [Name, target] of Object.entries({ wan: { Datacenter: 'dc2' }, peered: { Peer: 'dc9' } }))
        await json(primary, 'POST /query', { Name, Service: { Service: 'db', Failover: { Targets: [target] } } });
      await timeline.sleep(3_000);
      const [agent, token] = [primary.clientAgents[0], TOKENS.application];
      const ask = async (name) => {
        if (!name.startsWith('/')) return (await primary.clients.resolve(agent, `${name}.consul`)).addresses.join();
        const { status, text } = await primary.clients.http(agent, { path: `${name}&stale`, token });
        return status === 200 ? /"Address": ?"([\d.]+)/.exec(text)?.[1] : status;
      };
      const names = [
        '/query/wan/execute?',
        '/query/there/execute?dc=dc2',
        'wan.query',
        'peered.query',
        '/query/peered/execute?',
      ];
      const answers = () => Array.fromAsync(names, ask);
      const before = await answers();
      expect(before).toEqual([NEW, NEW, NEW, expect.stringMatching(/^10/), expect.stringMatching(/^10/)]);
      await json(secondary, 'PUT /catalog/register', far(['other']));
      await ask('db.service.dc2');
      await timeline.sleep(100);
      primary.servers[0].process.kill();
      await timeline.sleep(3_000);
      expect(await answers()).toEqual(before);
    },
  ));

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
