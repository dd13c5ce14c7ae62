import type { Page } from 'playwright-core';
import { type ProcessCluster } from '@tribune/testkit';
import { registerAt, startServers, urlOf } from './harness/servers';
import { TestBrowser } from './harness/test-browser';

const CHANGES = 20;

let cluster: ProcessCluster;
let browser: TestBrowser;
beforeAll(async () => {
  // A browser and fifteen processes would overload a small machine.
  cluster = await startServers({ layout: 'combined' });
  browser = await TestBrowser.launch();
});
afterAll(async () => {
  await browser?.close();
  await cluster.dispose();
});

/** Gossip tells how it came to be known, and Raft who took over. */
async function showsFailure(page: Page, here: number, lost: number): Promise<void> {
  await page.goto(`${urlOf(cluster, here)}/ui/dc1/gossip`);
  const steps = page.getByRole('table', { name: 'Joins, failures and suspicions' }).locator('[data-row]');
  const ofLost = steps.filter({ has: page.getByText(`s${lost}`, { exact: true }) });
  await ofLost.getByText('failed', { exact: true }).waitFor();
  await ofLost
    .getByText(/^suspected by s\d$/)
    .first()
    .waitFor();
  await page.goto(`${urlOf(cluster, here)}/ui/dc1/raft`);
  // On a busy machine a server can be lost more than once.
  await page.getByText(`elected after contact with s${lost} was lost`).first().waitFor();
  await page.close();
}

test('the gossip key is replaced while all members go on', async () => {
  const page = await (await browser.window()).newPage();
  await page.goto(`${urlOf(cluster)}/ui/dc1/gossip`);
  await page.getByText('3 members alive. Encrypted with 1 key, known to all members').waitFor();
  const keys = async (): Promise<string[]> => {
    const answer = await fetch(`${urlOf(cluster, 1)}/v1/operator/keyring`);
    return ((await answer.json()) as { Keys: object }[]).flatMap(({ Keys }) => Object.keys(Keys));
  };
  const [before] = await keys();
  await page.getByRole('button', { name: 'Rotate the key' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Rotate' }).click();
  await page.getByText('All members use the new key').waitFor();
  expect(await keys()).not.toContain(before);
});

test('each server tells the free space of its disk', async () => {
  const page = await (await browser.window()).newPage();
  await page.goto(`${urlOf(cluster)}/ui/dc1/raft`);
  const rows = page.getByRole('table', { name: 'Servers' }).locator('[data-row]');
  await rows
    .filter({ hasText: /\d (GB|TB|MB)/ })
    .nth(2)
    .waitFor();
  expect(await rows.count()).toBe(3);
});

test('without a leader the page says so; afterwards it goes on and has missed nothing', async () => {
  const leader = cluster.indexOf(await cluster.leader());
  const [here, other] = [0, 1, 2].filter((at) => at !== leader) as [number, number];
  const context = await browser.window();
  const overview = await context.newPage();
  await overview.goto(`${urlOf(cluster, here)}/ui/dc1/overview`);
  await overview.getByText('Failure tolerance: 1 server').waitFor();
  const list = await context.newPage();
  await list.goto(`${urlOf(cluster, here)}/ui/dc1/services?filter=after`);
  await list.getByText('No services yet').waitFor();

  await cluster.servers[leader]!.kill();
  for (let at = 0; at < CHANGES; at++) await registerAt(cluster.servers[here]!, `after-${at}`);
  await list.waitForFunction((count) => document.querySelectorAll('[data-row]').length === count, CHANGES);

  await showsFailure(await context.newPage(), here, leader);

  await overview.bringToFront();
  await cluster.servers[other]!.kill();
  await overview.getByRole('heading', { name: 'The cluster has no leader.' }).waitFor();
  await overview
    .getByText(/\d s old/)
    .first()
    .waitFor();
  await overview.getByText(/The agent responds, but the servers have no leader. This is the state as of/).waitFor();

  // Pages that are opened now have what was known.
  const timeline = await context.newPage();
  await timeline.goto(`${urlOf(cluster, here)}/ui/dc1/services/after-3/timeline`);
  await timeline.getByText('Check output').waitFor();
  await timeline.close();

  cluster.servers[leader]!.start();
  cluster.servers[other]!.start();
  await registerAt(cluster.servers[here]!, 'after-all');
  await overview.getByText('Failure tolerance: 1 server').waitFor();
  await list.bringToFront();
  await list.locator('[data-row]', { hasText: 'after-all' }).waitFor();
  expect(await list.locator('[data-row]').count()).toBe(CHANGES + 1);
});
