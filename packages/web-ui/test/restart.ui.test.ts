import { setTimeout as sleep } from 'node:timers/promises';
import { Servers } from './harness/servers';
import { TestBrowser } from './harness/test-browser';

const MINUTE_MS = 60_000;

let servers: Servers;
let browser: TestBrowser;
beforeAll(async () => {
  servers = new Servers({ count: 1 });
  await servers.register(0, 'payments');
  browser = await TestBrowser.launch();
});
afterAll(async () => {
  await browser?.close();
  await servers.close();
});

test('a failure does not seem to begin with the restart of the agent', async () => {
  const Check = { Name: 'healthz', ServiceID: 'payments', Status: 'critical', Output: 'connection refused' };
  const body = JSON.stringify({ Node: 'n', Address: '10.0.0.1', Check });
  await fetch(`${servers.url(0)}/v1/catalog/register`, { method: 'PUT', body });
  const page = await (await browser.window()).newPage();
  await page.goto(`${servers.url(0)}/ui/dc1/overview`);
  const since = page.locator('article', { hasText: 'payments' }).getByText(/since \d\d:\d\d/);
  const before = await since.textContent();
  // The page tells minutes, and stays open: it asks as soon as the agent listens.
  await sleep(MINUTE_MS - (Date.now() % MINUTE_MS));
  await servers.kill(0);
  servers.start(0);
  await servers.register(0, 'later');
  await page.getByRole('link', { name: /of 3 services/ }).waitFor();
  await page.reload();
  expect(await since.textContent()).toBe(before);
});
