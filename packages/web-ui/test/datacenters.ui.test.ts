import { eventually } from '@tribune/testkit';
import { Servers } from './harness/servers';
import { TestBrowser } from './harness/test-browser';

let both: readonly Servers[];
let browser: TestBrowser;
beforeAll(async () => {
  both = (['dc1', 'dc2'] as const).map(
    (datacenter) => new Servers({ count: 1, datacenter, hcl: 'primary_datacenter = "dc1"' }),
  );
  for (const servers of both) await servers.leader();
  await both[0]!.joinWan(both[1]!);
  browser = await TestBrowser.launch();
});
afterAll(async () => {
  await browser?.close();
  await Promise.all(both.map((servers) => servers.close()));
});

test('the datacenter menu leads to the same place in another datacenter, which is live, too', async () => {
  const [here, there] = both as [Servers, Servers];
  const page = await (await browser.window()).newPage();
  await page.goto(`${here.url(0)}/ui/dc2/overview`);
  // This agent does not know the addresses of agents there.
  await page.getByText('on a machine with an agent of dc2').waitFor();
  await page.getByText('curl -X PUT http://127.0.0.1:8500/v1/agent/service/register').waitFor();
  await there.register(0, 'only-there');
  await page.goto(`${here.url(0)}/ui/dc1/services`);
  await page.getByText('No services yet').waitFor();
  await page.getByRole('button', { name: 'Datacenter dc1' }).click();
  await page.getByRole('link', { name: 'dc2' }).click();
  await page.waitForURL(/\/ui\/dc2\/services$/);
  await page.locator('[data-row]', { hasText: 'only-there' }).waitFor();
  await there.register(0, 'later');
  await page.locator('[data-row]', { hasText: 'later' }).waitFor();
  // It would be registered at the agent that serves the page.
  expect(await page.getByRole('button', { name: 'Register a service' }).count()).toBe(0);
});

test('the overview says that replication is paused, until an operator resumes it', async () => {
  const [former, secondary] = both as [Servers, Servers];
  const status = async () => (await fetch(`${secondary.url(0)}/v1/internal/replication`)).json();
  await eventually('the first replication', async () => Boolean((await status())[0]?.LastSuccess));
  await former.close();
  const empty = new Servers({ count: 1 });
  both = [empty, secondary];
  await empty.leader();
  await empty.joinWan(secondary);
  const page = await (await browser.window()).newPage();
  await page.goto(`${secondary.url(0)}/ui/dc2/overview`);
  const alert = page.getByRole('alert').filter({ hasText: 'Replication is paused. dc1 has become another cluster' });
  await alert.waitFor({ timeout: 60_000 });
  const resumed = await fetch(`${secondary.url(0)}/v1/operator/replication/resume/dc1`, { method: 'PUT' });
  expect(await resumed.json()).toBe(true);
  await alert.waitFor({ state: 'detached', timeout: 30_000 });
});
