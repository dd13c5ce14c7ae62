// What a browser that has never been here loads, and when it shows something; then the same after a reload.
import { get } from 'node:http';

const KINDS = { script: '.js', style: '.css', font: '.woff2' };

export async function firstLoad(page, address) {
  await page.addInitScript(() => {
    globalThis.firstRowMs = new Promise((resolve) => {
      const observer = new MutationObserver(() => {
        if (!document.querySelector('[data-row]')) return;
        observer.disconnect();
        requestAnimationFrame(() => resolve(performance.now()));
      });
      observer.observe(document, { childList: true, subtree: true });
    });
    globalThis.firstPaintMs = new Promise((resolve) => {
      const told = (list) => list.getEntriesByName('first-contentful-paint').forEach((one) => resolve(one.startTime));
      new PerformanceObserver(told).observe({ type: 'paint', buffered: true });
    });
  });
  await page.goto(address);
  const times = await timesOf(page);
  const names = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  const sizes = {};
  for (const [kind, ending] of Object.entries(KINDS)) {
    const bytes = await Promise.all(names.filter((name) => name.endsWith(ending)).map(gzippedBytes));
    sizes[`first load: ${kind}, KB gzipped`] = (bytes.reduce((sum, one) => sum + one, 0) / 1_000).toFixed(1);
  }
  return { ...sizes, ...times };
}

/** The only tab of the browser loads the same page again. */
export async function reload(page) {
  await page.reload();
  const times = Object.entries(await timesOf(page));
  return Object.fromEntries(times.map(([what, ms]) => [`after a reload: ${what}`, ms]));
}

const timesOf = (page) =>
  page.evaluate(async () => ({
    'first paint, ms': Math.round(await globalThis.firstPaintMs),
    'real data, ms': Math.round(await globalThis.firstRowMs),
  }));

/** Of the body as it is sent. */
const gzippedBytes = (address) =>
  new Promise((resolve, reject) => {
    get(address, { headers: { 'Accept-Encoding': 'gzip' } }, (response) => {
      let bytes = 0;
      response.on('data', (part) => (bytes += part.length)).once('end', () => resolve(bytes));
    }).once('error', reject);
  });
