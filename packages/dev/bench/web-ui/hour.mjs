// Whether the memory of a tab grows while it is open: an hour with a thousand changes a second, in a few minutes.
import { heapMb } from './heap.mjs';

const MINUTES = 60;
const CHANGES_PER_MINUTE = 60_000;
const MINUTES_PER_READING = 10;
const PLACES = ['Overview', 'Nodes', 'Key/value', 'Services'];

export async function hour(page, stream, say) {
  await lookAround(page);
  await busyMinute(page, stream, 0);
  const first = await heapMb(page);
  say('heap at the start, MB: tab, shared thread', textOf(first));
  let last = first;
  for (let minute = 1; minute <= MINUTES; minute++) {
    await busyMinute(page, stream, minute);
    if (minute % MINUTES_PER_READING !== 0) continue;
    await lookAround(page);
    last = await heapMb(page);
    say(`after ${minute} minutes`, textOf(last));
  }
  say('more than at the start', textOf({ tab: last.tab - first.tab, shared: last.shared - first.shared }));
}

const textOf = ({ tab, shared }) => `${tab.toFixed(1)}, ${shared.toFixed(1)}`;

async function busyMinute(page, stream, minute) {
  const output = `minute ${minute} is over`;
  await stream.change(CHANGES_PER_MINUTE, output);
  await page.getByText(output, { exact: true }).waitFor();
}

/** What somebody does who looks after a cluster. */
async function lookAround(page) {
  await page.locator('[data-row] a').first().click();
  await page.getByRole('link', { name: 'Instances' }).click();
  await page.locator('[data-row]').first().waitFor();
  for (const place of PLACES) {
    await page.locator('header nav').getByRole('link', { name: place }).click();
    await page.locator('main h1').first().waitFor();
  }
  await page.locator('[data-row]').first().waitFor();
}
