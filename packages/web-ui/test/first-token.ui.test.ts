import { Servers } from './harness/servers';
import { TestBrowser } from './harness/test-browser';

let servers: Servers;
let browser: TestBrowser;
beforeAll(async () => {
  servers = new Servers({ count: 1, hcl: 'acl { enabled = true default_policy = "deny" }' });
  await servers.leader();
  browser = await TestBrowser.launch();
});
afterAll(async () => {
  await browser?.close();
  await servers.close();
});

test('the first token is created, shown once and used', async () => {
  const page = await (await browser.window()).newPage();
  await page.goto(`${servers.url(0)}/ui/`);
  await page.getByRole('link', { name: 'Bootstrap ACLs' }).click();
  await page.getByRole('button', { name: 'Create the bootstrap token' }).click();
  const secret = await page.locator('pre').textContent();
  expect(secret).toMatch(/^[0-9a-f-]{36}$/);
  await page.getByRole('button', { name: 'I have saved it' }).click();
  await page.getByRole('button', { name: /^Token Bootstrap Token/ }).waitFor();
  const answer = await fetch(`${servers.url(0)}/v1/acl/tokens`, { headers: { 'X-Consul-Token': secret! } });
  expect(answer.status).toBe(200);

  const other = await (await browser.window()).newPage();
  const asked = other.waitForResponse(/acl\/bootstrap/);
  await other.goto(`${servers.url(0)}/ui/dc1/sign-in`);
  await other.getByRole('heading', { name: 'Sign in to dc1' }).waitFor();
  await other.getByLabel('Token').waitFor();
  expect(await (await asked).json()).toEqual({ Allowed: false });
  expect(await other.getByText('Nobody has a token yet').count()).toBe(0);
});
