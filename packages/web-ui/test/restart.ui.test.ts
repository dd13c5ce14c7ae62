import { setTimeout as sleep } from 'node:timers/promises';
import { type ProcessCluster } from '@tribune/testkit';
import { registerAt, startServers, urlOf } from './harness/servers';
import { TestBrowser } from './harness/test-browser';

const MINUTE_MS = 60_000;

let cluster: ProcessCluster;
let browser: TestBrowser;
beforeAll(async () => {
  // With separate components, the overview dates the failure from the restart.
  cluster = await startServers({ servers: 1, clientAgents: 1, layout: 'combined' });
  await registerAt(cluster.servers[0]!, 'payments');
  browser = await TestBrowser.launch();
});
afterAll(async () => {
  await browser?.close();
  await cluster.dispose();
});

test('a failure does not seem to begin with the restart of the agent', async () => {
  const Check = { Name: 'healthz', ServiceID: 'payments', Status: 'critical', Output: 'connection refused' };
  const body = JSON.stringify({ Node: 'n', Address: '10.0.0.1', Check });
  await fetch(`${urlOf(cluster)}/v1/catalog/register`, { method: 'PUT', body });
  const page = await (await browser.window()).newPage();
  await page.goto(`${urlOf(cluster)}/ui/dc1/overview`);
  const since = page.locator('article', { hasText: 'payments' }).getByText(/since \d\d:\d\d/);
  const before = await since.textContent();
  // The page tells minutes, and stays open: it asks as soon as the agent listens.
  await sleep(MINUTE_MS - (Date.now() % MINUTE_MS));
  await cluster.servers[0]!.kill();
  cluster.servers[0]!.start();
  await registerAt(cluster.servers[0]!, 'later');
  await page.getByRole('link', { name: /of 3 services/ }).waitFor();
  await page.reload();
  expect(await since.textContent()).toBe(before);
});

test('without servers, a client agent says so with the age of its data, and suggests no other token', async () => {
  const page = await (await browser.window()).newPage();
  await page.goto(`http://127.0.0.1:${cluster.clientAgents[0]!.ports.http}/ui/dc1/services`);
  await page.locator('[data-row]', { hasText: 'payments' }).waitFor();
  await cluster.servers[0]!.kill();
  const bar = page.getByRole('alert').filter({ hasText: /reaches no server. This is the state as of \d/ });
  await bar.waitFor();
  expect(await bar.getByRole('link').count()).toBe(0);
  cluster.servers[0]!.start();
  await registerAt(cluster.servers[0]!, 'returned');
  await page.locator('[data-row]', { hasText: 'returned' }).waitFor();
  await bar.waitFor({ state: 'detached' });
});
