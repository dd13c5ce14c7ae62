import { resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { DATA_DIR, TOKENS, withFederation } from '../outside-jest';

const X509 = resolve(__dirname, '../../../../../lib/formats/dist/x509/index.js');

const rootsAt = async (cluster): Promise<string[]> =>
  (await cluster.json(cluster.servers[0], 'GET /connect/ca/roots')).Roots.map(({ RootCert }) => RootCert);

const newKey = ({ applications }): string => applications.require(X509).newPrivateKey();

const rotate = (primary, ForceWithoutCrossSigning = false) =>
  primary.json(primary.servers[0], 'PUT /connect/ca/configuration', {
    ...{ Provider: 'consul', Config: { PrivateKey: newKey(primary) }, ForceWithoutCrossSigning },
  });

const issuedTo = (agent) =>
  JSON.parse(agent.process.require('node:fs').readFileSync(`${DATA_DIR}/auto-encrypt.json`, 'utf8')).issued;

/** No route shows what a cluster knows of its peer. */
async function stateOf(cluster): Promise<string> {
  const { text } = await cluster.insist({ path: '/snapshot', token: TOKENS.operator, encoding: 'latin1' });
  return gunzipSync(Buffer.from(text, 'latin1')).toString('latin1');
}

const knows = (state: string, root: string): boolean => state.includes(root.split('\n')[2]!);

test.each([
  [1, 'combined'],
  [2, 'all-apart'],
])('only a forced rotation ends the trust in former roots, and agents enrol again (seed %i, %s)', (seed, layout) =>
  withFederation({ seed, layout, clientAgents: 2 }, async (federation) => {
    const { primary, secondary, peer, timeline } = federation;
    const agents = [primary, secondary].flatMap((cluster) => cluster.clientAgents.map((one) => [cluster, one]));
    const certificates = () => agents.map(([, agent]) => issuedTo(agent).certificate);
    const first = certificates();
    await rotate(primary);
    await timeline.sleep(10_000);
    const former = await rootsAt(primary);
    expect([former.length, await rootsAt(secondary), certificates()]).toEqual([2, former, first]);

    const away = primary.clientAgents[1];
    away.machine.losePower();
    federation.link(primary, secondary).isCut = true;
    await rotate(primary, true);
    const roots = await rootsAt(primary);
    expect([roots.length, former.includes(roots[0])]).toEqual([1, false]);
    await timeline.sleep(5_000);
    away.start();
    federation.link(primary, secondary).isCut = false;
    for (const [cluster, agent] of agents) {
      const trustsFormer = () => former.some((root) => issuedTo(agent).authorities.includes(root));
      await cluster.until(`a new certificate of ${agent.name}`, () => !trustsFormer(), 30_000);
      await cluster.insist({ method: 'PUT', path: '/kv/a', token: TOKENS.operator }, agent);
      await cluster.json(agent, 'GET /agent/connect/ca/leaf/web');
    }
    expect(await rootsAt(secondary)).toEqual(roots);

    // The peering connects again with the new root alone.
    federation.link(primary, peer).isCut = true;
    await timeline.sleep(150_000);
    federation.link(primary, peer).isCut = false;
    await peer.until(
      'the peering',
      async () => (await peer.json(peer.servers[0], 'GET /peering/dc1')).State === 'ACTIVE',
      120_000,
    );
    const state = await stateOf(peer);
    expect([...former, ...roots].map((root) => knows(state, root))).toEqual([false, false, true]);
  }),
);
