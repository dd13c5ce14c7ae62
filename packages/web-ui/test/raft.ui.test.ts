import { Shop } from './harness/shop';

let shop: Shop;
beforeAll(
  async () => void (shop = await Shop.open('autopilot { redundancy_zone_tag = "zone" } node_meta { zone = "a" }')),
);
afterAll(() => shop.close());

test('the servers, how writes go, and a snapshot that can be restored', async () => {
  const page = await shop.tab('raft', 'management');
  await page.getByText('The only server is healthy.').waitFor();
  await page.locator('[data-row]', { hasText: 'leader' }).getByText('up to date').waitFor();
  await page.locator('[data-row]', { hasText: 'leader' }).getByText('zone a').waitFor();
  await shop.call('PUT /v1/kv/shop/x', 'x');
  for (const title of ['Commit time, p99', 'Disk sync, p99'])
    await page
      .locator('section', { has: page.getByRole('heading', { name: title }) })
      .getByText(/^\d[\d.,]* ms$/)
      .waitFor();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save a snapshot' }).click(),
  ]);
  expect(download.suggestedFilename()).toMatch(/^eu-central-.*\.snap$/);
  expect(await download.failure()).toBeNull();
  await page.goto(`${shop.url}/ui/eu-central/overview`);
  await page.getByRole('link', { name: /^Last snapshot.* ago$/ }).waitFor();
});

test('a snapshot that the schedule has missed is told with the reason', async () => {
  const page = await shop.tab('raft', 'management');
  await page.getByText('None. snapshot_agent in the configuration').waitFor();
  const Check = { Name: 'Consul Snapshot Agent Saving Snapshots', ServiceID: 'consul-snapshot' };
  await shop.call('PUT /v1/catalog/register', {
    ...{ Node: 'backup', Address: '10.9.0.3', Service: { Service: 'consul-snapshot' } },
    Check: { ...Check, Status: 'critical', Output: 'the bucket is full' },
  });
  await page.getByText('A snapshot is missing: the bucket is full').waitFor();
});

test('a token without operator:read sees which rule is missing', async () => {
  const page = await shop.tab('raft', 'visitor');
  await page
    .getByText(/operator/)
    .first()
    .waitFor();
});

test('a server of another cluster is named on the overview, and with its remedy on the Raft page', async () => {
  const page = await shop.tab('overview', 'management');
  const stray = { ID: 'id', Name: 'stray-1', Address: '10.0.0.9:8300', Cluster: 'other' };
  const ForeignServers = [{ ...stray, Reason: 'it has the log of another cluster', Remedy: 'Stop it' }];
  await page.route('**/v1/operator/autopilot/state*', async (route) => {
    const state = (await (await route.fetch()).json()) as object;
    await route.fulfill({ json: { ...state, ForeignServers } });
  });
  await page.getByRole('link', { name: 'Servers of another cluster have joined: stray-1.' }).click();
  await page.getByText('stray-1 at 10.0.0.9:8300 is ignored: it has the log of another cluster.').waitFor();
  await page.getByText('Stop it.').waitFor();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
});
