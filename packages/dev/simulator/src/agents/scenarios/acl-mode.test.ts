import { TOKENS, withCluster } from '../outside-jest';

const SHAPE = { clientAgents: 0, hasTenants: false };
const WEAKER = {
  'without `enabled`': { default_policy: 'deny' },
  'without `default_policy`': { enabled: true },
};
const ENFORCES = /enforces the cluster's ACL mode "deny"/;

const modeOf = async (cluster, at = cluster.servers[0]) => (await cluster.ask(at, 'GET /acl/mode')).text;
const stores = (cluster, value) =>
  cluster.until('the stored mode', async () => (await modeOf(cluster)) === JSON.stringify(value));
const anonymously = (cluster, agent, path = '/kv/secret?raw') => cluster.clients.http(agent, { path, token: '' });

async function restart(cluster, server, acl) {
  await server.stop('SIGQUIT');
  server.configure({ acl: { ...acl, tokens: server.settings.acl.tokens } });
  server.start();
}

async function restartInTurn(cluster, acl, servers = cluster.servers) {
  for (const server of servers) {
    await restart(cluster, server, acl);
    await cluster.insist({ path: '/catalog/nodes', token: '' }, server);
    await cluster.timeline.sleep(3_000);
  }
}

/** Asks in every way for 20 s, also with requests that wait for the rows, and returns the responses that have the secret. */
async function leaksAt(cluster, server) {
  const asked: Promise<{ text: string }>[] = [];
  for (let round = 0; round < 400; round++) {
    const path = ['/kv/secret?raw', '/kv/secret?raw&stale', '/kv/secret?raw&stale&index=1&wait=5s'][round % 3];
    asked.push(anonymously(cluster, server, path));
    await cluster.timeline.sleep(round < 200 ? 10 : 90);
  }
  return (await Promise.all(asked)).filter(({ text }) => text.includes('the password'));
}

const STALE_READS = [
  ...['/kv/secret?raw', '/kv/?recurse', '/kv/?recurse&stream', '/kv/secret?history', '/events?', '/search?q=pass'],
  ...['/catalog/services?', '/catalog/nodes?', '/health/state/any?', '/internal/ui/nodes?', '/health/services?'],
  ...[
    '/config/service-defaults?',
    '/query?',
    '/query/q/execute?',
    '/session/list?',
    '/health/timeline/service/password?',
  ],
].map((path) => `${path}&stale`);

/** Returns a server that has protected rows on its disk, and has started with these settings while the others are down. */
async function restartInOutage(cluster, acl) {
  const [server, ...others] = cluster.servers;
  const Service = { Service: 'password' };
  await cluster.json(server, 'PUT /kv/secret', 'the password');
  await cluster.json(server, 'PUT /catalog/register', { Node: 'password', Address: '10.0.9.1', Service });
  await cluster.json(server, 'PUT /config', { Kind: 'service-defaults', Name: 'password' });
  await cluster.json(server, 'PUT /session/create', { Name: 'password', NodeChecks: [] });
  await cluster.json(server, 'POST /query', { Name: 'q', Service });
  await cluster.timeline.sleep(3_000);
  for (const other of others) await other.stop('SIGQUIT');
  await restart(cluster, server, acl);
  await cluster.timeline.sleep(20_000);
  return server;
}

describe.each(Object.entries(WEAKER))('a server %s', (_name, acl) => {
  test('enforces the mode of the cluster that it joins, also as its leader', () =>
    withCluster({ seed: 1, ...SHAPE }, async (cluster) => {
      await cluster.json(cluster.servers[0], 'PUT /kv/secret', 'the password');
      await stores(cluster, { Mode: 'deny' });
      const guest = cluster.addServer('guest', { acl, log_level: 'warn' });
      expect(await leaksAt(cluster, guest)).toEqual([]);
      expect([(await anonymously(cluster, guest)).status, guest.hasPrinted(ENFORCES)]).toEqual([403, true]);
      const transfer = `POST /operator/raft/transfer-leader?id=${guest.nodeId}`;
      await cluster.until('the transfer', async () => (await cluster.ask(guest, transfer)).status === 200);
      const write = { method: 'PUT', path: '/kv/secret', body: 'changed', token: '' };
      expect((await cluster.clients.http(cluster.servers[0], write)).status).toBe(403);
    }));

  test.each(['combined', 'apart'])('enforces it after a restart in an outage, with the layout %s', (layout) =>
    withCluster({ seed: 1, ...SHAPE, layout }, async (cluster) => {
      const [server, ...others] = cluster.servers;
      await cluster.json(server, 'PUT /kv/secret', 'the password');
      await stores(cluster, { Mode: 'deny' });
      await cluster.timeline.sleep(3_000);
      for (const other of others) await other.stop('SIGQUIT');
      await restart(cluster, server, acl);
      expect(await leaksAt(cluster, server)).toEqual([]);
      for (const other of others) other.start();
      await cluster.insist({ path: '/kv/secret', token: cluster.operatorToken }, server);
      expect((await anonymously(cluster, server)).status).toBe(403);
    }),
  );

  test('refuses to join or to return while the level is held at 8', () =>
    withCluster({ seed: 1, ...SHAPE, serverSettings: { max_cluster_level: 8 } }, async (cluster) => {
      const [first, , last] = cluster.servers;
      await cluster.json(first, 'PUT /kv/secret', 'the password');
      const guest = cluster.addServer('guest', { acl });
      await restart(cluster, last, acl);
      for (const server of [last, guest]) {
        expect(await leaksAt(cluster, server)).toEqual([]);
        expect([server.process.isAlive, server.hasPrinted(/would enforce less/)]).toEqual([false, true]);
        server.failures.length = 0;
      }
      expect(await cluster.command(first, 'acl mode allow')).toMatchObject({ code: 1, printed: /level 9/ });
    }));

  test.each(['combined', 'apart'])('serves nothing in an outage at level 8, with the layout %s', (layout) =>
    withCluster({ seed: 1, ...SHAPE, layout, serverSettings: { max_cluster_level: 8 } }, async (cluster) => {
      const server = await restartInOutage(cluster, acl);
      const answers = await Promise.all(STALE_READS.map((path) => anonymously(cluster, server, path)));
      expect(STALE_READS.filter((_, at) => /password|cGFzc3dvcmQ/.test(answers[at].text))).toEqual([]);
      const paths = ['/snapshot?stale', '/agent/connect/ca/leaf/web', '/connect/ca/configuration'];
      for (const path of [...paths, '/operator/keyring', '/agent/self'])
        expect([path, (await anonymously(cluster, server, path)).status]).not.toEqual([path, 200]);
      expect((await cluster.clients.resolve(server, 'password.service.consul')).addresses).toEqual([]);
      for (const other of cluster.servers.slice(1)) other.start();
      await cluster.until('the refusal', () => server.hasPrinted(/would enforce less/));
      await server.stop('SIGQUIT');
      server.failures.length = 0;
    }),
  );
});

test('a component with weaker files than its raft-core enforces the mode of that one', () =>
  withCluster({ seed: 1, ...SHAPE, servers: 1, layout: 'apart' }, async (cluster) => {
    const [server] = cluster.servers;
    await cluster.json(server, 'PUT /kv/secret', 'the password');
    const weaker = server.add('catalog-api', { acl: {} });
    expect(await leaksAt(cluster, weaker)).toEqual([]);
    expect((await anonymously(cluster, weaker, '/agent/self')).status).toBe(403);
  }));

test('only a management token weakens the mode, and it rises again with the files of all servers', () =>
  withCluster({ seed: 1, ...SHAPE }, async (cluster) => {
    const [first, ...others] = cluster.servers;
    await cluster.json(first, 'PUT /kv/secret', 'the password');
    await stores(cluster, { Mode: 'deny' });
    expect((await cluster.command(first, 'acl mode allow', TOKENS.application)).code).toBe(1);
    await cluster.command(first, 'acl mode disabled');
    await cluster.command(first, 'acl mode deny');
    await stores(cluster, { Mode: 'deny' });
    expect((await cluster.command(first, 'acl mode allow')).printed).toMatch(/is "allow".*\n.*enforces "deny" until/);
    await cluster.timeline.sleep(10_000);
    await restartInTurn(cluster, { enabled: true });
    expect(await modeOf(cluster)).toBe('{"Mode":"allow"}');
    expect((await anonymously(cluster, first)).text).toBe('the password');
    expect((await cluster.command(first, 'acl mode deny')).printed).toMatch(/once all servers have it/);

    await restartInTurn(cluster, { enabled: true, default_policy: 'deny' }, others);
    await restartInTurn(cluster, { enabled: true }, [first]);
    expect(await modeOf(cluster)).toBe('{"Mode":"allow"}');
    await restartInTurn(cluster, { enabled: true, default_policy: 'deny' }, [first]);
    await stores(cluster, { Mode: 'deny' });
  }));

test.each([8, 9])('ACLs can be enabled one server at a time at level %i', (max_cluster_level) =>
  withCluster({ seed: 1, ...SHAPE, hasAcls: false, serverSettings: { max_cluster_level } }, async (cluster) => {
    await restartInTurn(cluster, { enabled: true });
    const first = await cluster.clients.http(cluster.servers[0], { method: 'PUT', path: '/acl/bootstrap', token: '' });
    const { SecretID: token } = JSON.parse(first.text);
    const { text } = await cluster.clients.http(cluster.servers[0], { path: '/acl/mode', token });
    expect(JSON.parse(text)).toEqual({ Mode: max_cluster_level === 8 ? '' : 'allow' });
  }),
);

test('servers that all allow by default return from an outage at level 8', () =>
  withCluster({ seed: 1, ...SHAPE, hasAcls: false, serverSettings: { max_cluster_level: 8 } }, async (cluster) => {
    await restartInTurn(cluster, { enabled: true });
    await cluster.insist({ method: 'PUT', path: '/kv/secret', body: 'the password', token: '' }, cluster.servers[0]);
    for (const server of cluster.servers) await server.stop('SIGQUIT');
    for (const server of cluster.servers.slice(0, 2)) {
      server.start();
      await cluster.timeline.sleep(10_000);
    }
    expect((await cluster.insist({ path: '/kv/secret?raw', token: '' }, cluster.servers[0])).text).toBe('the password');
  }));

test.each(['combined', 'apart'])(
  'servers that have all given up ACLs return at level 8, with the layout %s',
  (layout) =>
    withCluster({ seed: 1, ...SHAPE, layout, serverSettings: { max_cluster_level: 8 } }, async (cluster) => {
      const [first, second, third] = cluster.servers;
      await cluster.json(first, 'PUT /kv/secret', 'the password');
      await cluster.timeline.sleep(3_000);
      for (const server of [second, third]) await server.stop('SIGQUIT');
      await restart(cluster, first, { enabled: false });
      await cluster.timeline.sleep(20_000);
      await restart(cluster, second, { enabled: false });
      expect((await cluster.insist({ path: '/kv/secret?raw', token: '' }, first)).text).toBe('the password');
      expect((await anonymously(cluster, first, '/agent/self')).status).toBe(200);
    }),
);
