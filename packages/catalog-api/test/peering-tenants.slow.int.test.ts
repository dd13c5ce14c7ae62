import { NAMESPACE, namespaceEntryName, PARTITION, TENANCY } from '@tribune/model';
import { qualify, tenant } from '@tribune/tenancy';
import { eventually } from '@tribune/testkit';
import { jsonOf, textOf } from './harness/ask';
import { Cluster } from './harness/peered-cluster';

let east: Cluster;
let west: Cluster;
const get = async (cluster: Cluster, path: string) => jsonOf<object[]>(await cluster.ask(`GET /v1/${path}`));

async function start(partition: string): Promise<Cluster> {
  const cluster = await Cluster.start('dc1');
  const namespaces = ['a', 'b'].map((one) => ({ kind: NAMESPACE, name: namespaceEntryName(tenant(partition, one)) }));
  for (const entry of [TENANCY, { kind: PARTITION, name: partition }, ...namespaces])
    cluster.harness.state.apply({ type: 'entry-set', ...entry, value: '{}' });
  return cluster;
}

beforeEach(async () => {
  [east, west] = [await start('eu'), await start('us')];
  for (const [Port, ns] of ['default', 'a', 'b'].entries())
    await east.ask(`PUT /v1/catalog/register?partition=eu&ns=${ns}`, {
      Node: 'n1',
      Address: '10.1.0.1',
      Service: { Service: 'web', Port: 80 + Port },
    });
  const Services = [{ Name: 'web' }, { Name: '*', Namespace: 'a' }].map((one) => ({
    ...one,
    Consumers: [{ Peer: 'west' }],
  }));
  await east.ask('PUT /v1/config?partition=eu', { Kind: 'exported-services', Name: 'eu', Services });
  const token = jsonOf<object>(await east.ask('POST /v1/peering/token', { PeerName: 'west', Partition: 'eu' }));
  expect(textOf(await west.ask('POST /v1/peering/establish?partition=us', { PeerName: 'east', ...token }))).toMatch(
    /^\{\}/,
  );
  for (const ns of ['default', 'a'])
    await eventually(
      `the import of ${ns}/web`,
      async () => (await get(west, `health/service/web?peer=east&partition=us&ns=${ns}`)).length > 0,
    );
});
afterEach(async () => {
  await west.stop();
  await east.stop();
});

test('a peering belongs to a partition on each side', async () => {
  await eventually('the list', async () =>
    JSON.stringify(await get(west, 'peerings?partition=us')).includes('default/a/web'),
  );
  expect(await get(west, 'peerings?partition=us')).toMatchObject([
    {
      Name: 'east',
      Partition: 'us',
      Remote: { Partition: 'eu' },
      StreamStatus: { ImportedServices: ['default/a/web', 'web'] },
    },
  ]);
  expect([await get(west, 'peerings'), await get(east, 'peerings')]).toEqual([[], []]);
  expect((await east.ask('GET /v1/peering/west')).status).toBe(404);
});

test('an imported service keeps its namespace, and is in the importing partition only', async () => {
  const found = (query: string) => get(west, `health/service/web?peer=east&${query}`);
  expect(await found('partition=us&ns=a')).toMatchObject([
    {
      Node: { Node: 'n1', Partition: 'us' },
      Service: { ID: 'web', Service: 'web', Namespace: 'a', Partition: 'us', Port: 81, PeerName: 'east' },
    },
  ]);
  expect(await found('partition=us')).toMatchObject([{ Service: { Namespace: 'default', Port: 80 } }]);
  expect([await found('partition=us&ns=b'), await found('ns=a'), await found('')]).toEqual([[], [], []]);
});

test('no stored name travels, and one from a peer names no tenant', async () => {
  const { entries } = west.harness.state.view.tables;
  const rows = entries.ofKinds('peer-instances/');
  expect(rows.map(({ name, value }) => name + value).join()).not.toMatch(/u001f|\p{Cc}/u);
  const { kind, value } = rows.find(({ kind }) => !kind.includes('/a/'))!;
  const marked = value.replaceAll('"web"', JSON.stringify(qualify(tenant('us', 'b'), 'web')));
  west.harness.state.apply({ type: 'entry-set', kind, name: 'n1/marked', value: marked });
  expect(await get(west, 'health/service/web?peer=east&partition=us')).toHaveLength(1);
  expect(await get(west, 'health/service/web?peer=east&partition=us&ns=b')).toEqual([]);
});

test('deleting the peering removes what was imported', async () => {
  await west.ask('DELETE /v1/peering/east?partition=us');
  expect(west.harness.state.view.tables.entries.ofKinds('peer-instances/')).toEqual([]);
});
