import { withFederation } from '../outside-jest';

const RULE = { kv_replication: { source: 'dc1', prefix: 'app/', both_ways: true } };
const SMALL = { seed: 1, servers: 1, clientAgents: 0, hasPeer: false, hasAcls: false, secondarySettings: RULE };

const change = (cluster, method, key, body?) =>
  cluster.insist({ method, path: `/kv/app/${key}`, token: cluster.operatorToken, body }, cluster.servers[0]);
const put = (cluster, key, value) => change(cluster, 'PUT', key, { value });

async function valueIn(cluster, key) {
  const { status, text } = await cluster.ask(cluster.servers[0], `GET /kv/app/${key}?raw`);
  return status === 404 ? undefined : JSON.parse(text).value;
}

const valuesIn = (clusters, key) => Promise.all(clusters.map((cluster) => valueIn(cluster, key)));

test('the newer change wins, also after restarts and snapshots, and without a history', () =>
  withFederation({ ...SMALL, servers: 3, settings: { journal: { enabled: false } } }, async (federation) => {
    const { primary, secondary, timeline } = federation;
    const newest = { set: 'newer', revived: 'newer', deleted: undefined, 'tree/leaf': undefined };
    const pairs = [
      [primary, secondary],
      [secondary, primary],
    ];
    for (const at of pairs.keys()) for (const name in newest) await put(primary, `${at}/${name}`, 'first');
    await timeline.sleep(10_000);
    federation.link(primary, secondary).isCut = true;
    for (const [at, [earlier, later]] of pairs.entries()) {
      for (const name of ['set', 'deleted', 'tree/leaf']) await put(earlier, `${at}/${name}`, 'older');
      await change(earlier, 'DELETE', `${at}/revived`);
      await timeline.sleep(200);
      for (const name of ['set', 'revived']) await put(later, `${at}/${name}`, 'newer');
      await change(later, 'DELETE', `${at}/deleted`);
      await change(later, 'DELETE', `${at}/tree/?recurse`);
    }
    for (let count = 0; count < 60; count++, await timeline.sleep(1_000))
      for (const cluster of [primary, secondary]) await put(cluster, `other/${cluster.datacenter}`, count);
    for (const server of [...primary.servers, ...secondary.servers]) {
      await server.stop();
      server.start();
      await timeline.sleep(10_000);
    }
    federation.link(primary, secondary).isCut = false;
    await timeline.sleep(90_000);
    for (const at of pairs.keys())
      for (const [name, value] of Object.entries(newest))
        expect([name, ...(await valuesIn(pairs[0], `${at}/${name}`))]).toEqual([name, value, value]);
  }));

test('a copy does not win over a newer change in a third datacenter', () =>
  withFederation(SMALL, async (federation) => {
    const { primary, secondary, timeline } = federation;
    const third = await federation.addSecondary();
    await put(primary, 'a', 'first');
    await timeline.sleep(10_000);
    for (const other of [secondary, third]) federation.link(primary, other).isCut = true;
    await put(secondary, 'a', 'older');
    await timeline.sleep(1_000);
    await put(third, 'a', 'newer');
    for (const other of [secondary, third]) {
      federation.link(primary, other).isCut = false;
      await timeline.sleep(90_000);
    }
    expect(await valuesIn([primary, secondary, third], 'a')).toEqual(['newer', 'newer', 'newer']);
  }));

test.each([
  ['the level is held', { settings: { max_cluster_level: 8 } }, 1],
  ['the tombstone is gone', {}, 17],
])('if %s, both sides keep their change until the next one', (_name, options, minutes) =>
  withFederation({ ...SMALL, ...options }, async (federation) => {
    const { primary, secondary, timeline } = federation;
    await put(primary, 'a', 'first');
    await timeline.sleep(10_000);
    federation.link(primary, secondary).isCut = true;
    await put(secondary, 'a', 'older');
    await timeline.sleep(1_000);
    await change(primary, 'DELETE', 'a');
    await timeline.sleep(minutes * 60_000);
    federation.link(primary, secondary).isCut = false;
    await timeline.sleep(90_000);
    expect(await valuesIn([primary, secondary], 'a')).toEqual([undefined, 'older']);
    expect(secondary.servers[0].hasPrinted(/changed a key at unknown times.*app\/a/)).toBe(true);
    await put(secondary, 'a', 'next');
    await timeline.sleep(3_000);
    expect(await valuesIn([primary, secondary], 'a')).toEqual(['next', 'next']);
  }),
);
