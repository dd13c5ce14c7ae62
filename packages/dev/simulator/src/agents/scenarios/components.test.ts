import { DATA_DIR, GATEWAY_TOKEN, NAMESPACE, PIECES_TOKEN, TOKENS, withCluster } from '../outside-jest';

const GRACE_MS = 30_000;
const ONE = { seed: 1, servers: 1, clientAgents: 0, layout: 'apart' } as const;
const LOCAL = `local.service.${NAMESPACE}.ns.consul`;
const KEY = Buffer.alloc(32, 'second').toString('base64');

const register = (cluster, agent, Name, more = {}) =>
  cluster.json(agent, 'PUT /agent/service/register', { Name, ...more });
const servicesAt = async (cluster, agent) => Object.keys(await cluster.json(agent, 'GET /agent/services')).sort();
const healthOf = async (cluster, at, { name }) =>
  (await cluster.json(at, `GET /health/node/${name}`)).find(({ CheckID }) => CheckID === 'serfHealth');
const resolves = (cluster, agent) =>
  cluster.until('DNS answers', async () => (await cluster.clients.resolve(agent, LOCAL)).code === 'NOERROR');
const runs = (cluster, program) => cluster.until('a start', () => program.hasPrinted(/agent running/));

async function replace(cluster, agent, name, afterMs = 100) {
  agent.component(name).process.kill();
  await cluster.timeline.sleep(afterMs);
  await runs(cluster, agent.replace(name));
  await cluster.timeline.sleep(3_000);
}

test('every component of a server is replaced without a loss, and the catalog does not notice', () =>
  withCluster(ONE, async (cluster) => {
    const [server] = cluster.servers;
    server.configure({ acl: { ...server.settings.acl, tokens: { ...server.settings.acl.tokens, dns: '' } } });
    await cluster.json(server, 'PUT /agent/reload');
    await cluster.json(server, 'PUT /agent/token/dns', { Token: TOKENS.dns });
    await cluster.json(server, 'POST /operator/keyring', { Key: KEY });
    await resolves(cluster, server);
    await register(cluster, server, 'job', { Check: { TTL: '15s', Status: 'passing' } });
    await cluster.json(server, 'PUT /agent/check/pass/service:job');
    const { ID } = await cluster.json(server, 'PUT /session/create', { ServiceChecks: [{ ID: 'service:job' }] });
    // The application cannot renew its TTL meanwhile.
    await replace(cluster, server, 'health-runner', GRACE_MS - 5_000);
    for (const name of ['raft-core', 'gossip', 'catalog-api', 'dns-gateway']) {
      await cluster.json(server, 'PUT /agent/check/pass/service:job');
      await replace(cluster, server, name);
    }
    expect(await cluster.json(server, `GET /session/info/${ID}`)).toHaveLength(1);
    expect(await servicesAt(cluster, server)).toEqual(['job']);
    expect((await cluster.json(server, 'GET /operator/keyring')).map(({ Keys }) => Keys[KEY])).toEqual([1, 1]);
    expect(await cluster.clients.resolve(server, LOCAL)).toEqual({ code: 'NOERROR', addresses: [server.address] });
    expect((await cluster.ask(server, 'GET /snapshot')).status).toBe(200);
  }));

test('a node without its health-runner is critical, also without gossip and after a restart of the owner', () =>
  withCluster(ONE, async (cluster) => {
    const [server] = cluster.servers;
    const status = async () => (await healthOf(cluster, server, server)).Status;
    await resolves(cluster, server);
    for (const name of ['health-runner', 'gossip']) server.component(name).process.kill();
    await cluster.timeline.sleep(GRACE_MS - 2_000);
    expect(await status()).toBe('passing');
    await cluster.timeline.sleep(4_000);
    expect((await healthOf(cluster, server, server)).Output).toContain('health-runner');
    const { code, printed } = await cluster.command(server, 'operator components');
    expect([code, printed]).toEqual([
      2,
      expect.stringMatching(/gossip +missing[^]*raft-core +ready +\d[^]*health-runner +missing/),
    ]);
    const { text } = await cluster.clients.http(server, {
      path: '/metrics',
      token: TOKENS.operator,
      isOutsideApi: true,
    });
    expect(text).toMatch(/^tribune_raft_core_missing_components\{component="gossip",node="[\w-]+"\} 1$/m);
    expect(text).toMatch(/tribune_launcher_components\{component="dns-gateway",state="ready",version="\d.*"\} 1/);
    server.replace('gossip');
    await replace(cluster, server, 'raft-core');
    expect([await status(), (await cluster.clients.resolve(server, LOCAL)).code]).toEqual(['critical', 'NXDOMAIN']);
    server.replace('health-runner');
    await resolves(cluster, server);
  }));

test('a second health-runner waits, and one that was replaced during a pause undoes nothing', () =>
  withCluster(ONE, async (cluster) => {
    const [server] = cluster.servers;
    const [first, second] = [server.component('health-runner'), server.add('health-runner')];
    await cluster.until('a standby', () => second.hasPrinted(/already has a health-runner/));
    first.process.pause();
    await runs(cluster, second);
    await cluster.timeline.sleep(1_000);
    await register(cluster, server, 'late');
    const before = await cluster.json(server, 'GET /catalog/service/late');
    await cluster.timeline.sleep(130_000);
    second.process.kill();
    first.process.resume();
    await cluster.timeline.sleep(15_000);
    expect(await servicesAt(cluster, server)).toEqual(['late']);
    expect([before.length, await cluster.json(server, 'GET /catalog/service/late')]).toEqual([1, before]);
  }));

test('exactly one gossip and one health-runner act beside their standbys, also across restarts of the owner', () =>
  withCluster({ ...ONE, clientAgents: 1 }, async (cluster) => {
    const { agents, applications, network, timeline } = cluster;
    const [server, client] = agents;
    const names = ['gossip', 'health-runner'];
    const [originals, standbys] = [names.map((name) => server.component(name)), names.map((name) => server.add(name))];
    for (const standby of standbys) await cluster.until('a standby', () => standby.hasPrinted(/already has a/));
    const checkers = new Set();
    const checked = applications.require('node:http').createServer({});
    checked.on('request', ({ socket }, response) => response.end(void checkers.add(socket.remoteAddress)));
    checked.listen({ port: 8081 });
    await register(cluster, server, 'job', {
      Check: { HTTP: `http://${applications.machine.address}:8081`, Interval: '1s' },
    });
    const { ID } = await cluster.json(server, 'PUT /session/create');

    /** The standbys reach the new owner first. Returns the addresses that gossip, are the node's, and run its check afterwards. */
    async function restartOwner(lateMs) {
      server.component('raft-core').process.kill();
      const heals = originals.map(({ machine }) => network.cut(machine, server.machine));
      server.replace('raft-core');
      await timeline.sleep(lateMs);
      for (const heal of heals) heal();
      await timeline.sleep(GRACE_MS);
      checkers.clear();
      await timeline.sleep(10_000);
      const { connect } = applications.require('node:net');
      const gossiping = [];
      for (const { address } of server.instancesOf('gossip')) {
        const socket = connect({ host: address, port: 8301 });
        socket.on('connect', () => gossiping.push(address)).on('error', () => undefined);
        await timeline.sleep(1_000);
        socket.destroy();
      }
      const { Addr } = (await cluster.json(client, 'GET /agent/members')).find(({ Name }) => Name === server.name);
      expect(await cluster.json(server, `GET /session/info/${ID}`)).toHaveLength(1);
      return [gossiping, Addr, [...checkers]];
    }
    const only = ([gossip, runner]) => [[gossip.address], gossip.address, [runner.address]];
    expect(await restartOwner(900)).toEqual(only(originals));
    // The owner keeps their places for only a few seconds.
    expect(await restartOwner(10_000)).toEqual(only(standbys));
  }));

test('an event watch wakes for an event that is fired as it begins, or while its link to gossip is down', () =>
  withCluster({ ...ONE, clientAgents: 1 }, async (cluster) => {
    const { agents, network, timeline } = cluster;
    const [server, client] = agents;
    let fired = 0;
    async function expectWake(fire) {
      const { headers } = await cluster.ask(server, 'GET /event/list');
      const watched = cluster.ask(server, `GET /event/list?index=${String(headers['x-consul-index'])}&wait=10m`);
      const name = `event-${++fired}`;
      await fire(`PUT /event/fire/${name}`);
      // The client gives up long before the wait ends.
      expect(await watched).toMatchObject({ status: 200, text: expect.stringContaining(`"${name}"`) });
    }
    for (let delayMs = 0; delayMs < 10; delayMs += 0.25)
      await expectWake((line) => timeline.sleep(delayMs).then(() => cluster.json(server, line)));
    await expectWake(async (line) => {
      await timeline.sleep(1_000);
      const [api, gossip] = ['catalog-api', 'gossip'].map((name) => server.component(name));
      const heal = network.cut(api.machine, gossip.machine);
      const links = [...api.process.sockets].filter(({ remoteAddress }) => remoteAddress === gossip.address);
      expect(links).not.toEqual([]);
      api.process.enter(() => links.forEach((socket) => socket.destroy()));
      await cluster.json(client, line);
      await timeline.sleep(5_000);
      heal();
    });
    await expectWake(async (line) => {
      await timeline.sleep(1_000);
      server.component('gossip').process.kill();
      await runs(cluster, server.replace('gossip'));
      await cluster.json(server, line);
    });
  }));

test('autopilot replaces a dead raft-core whose gossip lives', () =>
  withCluster({ ...ONE, servers: 3, hasAcls: false }, async (cluster) => {
    const leader = await cluster.leader();
    const dead = cluster.servers.find((one) => one !== leader);
    const peers = async () => (await cluster.json(leader, 'GET /operator/raft/configuration')).Servers;
    const voters = async () => (await peers()).flatMap(({ Node, Voter }) => (Voter ? [Node] : [])).sort();
    dead.component('raft-core').process.kill();
    await cluster.timeline.sleep(GRACE_MS + 15_000);
    expect(await voters()).toContain(dead.name);
    const expected = [...cluster.servers.filter((one) => one !== dead), cluster.addServer('server-4')];
    await cluster.until('the replacement', async () => !(await voters()).includes(dead.name), 120_000);
    await cluster.timeline.sleep(GRACE_MS);
    expect([await voters(), (await peers()).length]).toEqual([expected.map(({ name }) => name), 3]);
    expect(dead.component('gossip').process.isAlive).toBe(true);
  }));

test('without secrets for another server, a restart of the owner ends no session and repeats no watch', () =>
  withCluster({ ...ONE, servers: 3, hasTenants: false }, async (cluster) => {
    const { timeline, servers } = cluster;
    const [server, other] = servers;
    const handler = { handler_type: 'http', http_handler_config: { path: 'http://127.0.0.1:9/' } };
    server.configure({
      pieces: { token: 'its own' },
      watches: [{ type: 'event', token: TOKENS.operator, ...handler }],
    });
    await server.stop('SIGQUIT');
    server.start();
    await timeline.sleep(10_000);
    await cluster.json(server, 'PUT /agent/check/register', { Name: 'beat', TTL: '8s', Status: 'passing' });
    await cluster.json(server, 'PUT /event/fire/deploy', 'one');
    await timeline.sleep(2_000);
    const { ID } = await cluster.json(server, 'PUT /session/create', { NodeChecks: ['serfHealth', 'beat'] });
    const api = server.component('catalog-api');
    const calls = () => api.process.lastLines.filter((line) => line.includes('agent.watch')).length;
    const before = calls();
    expect(before).toBeGreaterThan(0);
    server.component('raft-core').process.kill();
    for (let second = 0; second < 45; second++) {
      if (second === 25) server.replace('raft-core');
      await cluster.json(server, 'PUT /agent/check/pass/beat');
      await timeline.sleep(1_000);
    }
    expect(await cluster.json(other, `GET /session/info/${ID}`)).toHaveLength(1);
    expect(calls()).toBe(before);
  }));

test.each(['catalog-api', 'dns-gateway'])(
  'an isolated %s drops its answers, however soon after its start it has lost the catalog',
  (name) =>
    withCluster({ ...ONE, servers: 3, hasTenants: false }, async (cluster) => {
      const { clients, network, servers, timeline } = cluster;
      const [server] = servers;
      const isGateway = name === 'dns-gateway';
      const ask = async () =>
        isGateway
          ? (await clients.resolve(server, 'consul.service.consul')).code === 'NOERROR'
          : (await cluster.ask(server, 'GET /catalog/service/consul?stale')).status === 200;
      const answers = () => ask().catch(() => false);
      server.configure({ pieces: { token: 'its own' } });
      for (const afterMs of [0, 3_000]) {
        await server.stop('SIGQUIT');
        server.start();
        await timeline.sleep(10_000);
        server.component(name).process.kill();
        const { machine } = server.replace(name);
        await cluster.until('an answer', answers);
        await timeline.sleep(afterMs);
        if (isGateway) for (const one of servers) network.cut(machine, one.component('catalog-api').machine);
        else server.component('raft-core').process.kill();
        await timeline.sleep(GRACE_MS + 30_000);
        expect([afterMs, await answers()]).toEqual([afterMs, false]);
      }
    }),
);

test('the front ends of a raft-core that keeps crashing use the other servers of its cluster', () =>
  withCluster({ ...ONE, servers: 3, hasTenants: false }, async (cluster) => {
    const { clients, servers, timeline } = cluster;
    const [server, other] = servers;
    for (const [at, lifeMs] of [0, 300, 800, 1_500].entries()) {
      const Address = `192.0.2.${at + 1}`;
      await timeline.sleep(5_000);
      server.component('raft-core').process.kill();
      await runs(cluster, server.replace('raft-core'));
      await timeline.sleep(lifeMs);
      server.component('raft-core').process.kill();
      await timeline.sleep(10_000);
      await cluster.json(other, 'PUT /catalog/register', { Node: 'db', Address });
      await timeline.sleep(5_000);
      const { Node } = await cluster.json(server, 'GET /catalog/node/db?stale');
      const { addresses } = await clients.resolve(server, 'db.node.consul');
      expect([lifeMs, Node.Address, addresses]).toEqual([lifeMs, Address, [Address]]);
    }

    // The front ends must not return to those servers after their raft-core has founded another cluster.
    const behind = ['raft-core', 'gossip', 'health-runner'];
    const { Config } = await cluster.json(server, 'GET /agent/self');
    for (const name of behind) server.component(name).process.kill();
    await cluster.json(other, `PUT /agent/force-leave/${server.name}?prune`);
    const anew = { data_dir: `${DATA_DIR}/new`, retry_join: [], bootstrap_expect: 1, encrypt: KEY };
    server.configure({ ...anew, node_id: Config.NodeID });
    for (const name of behind) server.replace(name);
    await cluster.until('the new cluster', async () => {
      const { status, text } = await cluster.ask(server, 'GET /catalog/node/db?stale');
      return status === 200 && JSON.parse(text) === null;
    });
    server.component('raft-core').process.kill();
    await timeline.sleep(10_000);
    expect((await cluster.ask(server, 'PUT /kv/for-the-new-cluster', 'x')).status).toBe(500);
    expect((await cluster.ask(other, 'GET /kv/for-the-new-cluster')).status).toBe(404);
  }));

test('no registration is confirmed that the owner has not saved', () =>
  withCluster({ ...ONE, hasAcls: false }, async (cluster) => {
    const [server] = cluster.servers;
    await register(cluster, server, 'saved');
    server.machine.disk.isReadOnly = true;
    const { status, text } = await cluster.ask(server, 'PUT /agent/service/register', { Name: 'unsaved' });
    expect([status, text]).toEqual([500, expect.stringMatching(/has not saved.*EROFS/)]);
    server.machine.disk.isReadOnly = false;
    await cluster.timeline.sleep(3_000);
    expect(server.machine.disk.directory(`${DATA_DIR}/services`).entries.size).toBe(2);
  }));

test('a component is told why it may not attach, and a gateway applies rate limits with its own token', () =>
  withCluster(ONE, async (cluster) => {
    const [server] = cluster.servers;
    const pieces = (token) => ({ pieces: { run: ['catalog-api'], owner: server.ownerAddress, token } });
    for (const [settings, reason] of [
      [pieces('a typo'), /neither pieces.token nor/],
      [pieces(GATEWAY_TOKEN), /catalog-api needs pieces.token/],
      [{ node_name: 'another' }, /leads to the node server-1/],
    ]) {
      const program = server.add('catalog-api', settings);
      await cluster.until('the reason', () => program.hasPrinted(reason));
      await program.stop();
    }
    const asGateway = await cluster.clients.http(server, {
      path: '/operator/raft/configuration',
      token: GATEWAY_TOKEN,
    });
    expect(asGateway.status).toBe(403);
    await resolves(cluster, server);
    const limit = { Kind: 'control-plane-request-limit', Name: 'dns', Mode: 'enforcing', DNS: { ReadRate: 1 } };
    await cluster.json(server, 'PUT /config', limit);
    await cluster.until('a refusal', async () => (await cluster.clients.resolve(server, LOCAL)).code !== 'NOERROR');
  }));

test('among three servers, the others stand in for a missing component, and replicas outlive any one server', () =>
  withCluster({ ...ONE, servers: 3, clientAgents: 1 }, async (cluster) => {
    const { servers, clientAgents, timeline } = cluster;
    const [client] = clientAgents;
    const leader = await cluster.leader();
    const [other, third] = servers.filter((one) => one !== leader);
    await resolves(cluster, client);
    await cluster.until('all components have reported that they are ready', async () => {
      const states = await cluster.json(client, 'GET /operator/components');
      return states.length === 15 && states.every(({ State }) => State === 'ready');
    });
    const listed = await cluster.json(other, 'GET /catalog/service/consul');
    expect(listed.map(({ ServiceAddress }) => ServiceAddress)).toEqual(servers.map(({ apiAddress }) => apiAddress));

    const { ID } = await cluster.json(other, 'PUT /session/create');
    other.nodeAddress = cluster.network.freeAddress();
    await replace(cluster, other, 'gossip', GRACE_MS - 5_000);
    await timeline.sleep(GRACE_MS);
    expect(await cluster.json(third, `GET /session/info/${ID}`)).toHaveLength(1);
    expect((await cluster.json(third, `GET /catalog/node/${other.name}`)).Node.Address).toBe(other.address);

    for (const server of [leader, other]) server.component('catalog-api').process.kill();
    await timeline.sleep(5_000);
    await cluster.json(client, 'GET /acl/tokens');
    expect((await cluster.clients.resolve(leader, `${third.name}.node.consul`)).addresses).toEqual([third.address]);
    for (const server of [leader, other]) server.replace('catalog-api');

    leader.component('gossip').process.kill();
    client.machine.losePower();
    await cluster.until('the failure', async () => (await healthOf(cluster, third, client)).Status === 'critical');
    leader.replace('gossip');

    const owners = servers.map(({ ownerAddress }) => ownerAddress);
    const [api, dns] = ['catalog-api', 'dns-gateway'].map((name) =>
      third.add(name, { pieces: { run: [name], servers: owners, token: PIECES_TOKEN } }),
    );
    await resolves(cluster, dns);
    for (const line of ['GET /agent/services', 'PUT /session/create', 'PUT /agent/leave'])
      expect((await cluster.ask(api, line)).text).toContain('needs a node');
    for (const [at, server] of servers.entries()) {
      for (const name of server.names) server.component(name).process.pause();
      await timeline.sleep(20_000);
      await cluster.json(api, 'PUT /catalog/register', { Node: `new-${at}`, Address: '10.9.9.9' });
      await timeline.sleep(2_000);
      expect((await cluster.clients.resolve(dns, `new-${at}.node.consul`)).addresses).toEqual(['10.9.9.9']);
      for (const name of server.names) server.component(name).process.resume();
      await timeline.sleep(15_000);
    }
  }));

test.each(['gossip', 'health-runner'])('a client agent whose %s has the data_dir fails without its checks', (owner) =>
  withCluster({ ...ONE, clientAgents: 1, layout: 'all-apart' }, async (cluster) => {
    const [server, client] = cluster.agents;
    await client.stop();
    client.owner = owner;
    client.start();
    await cluster.timeline.sleep(1_000);
    await resolves(cluster, client);
    client.component('health-runner').process.kill();
    await cluster.until('the failure', async () =>
      (await healthOf(cluster, server, client)).Output.includes('missing'),
    );
    const { printed } = await cluster.command(server, `operator components -node=${client.name}`);
    expect(printed).toMatch(/health-runner +missing[^]*catalog-api +running +\d/);
    client.replace('health-runner');
    await cluster.until('its instance', async () =>
      (await cluster.clients.resolve(client, LOCAL)).addresses.includes(client.address),
    );
  }),
);
