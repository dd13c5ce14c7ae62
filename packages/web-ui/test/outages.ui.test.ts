import { Shop } from './harness/shop';

// The shop's namespace `default` has failures of its own. These tests add those that the UI used to miss.
let shop;
beforeAll(async () => {
  shop = await Shop.open();
  await shop.call('PUT /v1/operator/tenancy', { Enabled: true });
  await shop.call('PUT /v1/namespace', { Name: 'billing' });
  await register('billing', { Service: 'ledger' }, 'critical');
  await register('billing', { Service: 'invoices' }, 'passing');
  await register('default', { Service: 'basket' }, 'passing');
  const Proxy = { DestinationServiceName: 'basket', DestinationServiceID: 'basket' };
  await register('default', { Service: 'basket-sidecar-proxy', Kind: 'connect-proxy', Proxy }, 'critical');
  const Sources = [{ Name: 'invoices', Action: 'allow' }];
  await shop.call('PUT /v1/config?ns=billing', { Kind: 'service-intentions', Name: 'ledger', Sources });
});
afterAll(() => shop.close());
afterEach(() => expect(shop.errors).toEqual([]));

function register(namespace, Service, Status) {
  const Output = Status === 'critical' ? `${Service.Service} refuses connections` : '';
  const Check = { CheckID: Service.Service, Name: 'listening', ServiceID: Service.Service, Status, Output };
  const body = { Node: 'n', Address: '10.0.0.1', Service: { ...Service, Port: 80 }, Check };
  return shop.call(`PUT /v1/catalog/register?ns=${namespace}`, body);
}

const row = (page, text) => page.locator('[data-row]', { hasText: text });
const failure = (page, text) => page.locator('article', { hasText: text });

test('a service whose sidecar is dead is down, in the overview and on its pages', async () => {
  const page = await shop.tab('overview', 'management');
  const basket = failure(page, 'Sidecar proxy: basket-sidecar-proxy refuses connections');
  await basket.getByText('0 of 1 instance passing').waitFor();
  // The overview regroups its failures when the upstreams arrive, which would move the link during the click.
  await page.getByText('probably because it calls').first().waitFor();
  await basket.getByRole('link', { name: 'basket' }).click();
  await page.waitForURL(/services\/basket/);
  await page.getByText('0 of 1 instance passing.').waitFor();
  await page.getByRole('link', { name: /^basket on n: Sidecar proxy: listening: .* refuses connections/ }).click();
  await failure(page, 'refuses connections').getByText('of the sidecar proxy').waitFor();
});

test('the last hour of a service shows the failure of its sidecar', async () => {
  await row(await shop.tab('services?filter=basket', 'management'), 'basket')
    .getByRole('img', { name: /^Last hour: \d+ minutes not passing/ })
    .waitFor();
});

test('the history of an instance shows the failure of its sidecar', async () => {
  await row(await shop.tab('services/basket/instances', 'management'), 'basket')
    .getByRole('img', { name: /^Last hour: \d+ minutes? not passing/ })
    .waitFor();
  const page = await shop.tab('services/basket/timeline', 'management');
  await page.getByText('sidecar proxy', { exact: true }).waitFor();
  await row(page, 'basket-sidecar-proxy refuses connections').waitFor();
});

test('the chart counts as many instances as the lists of services in all namespaces', async () => {
  const services = await shop.call('GET /v1/internal/ui/services?health&ns=*');
  const failing = services
    .filter(({ Kind }) => Kind !== 'connect-proxy')
    .reduce((sum, { Instances }) => sum + Instances.Critical + Instances.Warning, 0);
  const page = await shop.tab('overview', 'management');
  await page.getByRole('img', { name: new RegExp(`^Instances not passing since .*, now ${failing}$`) }).waitFor();
  await failure(page, 'ledger refuses connections')
    .getByText(/^since /)
    .waitFor();
});

test('the overview names a failure in another namespace, and leads there', async () => {
  const page = await shop.tab('overview', 'management');
  await page.getByRole('link', { name: /services in 2 namespaces/ }).waitFor();
  await failure(page, 'ledger refuses connections').getByRole('link', { name: 'billing/ledger' }).click();
  await page.waitForURL(/~billing\/eu-central\/services\/ledger/);
});

test('the page of namespaces shows their health, and counts instances as the overview does', async () => {
  const page = await shop.tab('overview', 'management');
  const instances = await page
    .getByRole('link', { name: /^Instances \d/ })
    .locator('b')
    .innerText();
  await page.getByRole('link', { name: /services in 2 namespaces/ }).click();
  await row(page, 'billing').getByText('1 down, 1 healthy').waitFor();
  await row(page, 'default')
    .locator('span', { hasText: new RegExp(`^Instances: ${instances}$`) })
    .first()
    .waitFor();
});

test('the search, the map and a node cover other namespaces', async () => {
  const page = await shop.tab('mesh', 'management');
  await page.getByRole('link', { name: /billing\/invoices\s*1\/1/ }).waitFor();
  await page.getByRole('link', { name: /billing\/ledger\s*0\/1/ }).waitFor();
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Search' }).fill('ledger');
  await page.getByRole('group', { name: 'Services' }).getByText('billing/').waitFor();
  await page.getByRole('group', { name: 'Intentions' }).getByText('billing/invoices → billing/ledger').waitFor();
  await page.getByRole('group', { name: 'Check outputs' }).getByRole('option').click();
  await page.waitForURL(/~billing\/eu-central\/services\/ledger\/instances\/n\/ledger/);
  await row(await shop.tab('nodes/n', 'management'), 'billing/ledger')
    .getByText('refuses connections')
    .waitFor();
});

test('an event names its instance', async () => {
  await shop.call('PUT /v1/catalog/deregister', { Node: 'worker-17', ServiceID: 'payments-3' });
  const page = await shop.tab('events', 'management');
  await page
    .getByText(/payments instance payments-3 on worker-17 removed/)
    .first()
    .waitFor();
});

test('an event does not report a removed check as a removed instance', async () => {
  await shop.call('PUT /v1/catalog/deregister?ns=billing', { Node: 'n', CheckID: 'invoices' });
  const page = await shop.tab('overview', 'management');
  await page.getByText('invoices in billing, instance on n, check “listening” removed').waitFor();
});

test('an event says that tenancy was enabled', async () => {
  await (await shop.tab('events', 'management')).getByText('tenancy enabled by').waitFor();
});

test('the sessions of all nodes are listed with their locks', async () => {
  const page = await shop.tab('sessions?filter=payments/leader', 'management');
  await row(page, 'payments-1').getByRole('link', { name: 'worker-04' }).waitFor();
  await row(page, 'payments-1').getByRole('link', { name: 'shop/payments/leader' }).waitFor();
});

test('a prepared query shows what it finds, and can be deleted', async () => {
  await shop.call('POST /v1/query', { Name: 'near-basket', Service: { Service: 'basket', Failover: { NearestN: 2 } } });
  const page = await shop.tab('queries', 'management');
  await row(page, 'the 2 nearest datacenters').getByText('1 instance in eu-central').waitFor();
  await page.getByRole('button', { name: 'Actions for near-basket' }).click();
  await page.getByRole('button', { name: 'Delete' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await row(page, 'near-basket').waitFor({ state: 'detached' });
});

test('the frame names the product and its version, and the agent serves the manual with its example files', async () => {
  const page = await shop.tab('overview');
  await page.getByText(/^Tribune \d+\.\d+\.\d+/).waitFor();
  const manual = await page.getByRole('banner').getByRole('link', { name: 'Manual' }).getAttribute('href');
  await page.goto(shop.url + manual);
  await page.getByRole('link', { name: 'Start a cluster' }).click();
  await page.locator('pre', { hasText: 'team = "storefront"' }).waitFor();
});
