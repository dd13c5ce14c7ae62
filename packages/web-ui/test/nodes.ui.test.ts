import type { Page } from 'playwright-core';
import { Shop } from './harness/shop';

let shop: Shop;
beforeAll(async () => void (shop = await Shop.open()));
afterAll(() => shop.close());

const row = (page: Page, text: string) => page.locator('[data-row]', { hasText: text });
const confirm = (page: Page, verb: string) =>
  page.locator('dialog').getByRole('button', { name: verb, exact: true }).click();
/** The instances of a service that clients get, on some nodes. */
async function inUse(service: string, nodes: readonly string[]): Promise<number> {
  type Rows = readonly { readonly Node: { readonly Node: string } }[];
  const rows = await shop.call<Rows>(`GET /v1/health/service/${service}?passing`);
  return rows.filter(({ Node }) => nodes.includes(Node.Node)).length;
}

test('several nodes are drained together and used again', async () => {
  const page = await shop.tab('nodes', 'management');
  const names = ['worker-04', 'worker-09'];
  expect(await inUse('payments', names)).toBe(2);
  for (const name of names) await page.getByLabel(`Select ${name}`).check();
  await page.getByText('2 nodes selected').waitFor();
  await page.getByRole('button', { name: 'Drain', exact: true }).click();
  await page.getByLabel('Reason').fill('new disks');
  await confirm(page, 'Drain');
  for (const name of names) await row(page, name).getByText('new disks').waitFor();
  expect(await inUse('payments', names)).toBe(0);
  await page.getByRole('button', { name: 'Maintenance' }).first().click();
  await row(page, 'worker-09').waitFor();
  expect(await page.locator('[data-row]').count()).toBe(2);
  await page.getByLabel('Select all').check();
  await page.getByRole('button', { name: 'Return to service' }).click();
  await confirm(page, 'Return to service');
  await page.getByText('No node matches.').waitFor();
  expect(await inUse('payments', names)).toBe(2);
});

test('a failed node tells how that came to be known, and is removed for good', async () => {
  const page = await shop.tab('nodes/worker-17', 'management');
  await page.getByText('How the failure was detected').waitFor();
  await page.getByText('Node answers: no answer to 3 pings · passing for').waitFor();
  await row(page, 'payments-db-2').getByText('2 of 2 passing').waitFor();
  await page.getByRole('button', { name: 'Deregister' }).click();
  await confirm(page, 'Remove');
  await page.waitForURL(/\/nodes$/);
  await row(page, 'worker-17').waitFor({ state: 'detached' });
});

test('a lock session names its keys, and ending it frees them', async () => {
  const page = await shop.tab('nodes/worker-04/lock-sessions');
  const key = row(page, 'payments-1').getByRole('link', { name: 'shop/payments/leader' });
  expect(await key.getAttribute('href')).toMatch(/\/kv\/shop\/payments\/leader\/edit$/);
  await page.getByRole('button', { name: 'End payments-1' }).click();
  await confirm(page, 'End session');
  await page.getByText('No lock sessions').waitFor();
  const [entry] = await shop.call<readonly { Session?: string }[]>('GET /v1/kv/shop/payments/leader');
  expect(entry?.Session).toBeUndefined();
});

test("Consul's addresses open the sections of a node", async () => {
  const page = await shop.tab('nodes/worker-05/rtt');
  await page.getByText('Half of the other nodes answer within').waitFor();
  for (const [section, text] of [
    ['metadata', 'consul-version'],
    ['service-instances', 'What runs here'],
    ['health-checks', 'Node answers'],
  ]) {
    await page.goto(`${shop.url}/ui/eu-central/nodes/worker-05/${section}`);
    await page.getByText(text!).waitFor();
  }
});

test('what the token may not do is off and says why; what it may not see is not there', async () => {
  const page = await shop.tab('nodes/worker-05', 'visitor');
  const drain = page.getByRole('button', { name: 'Drain' });
  await page.locator('button[title="Needs node:write for worker-05"]').first().waitFor();
  expect(await drain.isDisabled()).toBe(true);
  const nobody = await shop.tab('nodes', 'none');
  await nobody.getByText('Your token cannot see any nodes').waitFor();
  await nobody.goto(`${shop.url}/ui/eu-central/nodes/worker-05`);
  await nobody.getByText('node:read').first().waitFor();
});

test('a drained node that fails is down, since the failure of its own check', async () => {
  const register = (Check) => shop.call('PUT /v1/catalog/register', { Node: 'worker-06', SkipNodeUpdate: true, Check });
  await shop.call('PUT /v1/catalog/node/worker-06', { Drain: true });
  await register({ CheckID: 'externalNodeHealth', Name: 'Node answers', Status: 'critical', Output: 'no answer' });
  const { Events } = await shop.call('GET /v1/events?subject=node/worker-06&limit=1');
  const page = await shop.tab('overview', 'management');
  const cause = page.locator('article', { hasText: 'worker-06 is down' });
  expect(await cause.locator('header time').getAttribute('datetime')).toBe(Events[0].Time);
  await cause.getByRole('link', { name: 'worker-06 is down' }).click();
  await page.getByText('Node answers: no answer · drained').waitFor();
  await page.getByText('lost with the node').first().waitFor();
  await page.getByRole('button', { name: 'Actions for worker-06' }).click();
  await page.getByRole('button', { name: 'Return to service' }).click();
  await page.getByRole('dialog').getByText('worker-06 is down').waitFor();
  await confirm(page, 'Return to service');
  await page.getByText('Maintenance and drain have ended, but worker-06 is down').waitFor();
});

test('a server with many services is found by each, and its removal says that it returns', async () => {
  const names = [...Array.from({ length: 17 }, (_, at) => `a${at}`), 'zebra'];
  const headers = { 'X-Consul-Token': shop.tokens.management };
  for (const Name of names)
    await fetch(`${shop.url}/v1/agent/service/register`, { method: 'PUT', headers, body: JSON.stringify({ Name }) });
  const page = await shop.tab('nodes?filter=service:zebra', 'management');
  await row(page, 'server-1').getByText('leader', { exact: true }).waitFor();
  await page.getByLabel('Select server-1').check();
  await page.getByRole('button', { name: 'Remove' }).click();
  await page.getByText('A running server registers itself again within a minute: server-1 (the leader)').waitFor();
});

test('all keys of a session can be seen, and locks that cannot be read are not taken for none', async () => {
  const { ID } = await shop.call('PUT /v1/session/create', { Name: 'holder', Node: 'worker-05', NodeChecks: [] });
  for (const key of 'abcde') await shop.call(`PUT /v1/kv/shop/held/${key}?acquire=${ID}`, '');
  const page = await shop.tab('sessions?filter=held/e');
  await row(page, 'holder').getByRole('link', { name: 'shop/held/e' }).waitFor();
  await page.getByRole('button', { name: 'and 4 more' }).click();
  await page.getByRole('dialog').getByRole('link', { name: 'shop/held/d' }).waitFor();
  await confirm(page, 'Close');
  await page.getByLabel('Filter sessions').fill('holder');
  await page.route('**/v1/session/locks*', (route) => route.fulfill({ status: 500, body: 'out of order' }));
  await shop.call('PUT /v1/kv/shop/held/f', '');
  await page.getByText('The locks could not be read: out of order').waitFor();
  await row(page, 'holder').getByText('unknown').waitFor();
});

test('a question about a node says that it counts only what the token may see', async () => {
  await shop.call('PUT /v1/acl/policy', { Name: 'only-nodes', Rules: 'node_prefix "" { policy = "write" }' });
  const { SecretID } = await shop.call('PUT /v1/acl/token', { Policies: [{ Name: 'only-nodes' }] });
  const page = await shop.tab('nodes/worker-05', SecretID);
  await page.getByRole('button', { name: 'Drain', exact: true }).click();
  await page.getByRole('dialog').getByText('what your token may not see').waitFor();
});

test('a service is registered, put into maintenance with others, and removed', async () => {
  const page = await shop.tab('services?filter=queue', 'management');
  await page.getByRole('button', { name: 'Register a service' }).click();
  await page.getByLabel('Name', { exact: true }).fill('queue-viewer');
  await page.getByLabel('Port').fill('80x');
  await page.getByText('A whole number up to 65535').waitFor();
  await page.getByLabel('Port').fill('8080');
  await confirm(page, 'Register');
  await row(page, 'queue-viewer').waitFor();
  await page.getByLabel('Select all').check();
  await page.getByRole('region', { name: 'Selected services' }).getByRole('button', { name: 'Maintenance' }).click();
  await page.getByLabel('Reason').fill('moving house');
  await confirm(page, 'Start maintenance');
  await page.getByText('moving house').nth(1).waitFor();
  expect(await shop.call('GET /v1/health/service/queue?passing')).toEqual([]);
  await row(page, 'queue-viewer').getByRole('link').focus();
  await page.keyboard.press('x');
  await page.getByText('1 service selected').waitFor();
  await page.getByRole('button', { name: 'Remove' }).click();
  await confirm(page, 'Remove');
  await row(page, 'queue-viewer').waitFor({ state: 'detached' });
  expect(shop.errors).toEqual([]);
});
