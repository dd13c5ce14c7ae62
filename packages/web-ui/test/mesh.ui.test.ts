import { Shop } from './harness/shop';

let shop;
beforeAll(async () => {
  shop = await Shop.open();
  const register = (Service, Checks) =>
    shop.call('PUT /v1/catalog/register', { Node: 'n', Address: '10.7.0.1', Service, Checks });
  const failing = (CheckID, Output) => ({ CheckID, Name: CheckID, ServiceID: 'mail', Status: 'critical', Output });
  await register({ Service: 'mail' }, [failing('a', 'disk full'), failing('b', 'dial 10.9.0.5:5432: no route')]);
  await register({ Service: 'front' });
  const Proxy = { DestinationServiceName: 'front', Upstreams: [{ DestinationName: 'mail', LocalBindPort: 9001 }] };
  await register({ Service: 'front-proxy', Kind: 'connect-proxy', Port: 21000, Proxy });
});
afterAll(() => shop.close());

const button = (page, name) => page.getByRole('button', { name, exact: true });

test('the map shows denied calls and health, from one request, with focus and filter', async () => {
  const page = await shop.tab('mesh');
  const asked = [];
  page.on('request', (request) => asked.push(request.url()));
  const map = page.getByRole('group', { name: 'Map of the mesh' });
  await map
    .getByRole('link', { name: /payments/ })
    .first()
    .waitFor();
  await map.getByRole('link', { name: /^critical ?mail/ }).click();
  await page.getByText('2 services, 1 call.').waitFor();
  await page.getByText('front may not call mail').waitFor();
  expect(await map.locator('[data-access=deny]').count()).toBe(1);
  await page.getByRole('link', { name: 'Clear focus' }).click();
  await page.getByLabel('Filter the map').fill('nosuch');
  await page.getByText('No call matches the filter').waitFor();
  expect(asked.filter((url) => /service-topology|health.service/.test(url))).toEqual([]);
});

test('routing warns of a subset without instances', async () => {
  const Subsets = { v1: { Filter: 'v2 not in Service.Tags' }, v2: { Filter: 'v2 in Service.Tags' } };
  const Splits = [
    { Weight: 90, ServiceSubset: 'v1' },
    { Weight: 10, ServiceSubset: 'v2' },
  ];
  await shop.call('PUT /v1/config', { Kind: 'service-defaults', Name: 'front', Protocol: 'http' });
  await shop.call('PUT /v1/config', { Kind: 'service-resolver', Name: 'front', Subsets });
  await shop.call('PUT /v1/config', { Kind: 'service-splitter', Name: 'front', Splits });
  const page = await shop.tab('services/front/routing');
  await page.getByText('1 of 1 instance in the mesh healthy').waitFor();
  await page.getByText('This subset has no instance.').waitFor();
});

test('the search and the filter of services find the output of any failing check', async () => {
  const page = await shop.tab('services');
  for (const text of ['10.9.0.5:5432', 'disk full']) {
    await page.getByLabel('Filter services').fill('nosuch');
    await page.getByText('No service matches.').waitFor();
    await page.getByLabel('Filter services').fill(text);
    await page.locator('[data-row]', { hasText: 'mail' }).waitFor();
  }
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Search' }).fill('no route');
  await page.getByRole('group', { name: 'Check outputs' }).getByText('mail on n').click();
  await page.waitForURL(/services.mail.instances/);
});

test('the overview counts the services that the list has', async () => {
  const page = await shop.tab('overview');
  const link = page.getByRole('link', { name: /^\d+ of \d+ services$/ });
  const [, total] = (await link.textContent()).match(/\d+/g);
  await link.click();
  const rows = await page.getByRole('table', { name: 'Services' }).getAttribute('aria-rowcount');
  expect(Number(rows) - 1).toBe(Number(total));
});

test('a snapshot is restored after the name of the datacenter was typed', async () => {
  const headers = { 'X-Consul-Token': shop.tokens.management };
  const buffer = Buffer.from(await (await fetch(`${shop.url}/v1/snapshot`, { headers })).arrayBuffer());
  await shop.call('PUT /v1/kv/later', '1');
  const note = 'saved consul-1.snap in s3://backups/dr, next at 2031-01-01T12:00:00Z';
  await shop.call('PUT /v1/catalog/register', {
    Node: 'n',
    Address: '10.7.0.1',
    Check: { CheckID: 'saving', Name: 'Consul Snapshot Agent Saving Snapshots', Status: 'passing', Output: note },
  });
  const page = await shop.tab('raft', 'management');
  await page.getByText('tribune snapshot list s3://backups/dr').waitFor();
  await page.getByText('Next snapshot').waitFor();
  await button(page, 'Restore…').click();
  await page.getByLabel('Snapshot file').setInputFiles({ name: 'a.snap', mimeType: 'application/gzip', buffer });
  await button(page, 'Restore').click();
  await page.getByRole('alert').getByText('Type eu-central to confirm.').waitFor();
  await page.getByLabel('Type eu-central to confirm').fill('eu-central');
  await button(page, 'Restore').click();
  await page.getByText('Snapshot restored').waitFor();
  await expect(shop.call('GET /v1/kv/later')).rejects.toThrow('404');
});

test('without the agent, a service that was never opened shows its last known state', async () => {
  // The program of the page must be loaded before the agent goes away, so another service is opened first.
  const page = await shop.tab('services/front');
  await page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('link', { name: 'Services' }).click();
  await page.getByLabel('Filter services').fill('mail');
  const link = page.locator('[data-row] a[href$="/mail"]');
  await link.waitFor();
  await shop.killAgent();
  await link.click();
  await page.getByRole('heading', { name: /mail/, level: 1 }).waitFor();
  await page.getByText('0 of 1 passing').waitFor();
  expect(shop.errors).toEqual([]);
});
