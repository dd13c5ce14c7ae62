import { type ProcessCluster } from '@tribune/testkit';
import { startServers, urlOf } from './harness/servers';
import { TestBrowser } from './harness/test-browser';

let cluster: ProcessCluster;
let browser: TestBrowser;
beforeAll(async () => {
  cluster = await startServers({ servers: 1, settings: { acl: { enabled: true, default_policy: 'deny' } } });
  browser = await TestBrowser.launch();
});
afterAll(async () => {
  await browser?.close();
  await cluster.dispose();
});

test('the first token is created, shown once and used', async () => {
  const page = await (await browser.window()).newPage();
  await page.goto(`${urlOf(cluster)}/ui/`);
  await page.getByRole('link', { name: 'Bootstrap ACLs' }).click();
  await page.getByRole('button', { name: 'Create the bootstrap token' }).click();
  const secret = await page.locator('pre').textContent();
  expect(secret).toMatch(/^[0-9a-f-]{36}$/);
  await page.getByRole('button', { name: 'I have saved it' }).click();
  await page.getByRole('button', { name: /^Token Bootstrap Token/ }).waitFor();
  const answer = await fetch(`${urlOf(cluster)}/v1/acl/tokens`, { headers: { 'X-Consul-Token': secret! } });
  expect(answer.status).toBe(200);

  const other = await (await browser.window()).newPage();
  const asked = other.waitForResponse(/acl\/bootstrap/);
  await other.goto(`${urlOf(cluster)}/ui/dc1/sign-in`);
  await other.getByRole('heading', { name: 'Sign in to dc1' }).waitFor();
  await other.getByLabel('Token').waitFor();
  expect(await (await asked).json()).toEqual({ Allowed: false });
  expect(await other.getByText('Nobody has a token yet').count()).toBe(0);
});
