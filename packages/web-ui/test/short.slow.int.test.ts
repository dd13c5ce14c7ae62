import { Shop } from './harness/shop';
import { browserProgram } from './harness/test-browser';

// All others are in `npm run test:ui`.
const withBrowser = browserProgram === undefined ? test.skip : test;

withBrowser('the web UI shows the cluster and follows it', async () => {
  const shop = await Shop.open();
  try {
    const page = await shop.tab('overview');
    await page.getByText('One node is down, and two services are degraded.').waitFor();
    await page
      .getByRole('link', { name: /^Services/ })
      .first()
      .click();
    await page.locator('[data-row]', { hasText: 'payments-db' }).waitFor();
    await shop.call('PUT /v1/catalog/register', { Node: 'n', Address: '10.0.0.1', Service: { Service: 'a-new-one' } });
    await page.locator('[data-row]', { hasText: 'a-new-one' }).waitFor();
    expect(shop.errors).toEqual([]);
  } finally {
    await shop.close();
  }
});
