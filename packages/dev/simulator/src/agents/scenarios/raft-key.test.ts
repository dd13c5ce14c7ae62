import { GOSSIP_KEY } from '@tribune/testkit';
import { withCluster } from '../outside-jest';

const SHAPE = { seed: 1, clientAgents: 0, hasTls: false, hasAcls: false };
const OTHER_KEY = Buffer.alloc(32, 'other').toString('base64');
const NO_FILE = { disable_keyring_file: true };

async function restart(server, settings = {}) {
  await server.stop('SIGQUIT');
  server.configure(settings);
  server.start();
}

/** Resolves when a new write has reached a server, which a default read there proves. */
async function replicates(cluster, server) {
  const body = String(cluster.timeline.nowMs);
  await cluster.insist({ method: 'PUT', path: '/kv/now', body, token: '' }, server);
  await cluster.until(
    `the write at ${server.name}`,
    async () => (await cluster.ask(server, 'GET /kv/now?raw')).text === body,
  );
}

test('a voter that returns without the key is refused, and logs why', () =>
  withCluster({ ...SHAPE, settings: NO_FILE }, async (cluster) => {
    const [first, second, last] = cluster.servers;
    await replicates(cluster, last);
    await restart(last, { encrypt: '' });
    await cluster.until('the cause', () => last.hasPrinted(/no gossip key in common/));
    await replicates(cluster, first);
    // Its vote and its log would make a majority.
    await second.stop('SIGQUIT');
    await cluster.timeline.sleep(10_000);
    expect((await cluster.ask(first, 'PUT /kv/now', 'lost')).status).toBe(500);
    await restart(last, { encrypt: GOSSIP_KEY });
    await replicates(cluster, last);
  }));

test('the key is not needed while the level is held at 8', () =>
  withCluster({ ...SHAPE, settings: { ...NO_FILE, max_cluster_level: 8 } }, async (cluster) => {
    const [first, second, last] = cluster.servers;
    await restart(last, { encrypt: '' });
    await second.stop('SIGQUIT');
    await replicates(cluster, first);
    expect(last.hasPrinted(/no gossip key in common/)).toBe(false);
  }));

test.each([
  ['combined', {}],
  ['apart', {}],
  ['apart', NO_FILE],
])('new streams use the rotated key, with the layout %s and %j', (layout, settings) =>
  withCluster({ ...SHAPE, layout, settings }, async (cluster) => {
    const [first, second] = cluster.servers;
    await cluster.timeline.sleep(3_000);
    for (const line of [`-install=${OTHER_KEY}`, `-use=${OTHER_KEY}`, `-remove=${GOSSIP_KEY}`])
      expect(await cluster.command(first, `keyring ${line}`)).toMatchObject({ code: 0 });
    await replicates(cluster, cluster.addServer('new', { encrypt: OTHER_KEY }));
    if (layout === 'apart') for (const server of [first, second]) await server.component('gossip').stop('SIGQUIT');
    await (await cluster.leader()).stop('SIGQUIT');
    await replicates(
      cluster,
      cluster.servers.find((server) => server.process.isAlive),
    );
  }),
);

test('encryption can be enabled one server at a time', () =>
  withCluster({ ...SHAPE, settings: { encrypt: '' } }, async (cluster) => {
    const steps = [
      { encrypt: GOSSIP_KEY, encrypt_verify_incoming: false, encrypt_verify_outgoing: false },
      { encrypt_verify_outgoing: true },
      { encrypt_verify_incoming: true },
    ];
    for (const settings of steps)
      for (const server of cluster.servers) {
        await restart(server, settings);
        await replicates(cluster, server);
        expect(cluster.servers.filter((one) => one.hasPrinted(/gossip key/))).toEqual([]);
      }
  }));
