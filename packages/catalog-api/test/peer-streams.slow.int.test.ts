import { PEERING } from '@tribune/model';
import { inDefaultTenant } from '@tribune/tenancy';
import { eventually } from '@tribune/testkit';
import { jsonOf } from './harness/ask';
import { Cluster } from './harness/peered-cluster';

let east: Cluster;
let west: Cluster;
beforeEach(async () => {
  [east, west] = [await Cluster.start('dc1'), await Cluster.start('dc2')];
});
afterEach(async () => {
  await west.stop();
  await east.stop();
});

const register = async (node: string): Promise<void> => {
  const Service = { Service: 'web', Port: 80 };
  await east.ask('PUT /v1/catalog/register', { Node: node, Address: '10.1.0.1', Service });
};
const nodes = async (): Promise<readonly string[]> =>
  jsonOf<{ Node: { Node: string } }[]>(await west.ask('GET /v1/health/service/web?peer=east')).map(
    ({ Node }) => Node.Node,
  );
const stateAt = async (cluster: Cluster, name: string): Promise<string | undefined> =>
  jsonOf<{ Name: string; State: string }[]>(await cluster.ask('GET /v1/peerings')).find(({ Name }) => Name === name)
    ?.State;

async function connect(): Promise<void> {
  const { PeeringToken } = jsonOf<{ PeeringToken: string }>(
    await east.ask('POST /v1/peering/token', { PeerName: 'west' }),
  );
  expect((await west.ask('POST /v1/peering/establish', { PeerName: 'east', PeeringToken })).status).toBe(200);
}

test('the stream outlasts cuts', async () => {
  await east.ask('PUT /v1/config', {
    ...{ Kind: 'exported-services', Name: 'default' },
    Services: [{ Name: 'web', Consumers: [{ Peer: 'west' }] }],
  });
  await register('n1');
  // The clusters of tests get the same random numbers, and the ids of a peering must differ.
  await west.ask('POST /v1/peering/token', { PeerName: 'another' });
  await west.ask('DELETE /v1/peering/another');
  await connect();
  await eventually('the first instance', async () => (await nodes()).length === 1);

  // Changes arrive by themselves, also those from the time of a cut.
  await register('n2');
  await eventually('the second instance', async () => (await nodes()).length === 2);
  await Promise.all([east.cut(), west.cut()]);
  await register('n3');
  expect(await nodes()).toEqual(['n1', 'n2']);
  await Promise.all([east.reopen(), west.reopen()]);
  await eventually('the third instance', async () => (await nodes()).length === 3);

  // A peer that cannot be reached learns of the deletion later.
  await Promise.all([east.cut(), west.cut()]);
  await east.ask('DELETE /v1/peering/west');
  expect(await stateAt(east, 'west')).toBeUndefined();
  expect(await stateAt(west, 'east')).not.toBe('TERMINATED');
  await Promise.all([east.reopen(), west.reopen()]);
  await eventually('the news', async () => (await stateAt(west, 'east')) === 'TERMINATED');
  expect(await nodes()).toEqual([]);
});

test('a new peering has no instances, and no error, while its first stream is not open', async () => {
  jest.spyOn(east.harness.peerCalls, 'stream').mockRejectedValue(new Error('not yet'));
  await connect();
  expect(await west.ask('GET /v1/health/service/web?peer=east')).toMatchObject({ status: 200 });
  expect(await nodes()).toEqual([]);
});

test('a stored peering without a stream is failing, and works again with a new token', async () => {
  const contact = { addresses: ['127.0.0.1:1'], authorities: [], serverName: '' };
  for (const [cluster, Name] of [
    [east, 'west'],
    [west, 'east'],
  ] as const) {
    const row = {
      ID: Name,
      Name,
      Meta: null,
      State: 'ACTIVE',
      Remote: { Partition: '', Datacenter: '' },
      contact,
      secret: 's',
    };
    cluster.harness.state.apply({
      type: 'entry-set',
      kind: PEERING,
      name: inDefaultTenant(Name),
      value: JSON.stringify(row),
    });
    expect(await stateAt(cluster, Name)).toBe('FAILING');
  }
  await connect();
  await eventually('the stream', async () => (await stateAt(west, 'east')) === 'ACTIVE');
});
