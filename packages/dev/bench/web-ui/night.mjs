// When the overview tells the cause, in the night when many services of a large cluster lose a database.
import { DATABASE } from '../../../web-ui/test/seed/large.mjs';
import { median } from '../dist/measure.js';

const ROUNDS = 5;

export async function night(address, newPage, say) {
  const times = [];
  for (let round = 0; round < ROUNDS; round++) {
    const page = await newPage();
    const start = performance.now();
    await page.goto(address, { waitUntil: 'commit' });
    await page.locator('article', { hasText: `${DATABASE}: connection refused` }).waitFor();
    times.push(Math.round(performance.now() - start));
    await page.context().close();
  }
  say('the overview tells the cause, ms: median, worst', `${median(times)}, ${Math.max(...times)}`);
}
