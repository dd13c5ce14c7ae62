import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { chromium, type Browser, type Page } from 'playwright-core';
import sirv from 'sirv';

const server = createServer(sirv(join(__dirname, '../dist/site')));
const problems: string[] = [];
let browser: Browser;
let page: Page;
let site: string;

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  browser = await chromium.launch({ executablePath: process.env.TRIBUNE_SITE_BROWSER });
  page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  page.setDefaultTimeout(120_000);
  page.on('pageerror', (error) => problems.push(error.message));
  page.on(
    'response',
    (response) => response.status() >= 400 && problems.push(`${response.status()} ${response.url()}`),
  );
  // The site must work offline, so a request to any other host is stopped and reported.
  await page.route(
    (url) => url.origin !== site,
    (route) => {
      problems.push(`a request to ${route.request().url()}`);
      return route.abort();
    },
  );
});
afterEach(() => expect(problems.splice(0)).toEqual([]));
afterAll(async () => {
  await browser.close();
  server.close();
});

test.each([
  ['migration', '/guides/migrate.html'],
  ['downtime', '/guides/migrate.html#downtime'],
  ['rollback', '/guides/migrate.html#rollback'],
  ['latency', '/reference/figures.html'],
  ['rate limit', '/guides/rate-limiting.html'],
  ['sizing', '/guides/sizing.html'],
  ['which ports firewall', '/get-started/cluster.html#ports-and-firewall'],
  ['how much memory', '/guides/sizing.html#how-much-memory'],
  ['systemd-resolved', '/guides/dns-forwarding.html#systemd-resolved'],
  ['lost management token', '/guides/access-control.html#recover-a-lost'],
])('the first result for "%s" is %s', async (words, expected) => {
  await page.goto(site, { waitUntil: 'networkidle' });
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByRole('searchbox').fill(words);
  await page.locator('.VPLocalSearchBox .result').first().click();
  await page.waitForURL((url) => url.pathname !== '/');
  expect(page.url().slice(site.length, site.length + expected.length)).toBe(expected);
});

test('the navigation has all kinds of pages, and a link leads to its section', async () => {
  await page.goto(site, { waitUntil: 'networkidle' });
  const kinds = await page.locator('.VPNavBarMenuLink').allInnerTexts();
  expect(kinds).toEqual(['Get started', 'Concepts', 'Guides', 'Reference', 'Maintainers']);
  await page.locator('.VPSidebar').getByRole('link', { name: 'Production checklist' }).click();
  await page.getByRole('link', { name: 'necessary ports' }).click();
  expect(await page.locator('#ports-and-firewall').innerText()).toContain('Ports and firewall');
});

test.each(['architecture.html#cluster-level', 'decisions.html', 'requests.html#on-a-client-agent'])(
  'the old address concepts/%s leads to the same place',
  async (path) => {
    await page.goto(`${site}/concepts/${path}`, { waitUntil: 'commit' });
    await page.waitForURL((url) => !url.pathname.startsWith('/concepts/'));
    expect(page.url()).toBe(`${site}/maintainers/${path}`);
  },
);

test('a page shows the files of deploy/ that it links to', async () => {
  await page.goto(`${site}/get-started/cluster.html`);
  const file = readFileSync(join(__dirname, '../../../../deploy/services/web.hcl'), 'utf8');
  expect(await page.locator('pre').allTextContents()).toContain(file.trimEnd());
});

test.each(['get-started/production', 'guides/applications', 'guides/kubernetes', 'maintainers/architecture'])(
  'no code block of %s scrolls sideways',
  async (path) => {
    await page.goto(`${site}/${path}.html`);
    const overflows = await page.$$eval('pre', (blocks) => blocks.map((one) => one.scrollWidth - one.clientWidth));
    expect(Math.max(...overflows)).toBe(0);
  },
);

test.each([1160, 1280, 1420])('no line of code wraps in a window of %i pixels', async (width) => {
  await page.setViewportSize({ width, height: 900 });
  await page.goto(`${site}/reference/http-records.html`);
  const heights = await page.$$eval('pre code > span', (lines) =>
    lines.map((one) => one.getBoundingClientRect().height),
  );
  expect(Math.max(...heights)).toBe(heights[0]);
});

test('templates and placeholders appear as they are written', async () => {
  await page.goto(`${site}/reference/configuration.html`);
  const text = await page.locator('main').innerText();
  expect(text).toContain('{{ GetInterfaceIP "eth0" }}');
  expect(text).toContain('server.<datacenter>.<domain>');
});
