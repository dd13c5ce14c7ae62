import { eventually, type ProcessCluster } from '@tribune/testkit';
import { registerAt, startServers, urlOf } from './harness/servers';
import { TestBrowser } from './harness/test-browser';

/** A test replaces it by a new cluster, which would have another CA. */
const PRIMARY = { servers: 1, hasTls: false, settings: { primary_datacenter: 'dc1' } };

let both: readonly ProcessCluster[];
let browser: TestBrowser;
beforeAll(async () => {
  const primary = await startServers(PRIMARY);
  both = [primary];
  both = [primary, await startServers({ servers: 1, datacenter: 'dc2', primary })];
  await eventually('dc1 reaches dc2', () => primary.servers[0]!.http.json('/v1/catalog/nodes?dc=dc2'));
  browser = await TestBrowser.launch();
});
afterAll(async () => {
  await browser?.close();
  await Promise.all(both.map((cluster) => cluster.dispose()));
});

test('the datacenter menu leads to the same place in another datacenter, which is live, too', async () => {
  const [here, there] = both as [ProcessCluster, ProcessCluster];
  const page = await (await browser.window()).newPage();
  await page.goto(`${urlOf(here)}/ui/dc2/overview`);
  // This agent does not know the addresses of agents there.
  await page.getByText('on a machine with an agent of dc2').waitFor();
  await page.getByText('curl -X PUT http://127.0.0.1:8500/v1/agent/service/register').waitFor();
  await registerAt(there.servers[0]!, 'only-there');
  await page.goto(`${urlOf(here)}/ui/dc1/services`);
  await page.getByText('No services yet').waitFor();
  await page.getByRole('button', { name: 'Datacenter dc1' }).click();
  await page.getByRole('link', { name: 'dc2' }).click();
  await page.waitForURL(/\/ui\/dc2\/services$/);
  await page.locator('[data-row]', { hasText: 'only-there' }).waitFor();
  await registerAt(there.servers[0]!, 'later');
  await page.locator('[data-row]', { hasText: 'later' }).waitFor();
  // It would be registered at the agent that serves the page.
  expect(await page.getByRole('button', { name: 'Register a service' }).count()).toBe(0);
});

test('the overview says that replication is paused, until an operator resumes it', async () => {
  const [former, secondary] = both as [ProcessCluster, ProcessCluster];
  const status = async () => (await fetch(`${urlOf(secondary)}/v1/internal/replication`)).json();
  await eventually('the first replication', async () => Boolean((await status())[0]?.LastSuccess));
  await former.dispose();
  const empty = await startServers({ ...PRIMARY, portsOf: () => former.servers[0]!.ports });
  both = [empty, secondary];
  await empty.servers[0]!.http.put(`/v1/agent/join/${secondary.serverAddresses('serf_wan')[0]}?wan=1`);
  const page = await (await browser.window()).newPage();
  await page.goto(`${urlOf(secondary)}/ui/dc2/overview`);
  const alert = page.getByRole('alert').filter({ hasText: 'Replication is paused. dc1 has become another cluster' });
  await alert.waitFor({ timeout: 60_000 });
  const resumed = await fetch(`${urlOf(secondary)}/v1/operator/replication/resume/dc1`, { method: 'PUT' });
  expect(await resumed.json()).toBe(true);
  await alert.waitFor({ state: 'detached', timeout: 30_000 });
});
