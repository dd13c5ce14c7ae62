import type { Page } from 'playwright-core';
import { ByteCount } from './harness/byte-count';
import { Shop } from './harness/shop';

// 1,500 services on 800 nodes. 270 services have lost one database, and one instance of 160 does not respond.
let shop: Shop;
beforeAll(async () => void (shop = await Shop.open('', 'large')));
afterAll(() => shop.close());

const LOST = 'dial tcp 10.20.5.9:5432: connection refused';
const PHONE = { width: 390, height: 844 };
const cause = (page: Page, text: string) => page.locator('article', { hasText: text });
const rows = (page: Page) => page.locator('main [data-row]');

/** Of pages, scripts, styles and the font. */
const FIRST_LOAD_MAX = 100_000;

test('the first load of the overview is small', async () => {
  const page = await (await shop.tab('sign-in')).context().newPage();
  const count = await ByteCount.before(shop.url);
  await page.goto(`${count.url}/ui/eu-central/overview`);
  await cause(page, LOST)
    .getByText(/since \d\d:\d\d/)
    .waitFor();
  await page.evaluate(() => document.fonts.ready.then(() => true));
  await page.close();
  count.close();
  expect(count.below('/ui/')).toBeGreaterThan(FIRST_LOAD_MAX / 2);
  expect(count.below('/ui/')).toBeLessThan(FIRST_LOAD_MAX);
});

test('the overview tells the cause of 297 failures in one line, and leads to all of them', async () => {
  const page = await shop.tab('overview');
  await page.getByRole('heading', { name: '271 services are degraded.' }).waitFor();
  const lost = cause(page, LOST);
  await lost.getByText(/since \d\d:\d\d/).waitFor();
  expect(await lost.locator('header').getByText('Degraded').count()).toBe(0);
  await lost.getByRole('link', { name: '297 instances of 270 services not passing' }).click();
  await page.getByRole('button', { name: /^270 × dial tcp/ }).waitFor();
  await rows(page).first().getByText(LOST).waitFor();
  await page.getByRole('columnheader', { name: 'Service' }).getByRole('button').click();
  await rows(page).first().getByText('analytics-admin').waitFor();
  await page.getByRole('columnheader', { name: 'Service' }).getByRole('button').click();
  await rows(page).first().getByText('search-importer').waitFor();
});

test('the failing instance of 160 is the first, and a filter finds others', async () => {
  const page = await shop.tab('services/edge-worker/instances');
  await rows(page).first().getByText('edge-worker-141').waitFor();
  await rows(page).first().getByText('i/o timeout').waitFor();
  await page.getByLabel('Filter instances').fill('edge-worker-007');
  await rows(page).getByText('edge-worker-141').waitFor({ state: 'detached' });
  expect(await rows(page).count()).toBe(1);
});

test('what stands in a log line leads to its instance, and several words are found', async () => {
  const [{ Node, ServiceAddress, Address, ServicePort, ServiceID }] = await shop.call<
    [{ Node: string; ServiceAddress: string; Address: string; ServicePort: number; ServiceID: string }]
  >('GET /v1/catalog/service/billing-api');
  const page = await shop.tab('overview', 'management');
  await page.getByText('Needs attention').waitFor();
  const search = async (text: string): Promise<void> => {
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').fill(text);
  };
  await search('api billing');
  await page.getByRole('option', { name: /billing-api-canary/ }).waitFor();
  await page.keyboard.press('Escape');
  await search('why denied');
  await page.getByRole('option', { name: 'Why denied?' }).waitFor();
  await page.keyboard.press('Escape');
  await search('release pipe');
  await page.getByRole('option', { name: /release-pipeline/ }).waitFor();
  await page.keyboard.press('Escape');
  await search(`${ServiceAddress || Address}:${ServicePort}`);
  await page.getByRole('option', { name: new RegExp(`${ServiceID} `) }).click();
  await page.waitForURL(new RegExp(`/instances/${Node}/${ServiceID}$`));
});

test('a failure is one event, and a drag over the chart chooses the time for all pages', async () => {
  const page = await shop.tab('overview');
  const chart = page.getByRole('img', { name: /^Instances not passing since/ });
  const { x, y, width } = (await chart.boundingBox())!;
  await page.mouse.move(x + width * 0.5, y + 40);
  await page.mouse.down();
  await page.mouse.move(x + width - 1, y + 40, { steps: 3 });
  await page.mouse.up();
  await page.waitForURL(/since=.*until=/);
  await page.getByRole('link', { name: 'Events in this period' }).click();
  await page.getByRole('button', { name: /–/ }).waitFor();
  await page.getByRole('button', { name: 'Custom range' }).waitFor({ state: 'detached' });
  await page.getByRole('button', { name: '1 h', exact: true }).click();
  await page.getByRole('button', { name: 'Health' }).click();
  const failure = page.locator('main li', { hasText: LOST }).first();
  await failure.getByRole('button', { name: /instances of \d+ services/ }).click();
  await page.locator('main li li', { hasText: 'passing → critical' }).first().waitFor();
});

test('a time that is chosen by a word stays on the next page', async () => {
  const page = await shop.tab('events');
  await page.getByRole('button', { name: 'Custom range' }).click();
  await page.getByRole('button', { name: 'Yesterday' }).click();
  const chosen = page.getByRole('button', { name: /00:00 – .*00:00/ });
  await chosen.waitFor();
  await page.getByRole('link', { name: 'Overview' }).first().click();
  await page.getByRole('link', { name: 'Events in this period' }).waitFor();
  await chosen.waitFor();
});

test('a token that may read one service takes five clicks, and works', async () => {
  const page = await shop.tab('overview', 'management');
  await page.getByRole('link', { name: 'Access' }).first().click();
  await page.getByRole('link', { name: 'New token' }).click();
  await page.getByLabel('May read services').click();
  await page.keyboard.type('orders-api');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Create' }).click();
  await page.getByText('Read the service orders-api', { exact: true }).waitFor();
  await page.getByRole('button', { name: 'Use in this tab' }).click();
  await page.getByRole('link', { name: 'Overview' }).first().click();
  await page.getByRole('heading', { name: 'orders-api is degraded.' }).waitFor();
  await page.locator('article').getByRole('link', { name: 'orders-api' }).click();
  await page.getByRole('link', { name: /^Instances/ }).click();
  await rows(page).nth(4).waitFor();
});

test('who may not see services is told so, not that there are none', async () => {
  const page = await shop.tab('overview', 'none');
  await page.getByText('Sign in to see services').waitFor();
  await page.getByText('None that your token may see').waitFor();
  expect(await page.getByText('Nothing is registered yet').count()).toBe(0);
  const Rules = 'service "orders-web" { policy = "read" }';
  const { ID } = await shop.call<{ ID: string }>('PUT /v1/acl/policy', { Name: 'blind', Rules });
  const { SecretID } = await shop.call<{ SecretID: string }>('PUT /v1/acl/token', { Policies: [{ ID }] });
  const blind = await shop.tab('services/orders-web', SecretID);
  await blind.getByText('You may read orders-web, but not its nodes').waitFor();
});

test('on a phone: datacenter, token, state of the connection and all pages', async () => {
  const page = await shop.tab('overview', 'on-call', { viewport: PHONE });
  const top = page.locator('header').first();
  for (const text of ['eu-central', 'Live']) await top.getByText(text).waitFor();
  await top.getByRole('button', { name: 'Token on-call' }).waitFor();
  await page.getByRole('button', { name: 'More', exact: true }).click();
  await page.locator('[popover]:popover-open').getByRole('link', { name: 'Events' }).click();
  await page.waitForURL(/\/events/);
  const small = await page.locator('main a, main button').evaluateAll((all) =>
    all
      .map((one) => ({ text: one.textContent, height: one.getBoundingClientRect().height }))
      .filter(({ height }) => height > 0 && height < 20)
      .map(({ text }) => text),
  );
  expect(small).toEqual([]);
});

test('a wide screen at a zoom of 200 % names the datacenter and the token', async () => {
  const page = await shop.tab('overview', 'on-call', { viewport: { width: 960, height: 540 } });
  for (const text of ['eu-central', 'on-call']) await page.locator('header').first().getByText(text).waitFor();
});

test('a rack that fails is one line', async () => {
  const found = await shop.call<{ Node: string; Address: string }[]>('GET /v1/catalog/nodes?node-meta=rack:r7');
  const Output = 'Agent not live or unreachable';
  const check = (Node: string) => ({
    Node,
    CheckID: 'serfHealth',
    Name: 'Serf Health Status',
    Status: 'critical',
    Output,
  });
  const operations = found.map(({ Node }) => ({ Check: { Verb: 'set', Check: check(Node) } }));
  await shop.call('PUT /v1/txn', operations);
  const page = await shop.tab('overview');
  await page.getByRole('heading', { name: /^30 nodes are down/ }).waitFor();
  const rack = cause(page, 'All in rack r7, and every node there is down.');
  await rack.getByRole('link', { name: '30 nodes are down' }).click();
  await page.waitForURL(/rack%3Ar7/);
  await rows(page).first().getByText('ip-10-20-0-210', { exact: true }).waitFor();
  expect(await rows(page).count()).toBe(30);
});

test('no page has thrown an error or broken the security policy', () => expect(shop.errors).toEqual([]));

test('when the agent goes, what is known stays, and pages open that nobody has opened', async () => {
  const page = await shop.tab('services?filter=orders', 'on-call', { loadsAhead: true });
  await rows(page).first().waitFor();
  // The others are loaded when there is nothing to do.
  await page.waitForFunction(() =>
    performance.getEntriesByType('resource').some(({ name }) => /code-editor.*\.js$/.test(name)),
  );
  await shop.killAgent();
  await page.getByText(/No connection for \d+ s/).waitFor();
  await page.getByRole('link', { name: 'Key/value' }).first().click();
  await page.getByText('The agent is not responding').first().waitFor();
  await page.getByRole('link', { name: 'Nodes' }).first().click();
  await page.getByText('ip-10-20-0-210', { exact: true }).first().waitFor();
  await page.getByRole('link', { name: 'Services' }).first().click();
  expect(await rows(page).count()).toBeGreaterThan(10);
});
