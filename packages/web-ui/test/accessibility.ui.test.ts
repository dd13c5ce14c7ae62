import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AxeResults } from 'axe-core';
import type { Page } from 'playwright-core';
import { Shop } from './harness/shop';

/** Every page, each in a line: add yours. */
const PAGES = readFileSync(join(__dirname, 'pages.txt'), 'utf8').trim().split('\n');
/** The narrowest is also that of 1280 px at a zoom of 400 %. */
const WIDTHS = [1440, 1024, 320];
const THEMES = ['light', 'dark'] as const;

/** A run of the rules takes half a second. So only the first page, and with it the frame, gets each width in each theme. */
const isExamined = (path: string, width: number, theme: string): boolean =>
  path === PAGES[0] || width === (theme === 'light' ? 1440 : 320);

const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');

let shop: Shop;
let page: Page;
beforeAll(async () => {
  shop = await Shop.open();
  await shop.call('PUT /v1/config', { Kind: 'control-plane-request-limit', Name: 'clients', ReadRate: 500 });
  await shop.call('PUT /v1/config', { Kind: 'key-rules', Name: 'shop', Keys: 'shop/', Schema: { minLength: 1 } });
  await shop.call('PUT /v1/config', { Kind: 'key-rules', Name: 'tax', Keys: 'tax/', NeedsApproval: true });
  await shop.call('PUT /v1/key-change/propose/tax/rate', '19');
  page = await shop.tab('overview');
});
afterAll(() => shop.close());

/** All rules are run. Describing each element that passes them, and sending that here, would take longer than the rules. */
async function barriers(): Promise<readonly string[]> {
  const run = "axe.run({ resultTypes: ['violations'] })";
  const violations = await page.evaluate<AxeResults['violations']>(`${run}.then((all) => all.violations)`);
  return violations.map(({ id, nodes }) => `${id} ${nodes.map(({ html }) => html.slice(0, 120)).join(' ')}`);
}

/** As the switch of the page does it: Firefox cannot pretend that the system has another theme. */
const chooseTheme = (theme: 'light' | 'dark'): Promise<string> =>
  page.evaluate((name) => (document.documentElement.dataset.theme = name), theme);

test.each(PAGES)('%s has no barrier', async (path) => {
  const found: string[] = [];
  await page.goto(`${shop.url}/ui/eu-central/${path}`);
  await page.locator('main h1').waitFor();
  await page.evaluate(`${axe};0`);
  await page.waitForFunction(() => !document.querySelector('[role=progressbar][aria-label=Loading]'));
  for (const width of WIDTHS) {
    await page.setViewportSize({ width, height: 900 });
    if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth))
      found.push(`wider than a window of ${width} px`);
    for (const theme of THEMES.filter((one) => isExamined(path, width, one))) {
      await chooseTheme(theme);
      found.push(...(await barriers()).map((text) => `${width} px, ${theme}: ${text}`));
    }
  }
  expect(found).toEqual([]);
});
