import type { Page } from 'playwright-core';
import { type ProcessCluster } from '@tribune/testkit';
import { startServers, urlOf } from './harness/servers';
import { TestBrowser } from './harness/test-browser';

let cluster: ProcessCluster;
let browser: TestBrowser;
beforeAll(async () => {
  cluster = await startServers();
  browser = await TestBrowser.launch();
});
afterAll(async () => {
  await browser?.close();
  await cluster.dispose();
});

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const row = (page: Page, text: string) => page.locator('[data-row]', { hasText: text });

async function open(): Promise<Page> {
  const page = await (await browser.window()).newPage();
  await page.goto(`${urlOf(cluster)}/ui/dc1/overview`);
  await page.getByRole('link', { name: 'Limits' }).first().click();
  return page;
}

/** One read of sessions for each client, and no second one while the test runs. */
async function saveLimit(page: Page, Mode: string): Promise<void> {
  const entry = { Kind: 'control-plane-request-limit', Name: 'clients', Mode, Session: { ReadRate: 0.001 } };
  await page.locator('.cm-content').click();
  await page.keyboard.press('Control+a');
  await page.keyboard.type(JSON.stringify(entry));
  await button(page, 'Save').click();
  await page.getByRole('heading', { name: 'Requests to the servers' }).waitFor();
}

/** The statuses of three reads, once this server knows the limit. */
async function readAt(server: number): Promise<readonly number[]> {
  await fetch(`${urlOf(cluster, server)}/v1/config/control-plane-request-limit/clients?consistent`);
  const read = async (): Promise<number> => (await fetch(`${urlOf(cluster, server)}/v1/session/list`)).status;
  return [await read(), await read(), await read()];
}

test('a limit begins as a dry run, is counted at all servers, and then refuses', async () => {
  const page = await open();
  await page.getByText('Clients have no rate limit.').waitFor();
  await button(page, 'New limit').click();
  await button(page, 'For each client…').click();
  await page.getByRole('dialog').getByLabel('Name').fill('clients');
  await button(page, 'Next').click();
  await page.locator('.cm-content').getByText('permissive').waitFor();
  await saveLimit(page, 'permissive');
  await row(page, 'clients').getByText('Session: 0.001 reads').waitFor();
  expect([...(await readAt(1)), ...(await readAt(2))]).toEqual([200, 200, 200, 200, 200, 200]);
  await row(page, 'clients').getByText('4 in the dry run').waitFor();
  await page
    .getByRole('table', { name: 'Clients above a limit' })
    .getByText(/^agent /)
    .first()
    .waitFor();
  await page.getByRole('img', { name: /^All clients together/ }).waitFor();
  await row(page, 'clients').getByRole('link').click();
  await saveLimit(page, 'enforcing');
  await row(page, 'clients').getByText('enforced').waitFor();
  expect(await readAt(1)).toEqual([200, 429, 429]);
  await row(page, 'clients').getByText('2 rejected, 4 in the dry run').waitFor();
});

test('all clients together have a limit, and its event leads to the difference', async () => {
  const page = await open();
  await button(page, 'New limit').click();
  await button(page, 'For all clients together…').click();
  await page.locator('.cm-content').getByText('global').waitFor();
  await button(page, 'Save').click();
  await row(page, 'all clients together').getByText('5,000 reads, 500 writes').waitFor();
  await page.getByRole('link', { name: 'Events' }).first().click();
  await page.getByRole('link', { name: 'rate-limit global' }).click();
  await page.getByRole('heading', { name: 'rate-limit', level: 1 }).waitFor();
});

test('the page names the costliest client', async () => {
  for (let i = 0; i < 5; i++)
    await fetch(`${urlOf(cluster)}/v1/kv/large`, { method: 'PUT', body: 'x'.repeat(400_000) });
  await (await open()).getByRole('table', { name: 'Costliest clients' }).getByText('PUT /v1/kv/').waitFor();
});

test('the counts say when a server is missing', async () => {
  await cluster.servers[cluster.indexOf(await cluster.leader()) === 2 ? 1 : 2]!.kill();
  await (await open()).getByText('The counts omit 1 server that did not respond.').waitFor();
});
