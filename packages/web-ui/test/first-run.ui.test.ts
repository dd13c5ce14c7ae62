import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { type ProcessCluster } from '@tribune/testkit';
import { pasted } from './harness/pasted';
import { startServers, urlOf } from './harness/servers';
import { TestBrowser } from './harness/test-browser';

let cluster: ProcessCluster;
let browser: TestBrowser;
beforeAll(async () => {
  cluster = await startServers({
    servers: 1,
    hasTls: false,
    settings: { connect: { enabled: false }, peering: { enabled: false } },
  });
  browser = await TestBrowser.launch();
});
afterAll(async () => {
  await browser?.close();
  await cluster.dispose();
});

async function open(path: string): Promise<Page> {
  const page = await (await browser.window()).newPage();
  await page.goto(`${urlOf(cluster)}/ui/dc1/${path}`);
  return page;
}

test('a new cluster: the command that the page shows registers a service, and the page becomes the list', async () => {
  const [page, overview] = [await open('services'), await open('overview')];
  await overview.getByRole('heading', { name: 'Nothing is registered yet.' }).waitFor();
  await overview.getByText('Register a service.').waitFor();
  await page.getByText('Waiting for it.').waitFor();
  const dnsPort = cluster.servers[0]!.ports.dns;
  await page.getByText(`dig @127.0.0.1 -p ${dnsPort} web.service.consul SRV`).waitFor();
  await page.getByRole('button', { name: 'Copy' }).first().click();
  await page.getByRole('status').getByText('Copied').waitFor();
  const command = await pasted(page);
  await promisify(execFile)('sh', ['-c', command]);
  await page.locator('[data-row]', { hasText: 'web' }).getByRole('img', { name: 'passing', exact: true }).waitFor();
  await overview.getByRole('heading', { name: 'All services are healthy.' }).waitFor();
});

test('pages without a feature behind them are left out', async () => {
  const page = await open('services/web');
  await page.getByRole('link', { name: /^Instances/ }).waitFor();
  const names = await page.locator('header nav a, main nav a').allInnerTexts();
  const known = names.map((name) => name.split('\n')[0]!.trim());
  expect(known).toEqual(expect.arrayContaining(['Services', 'Nodes', 'Key/value', 'Raft', 'Gossip', 'Check timeline']));
  for (const name of ['Intentions', 'Peers', 'Access', 'Topology', 'Routing']) expect(known).not.toContain(name);
  await page.goto(`${urlOf(cluster)}/ui/dc1/peers`);
  await page.getByText('Page not found').waitFor();
});
