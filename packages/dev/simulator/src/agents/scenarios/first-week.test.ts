import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { TOKENS, withCluster } from '../outside-jest';

async function tokenWith(cluster: Cluster, Name: string, Rules: string, Namespace?: string): Promise<string> {
  const [server] = cluster.servers as [SimAgent];
  await cluster.json(server, 'PUT /acl/policy', { Name, Rules, Namespace });
  const body = { Description: Name, Namespace, Policies: [{ Name }] };
  return (await cluster.json<{ SecretID: string }>(server, 'PUT /acl/token', body)).SecretID;
}

/** Returns the lines of one token without their times. */
async function denialsOf(cluster: Cluster, agent: SimAgent, description: string, token?: string): Promise<string[]> {
  const { code, printed } = await cluster.command(agent, 'acl denials', token);
  expect([code, printed]).toEqual([0, expect.not.stringContaining('did not respond')]);
  const own = printed.split('\n\n').find((part) => part.split('\n')[0]!.includes(description)) ?? '';
  return [...own.matchAll(/ ago +(.*)/g)].map(([, line]) => line!.replace(/ +/g, ' ')).sort();
}

test.each([
  ['combined', 1],
  ['all-apart', 3],
] as const)('one command shows the denials of every agent and interface, with the layout %s', (layout, seed) =>
  withCluster({ seed, layout, clientAgents: 1, sizes: 'default' }, async (cluster) => {
    const { clients, servers, namespace } = cluster;
    const [agent] = cluster.clientAgents as [SimAgent];
    const rules = 'key_prefix "app/" { policy = "read" } key "app/secret" { policy = "deny" }';
    const token = await tokenWith(cluster, 'narrow', rules, namespace);
    for (const key of ['app/color', 'app/secret'])
      await cluster.insist({ method: 'PUT', path: `/kv/${key}`, token: TOKENS.application, body: 'x' }, agent);
    await cluster.json(servers[0]!, 'PUT /catalog/register', {
      Node: 'n',
      Address: '10.9.9.9',
      Service: { Service: 'db' },
    });
    await cluster.json(servers[0]!, 'PUT /catalog/register', {
      Node: 'n',
      Address: '10.9.9.9',
      Service: { Service: 'mq' },
    });
    const { ID } = await cluster.json<{ ID: string }>(servers[0]!, 'GET /acl/policy/name/dns');
    await cluster.json(servers[0]!, `PUT /acl/policy/${ID}`, {
      Name: 'dns',
      Rules: 'node_prefix "" { policy = "read" }',
    });
    await cluster.timeline.sleep(3_000);

    await clients.http(agent, { method: 'PUT', path: '/kv/app/color', token, body: 'y' });
    await clients.http(agent, { method: 'PUT', path: '/agent/service/register', token, body: { Name: 'web' } });
    await clients.http(servers[1]!, { path: '/kv/app/?recurse', token });
    await clients.http(servers[2]!, { path: '/operator/raft/configuration', token });
    await clients.call(agent, { service: 'tribune.kv.v1.KV', method: 'Get', token, request: { key: 'other' } });
    const watch = {
      service: 'tribune.catalog.v1.Catalog',
      method: 'Watch',
      token,
      request: { service: 'later' },
    } as const;
    const watching = new AbortController();
    await clients.stream(agent, watch, watching.signal, (stream) => stream.on('data', () => watching.abort()));
    expect((await clients.resolve(servers[1]!, 'db.service.consul')).code).toBe('NXDOMAIN');
    expect((await clients.resolve(agent, 'mq.service.consul')).code).toBe('NXDOMAIN');
    await cluster.timeline.sleep(3_000);

    expect(await denialsOf(cluster, agent, '(narrow)')).toEqual([
      'denied key "app/color" { policy = "write" }',
      'denied key "other" { policy = "read" }',
      'denied operator = "read"',
      'denied service "web" { policy = "write" }',
      'filtered key "app/secret" { policy = "read" } # the policy narrow denies it',
      'filtered node_prefix "" { policy = "read" }',
      'filtered service "later" { policy = "read" }',
    ]);
    const { AccessorID } = JSON.parse((await clients.http(agent, { path: '/acl/token/self', token: TOKENS.dns })).text);
    expect(await denialsOf(cluster, agent, AccessorID)).toEqual([
      'filtered service "db" { policy = "read" }',
      'filtered service "mq" { policy = "read" }',
    ]);

    const { printed: ofDefault } = await cluster.command(agent, 'acl denials -namespace=default');
    expect([AccessorID, '(narrow)', 'did not respond'].map((part) => ofDefault.includes(part))).toEqual([
      true,
      false,
      false,
    ]);
    for (const server of servers) {
      const scrape = await clients.http(server, { path: '/metrics', isOutsideApi: true, token: TOKENS.operator });
      expect([scrape.status, scrape.text.includes('app/secret')]).toEqual([200, false]);
    }
    const auditor = await tokenWith(cluster, 'auditor', 'acl = "read" key "other" { policy = "read" }', namespace);
    const { printed } = await cluster.command(agent, 'acl denials -format=json', auditor);
    expect(printed).toMatch('"Name": "other"');
    for (const hidden of ['app/', 'web', 'later', AccessorID, token]) expect(printed).not.toMatch(hidden);
    expect(await cluster.command(agent, 'acl denials', token)).toMatchObject({ code: 1 });

    const policy = await cluster.json<{ ID: string }>(servers[0]!, `GET /acl/policy/name/narrow?ns=${namespace}`);
    const wider = { Name: 'narrow', Namespace: namespace, Rules: 'key_prefix "" { policy = "write" }' };
    await cluster.json(servers[0]!, `PUT /acl/policy/${policy.ID}`, wider);
    await cluster.timeline.sleep(1_000);
    expect((await denialsOf(cluster, agent, '(narrow)')).join()).not.toMatch('key');
  }),
);

test('a new cluster has no denials, and notes those whose responses name no permission', () =>
  withCluster({ seed: 1, clientAgents: 0 }, async (cluster) => {
    const [server] = cluster.servers as [SimAgent];
    expect((await cluster.command(server, 'acl denials -token-id anonymous')).printed).not.toMatch('acl = ');
    const Sources = [{ Name: 'web', Action: 'allow' }];
    await cluster.json(server, 'PUT /config', { Kind: 'service-intentions', Name: 'db', Sources });
    const { ID } = await cluster.json<{ ID: string }>(server, 'POST /query', { Name: 'q', Service: { Service: 'db' } });
    await cluster.json(server, 'PUT /txn', [{ KV: { Verb: 'set', Key: 'hidden' } }]);
    await cluster.json(server, 'PUT /catalog/register', {
      Node: 'n',
      Address: '10.9.9.9',
      Service: { Service: 'db' },
    });
    await tokenWith(cluster, 'foreign', '', cluster.namespace);
    const token = await tokenWith(cluster, 'narrow', 'acl = "read" service "own" { policy = "write" }');
    const pair = '/connect/intentions/exact?source=web&destination=db';
    for (const path of ['/connect/intentions', pair, '/query', `/query/${ID}`, '/acl/tokens?ns=*'])
      await cluster.clients.http(server, { path, token });
    await cluster.clients.http(server, { method: 'DELETE', path: pair, token });
    for (const [path, body] of [
      ['/txn', [{ KV: { Verb: 'get-tree', Key: 'hid' } }]],
      ['/txn', [{ Service: { Verb: 'set', Node: 'n', Service: { ID: 'db', Service: 'own' } } }]],
    ] as const)
      await cluster.clients.http(server, { method: 'PUT', path, token, body });
    expect(await denialsOf(cluster, server, '(narrow)')).toEqual([
      'denied query "q" { policy = "read" }',
      'denied service "db" { policy = "read", intentions = "read" }',
      'denied service "db" { policy = "read", intentions = "write" }',
      'denied service "db" { policy = "write" }',
      'filtered key "hidden" { policy = "read" }',
      'filtered namespace "other" { acl = "read" }',
      `filtered namespace "${cluster.namespace}" { acl = "read" }`,
      'filtered query "q" { policy = "read" }',
      'filtered service "db" { policy = "read", intentions = "read" }',
    ]);
  }));

test('what a search, a list of locks and the history leave out is noted', () =>
  withCluster({ seed: 1, clientAgents: 0 }, async (cluster) => {
    const [server] = cluster.servers as [SimAgent];
    const { ID } = await cluster.json<{ ID: string }>(server, 'PUT /session/create', {});
    await cluster.json(server, `PUT /kv/held?acquire=${ID}`, 'x');
    const paths = [
      '/search?q=held',
      '/session/locks',
      `/session/locks/${server.name}`,
      '/events',
      '/kv/?recurse&at=0s',
    ];
    for (const [place, path] of paths.entries()) {
      const token = await tokenWith(
        cluster,
        `reader-${place}`,
        'key_prefix "" { policy = "list" } key "held" { policy = "deny" } service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }',
      );
      await cluster.clients.http(server, { path, token });
      expect([path, await denialsOf(cluster, server, `(reader-${place})`)]).toEqual([
        path,
        expect.arrayContaining([expect.stringMatching(/^filtered key "held"/)]),
      ]);
    }
  }));

test.each(['combined', 'apart'] as const)('status follows a cluster into an outage, with the layout %s', (layout) =>
  withCluster({ seed: 1, layout, clientAgents: 1 }, async (cluster) => {
    const [agent] = cluster.clientAgents as [SimAgent];
    const token = await tokenWith(cluster, 'status', 'operator = "read"');
    const status = () => cluster.command(agent, 'status', token);
    await cluster.timeline.sleep(15_000);
    expect(await status()).toEqual({ code: 2, printed: expect.stringMatching(/Problems:\n +No backup[^\n]*\n$/) });
    await cluster.insist({ path: '/snapshot', token: TOKENS.operator }, agent);
    await cluster.timeline.sleep(1_000);
    const well = /tolerance: +1\nVersions: +\S+ on 4 agents\nNext certificate: .* expires in[^]*All is well/;
    expect(await status()).toEqual({ code: 0, printed: expect.stringMatching(well) });
    expect(await cluster.command(agent, 'status', TOKENS.application)).toEqual({
      code: 1,
      printed: expect.stringMatching(/Could not be read:\n.*operator:read/),
    });
    const leader = await cluster.leader();
    agent.machine.losePower();
    await cluster.timeline.sleep(30_000);
    expect(await cluster.command(leader, 'status', token)).toEqual({
      code: 2,
      printed: expect.stringMatching(/Problems:\n +A client agent has failed[^\n]*\n$/),
    });
    await cluster.command(leader, `force-leave ${agent.name}`);
    await cluster.until('that all is well', async () => (await cluster.command(leader, 'status', token)).code === 0);
    agent.start();
    await cluster.timeline.sleep(10_000);
    for (const server of cluster.servers) if (server !== leader) server.machine.losePower();
    await cluster.timeline.sleep(30_000);
    expect(await status()).toEqual({
      code: 2,
      printed: expect.stringMatching(/^Leader: +none[^]*Last backup: +\d[^]*no leader[^]*does not respond/),
    });
  }),
);
