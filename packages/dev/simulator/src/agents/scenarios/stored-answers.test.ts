import { createToken, NAMESPACE, TOKENS, withCluster, withFederation } from '../outside-jest';
import { databaseIn, NEW, OLD, SPARE } from './database';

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
    if (change === 'nothing') return expect(after).toEqual(before);
    if (change === 'removed check') return expect(after).toEqual({ ...before, response: 500 });
    if (['metadata', 'passing check', 'output', 'warning', 'node like a check', 'service in capitals'].includes(change))
      return expect(after).toMatchObject({ query: both, executed: both, node: OLD, reverse: 1 });
    const kept = { address: `${NEW},${SPARE}`, port: both }[change] ?? SPARE;
    expect(after).toMatchObject({ query: kept, executed: change === 'port' ? `${OLD}:9,${SPARE}` : kept });
    // A query may have left the instance out for other reasons.
    if (witness.includes('query') && !['address', 'port'].includes(change)) return;
    const isTakenOver = ['address', 'port', 'status'].includes(change) || witness.startsWith('db.service');
    expect(after).toMatchObject({
      service: isTakenOver ? kept : witness === 'nearest.query' ? expect.any(String) : 'SERVFAIL',
      // Any token may read the rows that DNS has loaded.
      response: witness === 'db.service' ? 200 : 500,
      node: { address: NEW, 'lost node': 'SERVFAIL' }[change] ?? OLD,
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
  [{ OnlyPassing: true }, [CHANGES.warning], FAILS],
  [{ Tags: ['PRIMARY'] }, [CHANGES['lost tag']], FAILS],
  [{ Tags: ['!canary'] }, [register({ Service: { ...PRIMARY, Tags: ['canary'] } })], FAILS],
  [{ Failover: { NearestN: 1 } }, [CHANGES.status], FAILS],
  [{ threshold: 0.5 }, [CHANGES.status], FAILS],
  [{ threshold: 0.3, hasSpare: true }, [CHANGES.status], SPARE],
  [{ OnlyPassing: true }, [register(check('other', 'warning'))], FAILS],
  [{ Tags: ['canary'] }, [], FAILS],
  [{ IgnoreCheckIDs: ['up'], status: 'critical' }, [CHANGES['removed check']], OLD],
  [{}, REPLACED, FAILS],
  [{ status: 'critical' }, [CHANGES['removed check']], FAILS],
  [{}, [CHANGES.metadata], OLD],
  [{ ServiceMeta: { v: '1' } }, [CHANGES.metadata], FAILS],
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
      await write(...register({ Service: { ...PRIMARY, Meta: { v: '1' } }, ...check('up', status) }));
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
  [{ Address: NEW }, ['db.query'], [500, NEW, NEW]],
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
const END_OF_CHECK = { CheckID: 'up' };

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
  ['here', '/health/service/db?passing', RECOVERY, '/health/state/any?', 500],
  ['datacenter', '/health/service/db?passing', END_OF_CHECK, 'db.service.dc2', 500],
  ['datacenter', '/health/service/db?passing', {}, 'db.service.dc2', 200],
  ['datacenter', '/health/checks/db?filter=Status==passing', RECOVERY, '/health/node/far?', 500],
  ['datacenter', '/health/service/db?', METADATA, '/catalog/node/far?', 500],
  ['datacenter', '/catalog/services?', OTHER, '/catalog/node/far?', 500],
  ['datacenter', '/catalog/services?', METADATA, '/catalog/node/far?', 200],
  ['peer', '/health/service/db?passing', {}, '/catalog/service/db?', 200],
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
      await (change === END_OF_CHECK
        ? write('PUT /catalog/deregister', { Node: 'far', ...change })
        : put('far', change));
      await timeline.sleep(3_000);
      await ask(witness, '');
      await timeline.sleep(100);
      primary.servers[0].process.kill();
      await timeline.sleep(3_000);
      expect(await ask(stored)).toBe(expected);
    },
  ),
);

test.each([
  ['&limit=1', '', ['a', 'b'], 500],
  ['', '&limit=1', ['a', 'b'], 500],
  ['', '&limit=1', [], 2],
  ['', '&limit=5', ['a'], 1],
])('a query (%s) after another execution (%s), without the instances %j', (stored, witness, failed, expected) =>
  withFederation(
    { seed: 1, servers: 1, clientAgents: 1, hasPeer: false, hasTenants: false },
    async ({ primary, secondary, timeline }) => {
      const put = (cluster, Node, body) =>
        cluster.json(cluster.servers[0], 'PUT /catalog/register', {
          Node,
          Address: OLD,
          Service: { Service: 'db' },
          ...body,
        });
      const execute = async (parameters) => {
        const request = { path: `/query/db/execute?stale${parameters}`, token: TOKENS.application };
        const { status, text } = await primary.clients.http(primary.clientAgents[0], request);
        return status === 200 ? JSON.parse(text).Nodes.length : status;
      };
      await Promise.all([put(primary, 'a'), put(primary, 'b'), put(secondary, 'far')]);
      const Service = { Service: 'db', Failover: { Datacenters: ['dc2'] } };
      await primary.json(primary.servers[0], 'POST /query', { Name: 'db', Service });
      await execute(stored);
      await timeline.sleep(6_000);
      await primary.clientAgents[0].stop('SIGQUIT');
      primary.clientAgents[0].start();
      for (const node of failed) await put(primary, node, DOWN);
      await timeline.sleep(3_000);
      expect(await execute(witness)).toBe(1);
      await timeline.sleep(100);
      primary.servers[0].process.kill();
      await timeline.sleep(3_000);
      expect(await execute(stored)).toBe(expected);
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
