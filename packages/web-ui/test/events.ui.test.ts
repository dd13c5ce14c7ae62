import { Shop } from './harness/shop';

let shop: Shop;
beforeAll(async () => void (shop = await Shop.open()));
afterAll(() => shop.close());

test('a change appears with its author and reason, and filters find it', async () => {
  const page = await shop.tab('events?filter=key/shop/');
  await page.getByText('More retries while the database fails over').waitFor();
  await shop.call('PUT /v1/kv/shop/new?message=for%20the%20test', 'x', 'release-pipeline');
  const line = page.locator('li', { hasText: 'shop/new' });
  await line.getByText('created by release-pipeline · for the test').waitFor();
  await page.getByRole('button', { name: 'Health' }).click();
  await page.getByText('No event matches.').waitFor();
  await page.getByRole('button', { name: 'Show all events' }).click();
  await page.getByLabel('Filter events').fill('by:release-pipeline');
  await page.locator('li', { hasText: 'on-call' }).first().waitFor({ state: 'detached' });
  await line.waitFor();
});

test('a name alone finds the events of a node or an instance, and a phone shows all of a line', async () => {
  const page = await shop.tab('events?filter=worker-17', 'on-call', { viewport: { width: 390, height: 800 } });
  await page.getByText('no answer to 3 pings').waitFor();
  await page.getByLabel('Filter events').fill('payments-4');
  await page.getByText('no answer to 3 pings').waitFor({ state: 'detached' });
  const line = page.locator('main li > span', { hasText: 'payments-4 on worker-21 passing → critical' });
  expect(await line.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  expect(await page.locator('main li', { hasText: 'payments-3' }).count()).toBe(0);
});

test('an event opens the difference that it made', async () => {
  for (const color of ['red', 'green', 'blue']) await shop.call('PUT /v1/kv/shop/paint', color);
  const page = await shop.tab('events?filter=key/shop/paint');
  await page.locator('main li', { hasText: 'changed' }).nth(1).getByRole('link').click();
  await page.getByText(/^What revision [\d,]+ did$/).waitFor();
  await page.getByText('green', { exact: true }).waitFor();
  expect(await page.getByText('blue', { exact: true }).count()).toBe(0);
});

test('what a script has changed is one event', async () => {
  for (let i = 0; i < 20; i++) await shop.call(`PUT /v1/kv/shop/script/${i}`, 'x');
  const page = await shop.tab('events?filter=key/shop/script/');
  await page.getByRole('button', { name: '20 keys below shop/script/' }).click();
  await page.locator('main li li').nth(19).waitFor();
});

test('a change of hundreds of keys does not hide what was before it', async () => {
  await shop.call('PUT /v1/kv/shop/before?message=by%20hand', 'x');
  for (const half of ['a', 'b']) {
    const keys = Array.from({ length: 128 }, (_, at) => `shop/bulk/${half}${at}`);
    await shop.call(
      'PUT /v1/txn',
      keys.map((Key) => ({ KV: { Verb: 'set', Key, Value: '' } })),
    );
  }
  const page = await shop.tab('overview');
  await page.getByRole('button', { name: 'more than 200 keys' }).waitFor();
  await page.getByRole('link', { name: 'shop/before' }).waitFor();
});

test('earlier events follow on request, each once', async () => {
  for (let i = 0; i < 220; i++) await shop.call(`PUT /v1/kv/shop/many/${i}?message=${i}`, 'x');
  const page = await shop.tab('events?filter=key/shop/many/');
  const lines = page.locator('main li');
  await page.getByText('many/219').waitFor();
  expect(await lines.count()).toBe(200);
  await page.getByRole('button', { name: 'Earlier events' }).click();
  await page.getByText('shop/many/0', { exact: true }).waitFor();
  expect(await lines.count()).toBe(220);
});

test('a subject that cannot be read is answered by the server', async () => {
  const page = await shop.tab('events?filter=/x');
  await page.getByText(/Invalid subject/).waitFor();
});
