// What the page costs while it is used. Processor time of its main thread: other programs on the machine do not change it.
import { median } from '../dist/measure.js';

const FRAMES = 100;
const WORD = 'service-0421';
const CHANGES = 11;
const MANY_MS = 5_000;

/** Milliseconds of work while `act` runs. */
async function busyMs(page, act) {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const work = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'TaskDuration').value * 1_000;
  };
  const before = await work();
  await act();
  const spent = (await work()) - before;
  await session.detach();
  return spent;
}

const frame = (page) => page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))));

/** Half a window in each frame, so that each brings new rows. */
export async function scrolling(page) {
  const spent = await busyMs(page, () =>
    page.evaluate(async (frames) => {
      for (let at = 0; at < frames; at++) {
        scrollBy(0, innerHeight / 2);
        await new Promise(requestAnimationFrame);
      }
    }, FRAMES),
  );
  await page.evaluate(() => scrollTo(0, 0));
  return (spent / FRAMES).toFixed(1);
}

export async function keyStrokes(page) {
  const filter = page.locator('[data-filter]');
  await filter.focus();
  const each = [];
  for (const letter of WORD)
    each.push(await busyMs(page, async () => (await page.keyboard.press(letter), await frame(page))));
  await filter.fill('');
  return `${median(each).toFixed(0)} (longest ${Math.max(...each).toFixed(0)})`;
}

/** From before the call of the HTTP API until the text is in the document. */
export async function changesToScreen(page, turn) {
  const each = [];
  for (let at = 0; at < CHANGES; at++) {
    const output = `refused ${at} times`;
    const seen = page.evaluate(
      (text) =>
        new Promise((resolve) => {
          const look = () =>
            document.querySelector('main').textContent.includes(text)
              ? resolve(Date.now())
              : requestAnimationFrame(look);
          look();
        }),
      output,
    );
    await frame(page);
    const began = Date.now();
    await turn(output);
    each.push((await seen) - began);
  }
  return `${median(each)} (longest ${Math.max(...each)})`;
}

export async function manyChanges(page, write) {
  let count = 0;
  const began = performance.now();
  const spent = await busyMs(page, async () => {
    for (let round = 0; performance.now() - began < MANY_MS; round++) {
      count += await write(round);
      // A thousand a second.
      await new Promise((resolve) => setTimeout(resolve, Math.max(0, count - (performance.now() - began))));
    }
  });
  const ms = performance.now() - began;
  return `${((spent / ms) * 100).toFixed(0)} % busy at ${Math.round((count / ms) * 1_000)} changes a second`;
}
