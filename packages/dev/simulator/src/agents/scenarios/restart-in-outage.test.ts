import { DATA_DIR, NAMESPACE, TOKENS, withCluster } from '../outside-jest';

const SHAPES = [
  { layout: 'combined', hasAcls: true },
  { layout: 'combined', hasAcls: false },
  { layout: 'apart', hasAcls: true },
  { layout: 'apart', hasAcls: false },
];
const DELETED = '11111111-aaaa-4bbb-8ccc-000000000001';

const register = (cluster, Service, Address) =>
  cluster.json(cluster.servers[0], 'PUT /catalog/register', {
    ...{ Node: Service, Address },
    Service: { Service, Namespace: cluster.namespace || undefined },
  });
const lookUp = async (cluster, server, service) => {
  const name = `${service}.service.${cluster.hasTenants ? `${NAMESPACE}.ns.` : ''}consul`;
  const { code, addresses } = await cluster.clients.resolve(server, name);
  return code === 'NOERROR' ? addresses.join() : code;
};

/** Leaves the servers with a snapshot that lacks the latest changes. */
async function changeAfterSnapshot(cluster) {
  const [server] = cluster.servers;
  await register(cluster, 'db', '192.0.2.1');
  const token = {
    AccessorID: DELETED.replace(/1$/, '2'),
    SecretID: DELETED,
    Policies: [{ Name: 'global-management' }],
  };
  if (cluster.hasAcls) await cluster.json(server, 'PUT /acl/token', { ...token, Namespace: 'default' });
  await cluster.timeline.sleep(45_000);
  await register(cluster, 'db', '192.0.2.2');
  await register(cluster, 'web', '192.0.2.3');
  if (cluster.hasAcls) await cluster.json(server, `DELETE /acl/token/${token.AccessorID}`);
  await cluster.json(server, 'PUT /kv/last', 'write');
  await cluster.timeline.sleep(500);
}

test.each(SHAPES)('after a power cut, a lone server answers DNS and saves a snapshot: %j', (shape) =>
  withCluster({ seed: 1, clientAgents: 0, ...shape }, async (cluster) => {
    const [server] = cluster.servers;
    await changeAfterSnapshot(cluster);
    const { index } = await cluster.ask(server, 'GET /kv/last');
    for (const { machine } of cluster.servers) machine.losePower();
    await cluster.timeline.sleep(1_000);
    server.start();

    const answers = new Set();
    await cluster.until('DNS', async () => answers.add(await lookUp(cluster, server, 'db')).has('192.0.2.2'), 20_000);
    expect([...answers].filter((one) => !['SERVFAIL', 'TIMEOUT'].includes(one))).toEqual(['192.0.2.2']);
    expect(await lookUp(cluster, server, 'web')).toBe('192.0.2.3');
    const saved = await cluster.ask(server, 'GET /snapshot?stale');
    expect(saved.status).toBe(200);
    // Only the note about the very last write has not reached the disk.
    expect(saved.index).toBeGreaterThanOrEqual(index - 1);
    if (!shape.hasAcls) return;

    const ask = (path, token) => cluster.clients.http(server, { path, token });
    expect((await ask('/snapshot?stale', DELETED)).status).not.toBe(200);
    expect((await ask('/snapshot?stale', TOKENS.application)).status).toBe(403);
    for (const path of ['/kv/last?stale', '/agent/services'])
      expect((await ask(path, TOKENS.operator)).status).toBe(500);
    const call = { service: 'tribune.kv.v1.KV', method: 'Get', token: TOKENS.operator };
    const request = { key: 'last', consistency: 'STALE' };
    expect((await cluster.clients.call(server, { ...call, request })).code).toBe(14);
  }),
);

test.each(['combined', 'apart'])('a lone server that lost its log does not accept a deleted token: %s', (layout) =>
  withCluster({ seed: 1, clientAgents: 0, layout, hasAcls: true }, async (cluster) => {
    const [server] = cluster.servers;
    await changeAfterSnapshot(cluster);
    for (const { machine } of cluster.servers) machine.losePower();
    (layout === 'apart' ? server.component('raft-core') : server).machine.disk.remove(`${DATA_DIR}/raft/log`);
    await cluster.timeline.sleep(1_000);
    server.start();
    await cluster.timeline.sleep(20_000);
    for (const request of [{ path: '/snapshot?stale' }, { method: 'PUT', path: '/agent/reload' }])
      expect((await cluster.clients.http(server, { ...request, token: DELETED })).status).toBe(500);
  }),
);

test('a server that was killed has even its last write', () =>
  withCluster({ seed: 1, clientAgents: 0, layout: 'combined', hasAcls: false }, async (cluster) => {
    const [server] = cluster.servers;
    await changeAfterSnapshot(cluster);
    for (const { process } of cluster.servers) process.kill();
    await cluster.timeline.sleep(1_000);
    server.start();
    await cluster.until('its API', async () => (await cluster.ask(server, 'GET /agent/version')).status === 200);
    expect(await cluster.ask(server, 'GET /kv/last?stale&raw')).toMatchObject({ status: 200, text: 'write' });
  }));

test.each([
  [true, 'loses its last note'],
  [false, 'loses its last note'],
  [false, 'loses its log'],
])('running front ends keep their state; with ACLs: %s; raft-core %s', (hasAcls, mishap) =>
  withCluster({ seed: 1, clientAgents: 0, layout: 'apart', hasAcls }, async (cluster) => {
    const [server, ...others] = cluster.servers;
    await changeAfterSnapshot(cluster);
    await register(cluster, 'db', '192.0.2.4');
    await cluster.until('DNS', async () => (await lookUp(cluster, server, 'db')) === '192.0.2.4');
    for (const { machine } of others) machine.losePower();
    const { machine, process } = server.component('raft-core');
    process.kill();
    machine.disk.losePower();
    if (mishap === 'loses its log') machine.disk.remove(`${DATA_DIR}/raft`);
    await cluster.timeline.sleep(1_000);
    server.replace('raft-core');
    for (let second = 0; second < 60; second += 3) {
      await cluster.timeline.sleep(3_000);
      expect(await lookUp(cluster, server, 'db')).toBe('192.0.2.4');
      expect((await cluster.json(server, 'GET /catalog/node/db?stale')).Node.Address).toBe('192.0.2.4');
    }
  }),
);

test('a node whose raft-core is away does not show the role of the server that stands in', () =>
  withCluster({ seed: 1, clientAgents: 0, layout: 'all-apart' }, async (cluster) => {
    const server = await cluster.leader();
    await cluster.timeline.sleep(10_000);
    expect((await cluster.json(server, 'GET /agent/self')).Stats.raft.state).toBe('Leader');
    server.component('raft-core').process.kill();
    await cluster.insist({ path: '/catalog/nodes', token: TOKENS.operator }, server);
    expect((await cluster.json(server, 'GET /agent/self')).Stats).not.toHaveProperty('raft');
    server.replace('raft-core');
    await cluster.until(
      'its own role',
      async () => (await cluster.json(server, 'GET /agent/self')).Stats.raft?.state === 'Follower',
    );
  }));
