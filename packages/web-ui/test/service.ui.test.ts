import { Resolver } from 'node:dns/promises';
import type { Page } from 'playwright-core';
import { pasted } from './harness/pasted';
import { Shop } from './harness/shop';

let shop: Shop;
beforeAll(async () => void (shop = await Shop.open()));
afterAll(() => shop.close());

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const confirm = (page: Page, name: string) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
const row = (page: Page, text: string) => page.locator('[data-row]', { hasText: text });

/** The weights by address, as `dig payments.service.consul SRV` gives them; over TCP all of them. */
async function dig(): Promise<Record<string, number>> {
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${shop.dnsPort}`]);
  const found = await resolver.resolveSrv('payments.service.consul');
  return Object.fromEntries(found.map(({ name, weight }) => [name.split('.')[0]!, weight]));
}

test('a denied call says why, and can be allowed where it is drawn', async () => {
  const page = await shop.tab('services/payments');
  await page.getByText('Why is reviews denied?').waitFor();
  await page.getByText('reviews names payments as an upstream.').waitFor();
  await button(page, 'Allow reviews → payments').click();
  await page.getByRole('dialog').getByText('any service → payments, deny').waitFor();
  await confirm(page, 'Allow');
  await page.getByText('Why is reviews denied?').waitFor({ state: 'detached' });
  const check = 'GET /v1/connect/intentions/check?source=reviews&destination=payments';
  expect(await shop.call(check)).toEqual({ Allowed: true });
  await page.getByRole('link', { name: /reviews/ }).click();
  await page.getByText('reviews may call payments').waitFor();
});

test('drain and weight of instances on other nodes change what DNS answers, and the page agrees', async () => {
  const before = await dig();
  expect(Object.keys(before)).toHaveLength(3);
  const page = await shop.tab('services/payments/instances');
  await button(page, 'Actions for payments-1 on worker-04').click();
  await button(page, 'Drain').click();
  await page.getByRole('dialog').getByText('3 of 4 in use').waitFor();
  await page.getByLabel('Reason').fill('new kernel');
  await confirm(page, 'Drain');
  await row(page, 'payments-1').getByText('drained: new kernel').waitFor();
  await button(page, 'Weight of payments-2 on worker-09: 10').click();
  await page.getByLabel('Weight', { exact: true }).fill('40');
  await page.getByText('67 %').waitFor();
  await confirm(page, 'Set weight');
  await button(page, 'Weight of payments-2 on worker-09: 40').waitFor();
  expect(Object.values(await dig()).sort()).toEqual([10, 10, 40]);
  await button(page, 'Actions for payments-6 on worker-36').click();
  await button(page, 'Maintenance').last().click();
  await confirm(page, 'Start maintenance');
  await row(page, 'payments-6').getByText('maintenance').waitFor();
  expect(Object.values(await dig()).sort()).toEqual([10, 40]);
  await page.getByRole('link', { name: 'Responses', exact: true }).click();
  await page.getByText('2 of 6', { exact: true }).waitFor();
  await row(page, 'payments-1').getByText('left out: the instance is drained: new kernel').waitFor();
  await row(page, 'payments-2').getByText('weight 40 of 50').waitFor();
  await page.getByText(/^dig @127.0.0.1 -p \d+ payments.service.consul SRV$/).waitFor();
  await shop.call('DELETE /v1/catalog/instance/worker-36/payments-6');
});

test('one instance: used again, put into maintenance with the keyboard, and removed', async () => {
  const page = await shop.tab('services/payments/instances/worker-04/payments-1/health-checks');
  await page.getByText('new kernel').first().waitFor();
  await button(page, 'Return to service').click();
  await confirm(page, 'Return to service');
  await button(page, 'Drain').waitFor();
  await page.keyboard.press('m');
  await page.getByText('Put payments-1 on worker-04 into maintenance?').waitFor();
  await confirm(page, 'Cancel');
  await button(page, 'Remove payments-1 on worker-04').click();
  await confirm(page, 'Remove');
  await page.getByText('payments-1 on worker-04: removed').waitFor();
  await page.getByText('It is not registered on worker-04.').waitFor();
});

test('an instance that rests with its node is not used again alone, and the page says so', async () => {
  await shop.call('PUT /v1/catalog/node/worker-30', { Maintenance: true });
  const page = await shop.tab('services/payments/instances/worker-30/payments-5');
  await page.getByText('node: maintenance').waitFor();
  await button(page, 'Return to service').click();
  await page.getByRole('dialog').getByText('worker-30 is still out of service').waitFor();
  await confirm(page, 'Close');
  await page.locator('main').getByRole('link', { name: 'Services' }).click();
  await page.getByLabel('Select payments', { exact: true }).check();
  await button(page, 'Return to service').click();
  await page.getByRole('dialog').getByText('worker-30 is still out of service').waitFor();
  await page.getByRole('link', { name: 'the node’s page' }).click();
  await page.getByRole('heading', { name: 'What runs here' }).waitFor();
  expect(await page.getByRole('dialog').count()).toBe(0);
  await shop.call('DELETE /v1/catalog/node/worker-30');
});

test('the timeline tells what checks have said, and links to a moment', async () => {
  const page = await shop.tab('services/payments/timeline');
  const failure = row(page, 'no answer to 3 pings');
  await failure.waitFor();
  await failure.locator('time').click();
  await page.waitForURL(/at=20/);
  await page.getByRole('img', { name: 'Not passing 1 time' }).first().waitFor();
});

test('a configuration entry is edited, and a change of somebody else is not overwritten', async () => {
  const page = await shop.tab('services/payments/routing?entry=service-splitter');
  const editor = page.locator('[data-editor] [contenteditable]');
  await editor.getByText('95').waitFor();
  // Without a change of its own, the editor follows.
  await editor.press('Control+End');
  await page.keyboard.type(' ');
  const splitter = (Weight: number) => ({
    ...{ Kind: 'service-splitter', Name: 'payments' },
    Splits: [
      { Weight, ServiceSubset: 'stable' },
      { Weight: 100 - Weight, ServiceSubset: 'canary' },
    ],
  });
  await shop.call('PUT /v1/config', splitter(90));
  await page.getByText('Somebody else has changed it meanwhile.').waitFor();
  expect(await button(page, 'Save').isDisabled()).toBe(true);
  await button(page, 'Keep mine').click();
  await editor.fill(JSON.stringify(splitter(70)));
  await page.keyboard.press('Control+s');
  await page.getByText('70 %').waitFor();
});

test('an instance tells its proxy, what it calls and which paths are open without the mesh', async () => {
  const page = await shop.tab('services/payments/instances/worker-09/payments-2');
  await page.getByRole('heading', { name: 'Checks' }).waitFor();
  expect(await page.getByRole('heading', { name: 'Upstreams' }).count()).toBe(0);
  await page.goto(`${shop.url}/ui/eu-central/services/checkout/instances`);
  await row(page, 'checkout-1').locator('[data-open]').click();
  await page.getByRole('link', { name: 'checkout-1-proxy' }).waitFor();
  await page.locator('aside').getByRole('link', { name: 'payments' }).waitFor();
  await page.getByText('/metrics').waitFor();
});

test('an instance without an agent tells how long it stays, and is drained like any other', async () => {
  const page = await shop.tab('services/exchange-rates/instances');
  await row(page, 'exchange-rates-1').getByText('no agent').waitFor();
  await page.getByRole('link', { name: 'exchange-rates-1' }).click();
  await page.getByText('24h0m0s after its last renewal').waitFor();
  await button(page, 'Drain').click();
  await page.getByLabel('Reason').fill("it's old");
  await button(page, 'Copy as command').click();
  await page.getByText('Copied').waitFor({ state: 'attached' });
  expect(await pasted(page)).toBe(
    `tribune catalog drain -enable -node=leased -service=exchange-rates-1 -reason='it'\\''s old'`,
  );
  await confirm(page, 'Drain');
  await page.getByText("drained: it's old").waitFor();
});

test('when most instances fail, the pages say that answers keep them', async () => {
  const service = 'mass-failure';
  const register = async (Status: string): Promise<void> => {
    for (const at of [1, 2, 3])
      await shop.call('PUT /v1/catalog/register', {
        ...{ Node: `host-${at}`, Address: `10.9.0.${at}` },
        Service: { ID: `${service}-${at}`, Service: service, Port: 80 },
        Check: { CheckID: 'up', Name: 'up', ServiceID: `${service}-${at}`, Status, Output: 'no route' },
      });
  };
  await shop.call('PUT /v1/config', { Kind: 'service-defaults', Name: service, ProtectionThreshold: 0.5 });
  await register('passing');
  const list = await shop.tab(`services?filter=${service}`);
  await row(list, service).waitFor();
  expect(await row(list, service).getByText('protected').count()).toBe(0);
  await register('critical');
  await row(list, service).getByText('protected').waitFor();
  const page = await shop.tab(`services/${service}/instances`);
  await page
    .getByText('0 of 3 instances passing. Too few instances are healthy, so responses still include 3 unhealthy ones.')
    .waitFor();
  await row(page, `${service}-1`).getByText('up: no route (protected)').waitFor();
  await page.getByRole('link', { name: 'Responses', exact: true }).click();
  await row(page, `${service}-1`)
    .getByText('Protected, as too few instances are healthy. The check "up" is critical')
    .waitFor();
  await register('passing');
  await row(list, service).getByText('protected').waitFor({ state: 'detached' });
});

test('an earlier version of a configuration entry is compared, and comes back', async () => {
  const defaults = (Protocol: string) => ({ Kind: 'service-defaults', Name: 'search', Protocol });
  await shop.call('PUT /v1/config', defaults('http'));
  await shop.call('PUT /v1/config?message=streams', defaults('grpc'));
  const page = await shop.tab('services/search/routing?entry=service-defaults');
  await page.getByRole('complementary', { name: 'History' }).getByText('streams').click();
  const difference = page.getByRole('group', { name: 'What the latest change did' });
  await difference.getByText('"Protocol": "grpc"').waitFor();
  await button(page, 'Undo this change').click();
  await confirm(page, 'Undo');
  await page.getByText('Restored service-defaults of search').waitFor();
  expect(await shop.call('GET /v1/config/service-defaults/search')).toMatchObject({ Protocol: 'http' });
  await page.locator('[data-editor]').getByText('"http"').waitFor();
  expect(await page.getByText('Somebody else has changed it meanwhile.').count()).toBe(0);
  await page.getByText(/^undo of revision \d+$/).waitFor();
});

test('who may only read sees which permission is missing', async () => {
  const page = await shop.tab('services/payments/intentions', 'visitor');
  const create = button(page, 'New intention');
  await page.waitForFunction(() => document.querySelector('main button[title^="Needs intention:write"]'));
  expect(await create.isDisabled()).toBe(true);
});

test('without service:read the page does not tell whether the service exists', async () => {
  for (const name of ['payments', 'no-such-service']) {
    const page = await shop.tab(`services/${name}`, 'none');
    await page.getByText(`Your token may not read ${name}`).waitFor();
  }
});

test('named ports have their own intentions, and instances of the own zone come first', async () => {
  const Ports = [
    { Name: 'http', Port: 9_000, Default: true },
    { Name: 'admin', Port: 9_001 },
  ];
  for (const Zone of ['a', 'b'])
    await shop.call('PUT /v1/catalog/register', {
      ...{ Node: `in-${Zone}`, Address: '10.9.0.1', Locality: { Region: 'eu', Zone } },
      Service: { ID: `ledger-${Zone}`, Service: 'ledger', Ports },
    });
  await shop.call('PUT /v1/connect/intentions/exact?source=cart&destination=ledger:admin', { Action: 'deny' });
  const page = await shop.tab('services/ledger/details', 'management');
  for (const text of ['admin: 9001', 'eu/a']) await page.getByText(text).waitFor();
  await page.locator('main').getByRole('link', { name: 'Intentions' }).click();
  await page.getByRole('table', { name: 'Calls to ledger:admin' }).getByText('deny').waitFor();
  await page.getByRole('link', { name: 'Responses' }).click();
  await button(page, 'HTTP').click();
  await button(page, 'Locality-aware routing').click();
  await button(page, 'Callers in eu/b').click();
  await page.locator('[data-row]').first().getByText('First for eu/b: the zone eu/b gets 100 %').waitFor();
  await row(page, 'First for').getByRole('link', { name: 'ledger-b' }).click();
  for (const text of ['port admin', 'eu/b']) await page.getByText(text, { exact: true }).waitFor();
});

test('an MCP server is marked, and found by that', async () => {
  await shop.call('PUT /v1/catalog/register', {
    ...{ Node: 'tools', Address: '10.9.0.2' },
    Service: { Service: 'tickets', Meta: { 'ai-role': 'mcp-server' } },
  });
  const page = await shop.tab('services');
  await button(page, 'Kind').click();
  await button(page, 'MCP server').click();
  await row(page, 'tickets').getByText('MCP server').waitFor();
  expect(await page.locator('[data-row]').count()).toBe(1);
});

test('instances with the same ID are named with their nodes, and their states with their times', async () => {
  const register = (Node, Status) =>
    shop.call('PUT /v1/catalog/register', {
      ...{ Node, Address: '10.9.1.1', Service: { Service: 'twin', Port: 80 } },
      Check: { CheckID: 'up', Name: 'up', ServiceID: 'twin', Status, Output: `is ${Status}` },
    });
  for (const node of ['left', 'middle', 'right']) await register(node, 'passing');
  const page = await shop.tab('services/twin/instances');
  await button(page, 'Actions for twin on right').click();
  await page.locator(':popover-open').getByText('Drain').click();
  await page.getByText('Drain twin on right?').waitFor();
  await page.getByLabel('Ends after').fill('30 min');
  await confirm(page, 'Drain');
  const drained = row(page, 'right');
  await drained.getByText(/until .*\d\d:\d\d/).waitFor();
  // The row would now be the first, but must stay under the pointer.
  await drained.locator('[data-open]').click();
  await page.waitForURL(/instances\/right\/twin$/);
  await page
    .locator('main header')
    .getByText(/until .*\d\d:\d\d/)
    .waitFor();
  await register('left', 'critical');
  await page.goBack();
  await page.getByText(/twin on left: up: is critical since \d\d:\d\d/).waitFor();
  await page.setViewportSize({ width: 390, height: 800 });
  await row(page, 'middle').getByText('on middle').waitFor();
  await row(page, 'middle').getByText('10.9.1.1:80 ·').waitFor();
  await page.getByRole('link', { name: 'Check timeline' }).click();
  await row(page, 'is critical').getByText('on left').waitFor();
});

test('the search puts an exact ID or address first, and says when it shows only a part', async () => {
  const numbers = [...Array.from({ length: 110 }, (_, at) => 700 + at), 7];
  await shop.call('PUT /v1/catalog/register', { Node: 'big', Address: '10.9.2.1' });
  await shop.call('PUT /v1/catalog/register', { Node: 'last', Address: '10.9.2.2' });
  const instanceOf = (number) => ({
    Node: number === 7 ? 'last' : 'big',
    Service: {
      ID: `herd-${number}`,
      Service: 'herd',
      Address: `herd.example.${number}`,
      Tags: number === 7 ? ['black'] : [],
    },
  });
  await shop.call(
    'PUT /v1/txn',
    numbers.map((number) => ({ Service: { Verb: 'set', ...instanceOf(number) } })),
  );
  const page = await shop.tab('services?filter=herd.example.809');
  await row(page, 'herd').waitFor();
  const search = async (text) => {
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: 'Search' }).fill(text);
  };
  await search('herd-7');
  await page.getByText('These are only the first matches.').waitFor();
  expect(await page.getByRole('option').first().innerText()).toMatch(/^herd-7\s+on last$/);
  await page.getByRole('option', { name: /^Show \d+ more/ }).click();
  await page.getByRole('option', { name: /herd-750/ }).waitFor();
  expect(page.url()).toMatch(/services\?filter/);
  for (const text of ['herd black', 'herd last']) {
    await page.getByRole('combobox').fill(text);
    await page.getByRole('option', { name: /^herd-7 .*on last/ }).waitFor();
  }
  await page.getByRole('combobox').fill('black');
  await page.getByRole('option', { name: /^black/ }).click();
  await row(page, 'herd-7').waitFor();
  expect(await page.locator('[data-row]').count()).toBe(1);
  // Enter comes before the server's answer.
  await search('herd.example.7');
  await page.keyboard.press('Enter');
  await page.waitForURL(/instances\/last\/herd-7$/);
  // A busy server ends its pages early.
  await page.route('**/v1/search*', (route) =>
    route.continue({ url: route.request().url().replace('limit=100', 'limit=4') }),
  );
  await search('herd-71');
  await page.getByRole('option', { name: 'Show 5 more' }).waitFor();
  await page.keyboard.press('Escape');
  await page.route('**/v1/search*', (route) => route.abort());
  await search('anything');
  await page.getByText('The search is incomplete: The agent is not responding.').waitFor();
});

test('the search finds a prepared query, which shows its instances, also for a name given to a template', async () => {
  await shop.call('POST /v1/query', { Name: 'till', Service: { Service: 'checkout' } });
  const template = { Type: 'name_prefix_match' };
  await shop.call('POST /v1/query', { Name: 'geo-', Template: template, Service: { Service: '${name.suffix}' } });
  await shop.call('POST /v1/query', { Name: 'geo-old', Service: { Service: 'tax' } });
  const page = await shop.tab('queries', 'management');
  await row(page, 'geo-*').getByRole('link').click();
  await page.getByLabel('Name to look up').fill('geo-exchange-rates');
  await row(page, 'exchange-rates-2').getByText('10.4.3.2:8080').waitFor();
  await page.getByLabel('Name to look up').fill('geo-old');
  await page.getByText('Another query answers for this name: geo-old').waitFor();
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('till');
  await page.keyboard.press('Enter');
  await page.getByText('8 instances in eu-central').waitFor();
  await row(page, 'checkout-3').getByRole('link').click();
  await page.waitForURL(/services\/checkout\/instances\/worker-\d+\/checkout-3$/);
});

test('no page has thrown an error or broken the security policy', () => expect(shop.errors).toEqual([]));
