#!/usr/bin/env node
// Measures the web UI with 10,000 services on 2,000 nodes, after `npm run build`:
//   node packages/dev/bench/bin/web-ui.mjs          how fast it is
//   node packages/dev/bench/bin/web-ui.mjs --hour   whether its memory grows within an hour; takes some minutes
//   node packages/dev/bench/bin/web-ui.mjs --night  with 1,500 services on 800 nodes, of which many lose a database: when it tells so
// Options: --services=<number>  --nodes=<number>  --port=<HTTP port of the agent>
import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { startAgent } from '../../../web-ui/test/seed/agent.mjs';
import { signIn, startBrowser } from '../../../web-ui/test/seed/browser.mjs';
import { fillLarge } from '../../../web-ui/test/seed/large.mjs';
import { startBusyStream } from '../web-ui/busy-stream.mjs';
import { register, turn, writeMany } from '../web-ui/catalog.mjs';
import { firstLoad, reload } from '../web-ui/first-load.mjs';
import { hour } from '../web-ui/hour.mjs';
import { changesToScreen, keyStrokes, manyChanges, scrolling } from '../web-ui/main-thread.mjs';
import { night } from '../web-ui/night.mjs';
import { wireBytes } from '../web-ui/wire.mjs';

const text = (value) => ({ type: 'string', default: value });
const { values: given } = parseArgs({
  options: {
    services: text('10000'),
    nodes: text('2000'),
    port: text('8500'),
    hour: { type: 'boolean' },
    night: { type: 'boolean' },
  },
});
const size = { services: Number(given.services), nodes: Number(given.nodes) };

const say = (what, value) => console.log(`${what.padEnd(50)} ${value}`);
const load = () => loadavg()[0].toFixed(1);

/** For a new window the browser loads parts of its own, which takes more time than the page. Milliseconds. */
const SETTLE_MS = 3_000;

const PAGE = '/ui/eu-central/services';
const OVERVIEW = '/ui/eu-central/overview';

async function newPage() {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  await signIn(context, 'management');
  const page = await context.newPage();
  await page.waitForTimeout(SETTLE_MS);
  return page;
}

async function measureSpeed() {
  const address = `${agent.url}${PAGE}`;
  let page = await newPage();
  const cold = await firstLoad(page, address);
  say('the first browser after the start: real data, ms', cold['real data, ms']);
  await page.context().close();
  // This also waits until the agent has read the last hour.
  for (const [what, value] of Object.entries(await wireBytes(agent.url))) say(what, value);
  page = await newPage();
  for (const [what, value] of Object.entries(await firstLoad(page, address))) say(what, value);
  for (const [what, value] of Object.entries(await reload(page))) say(what, value);
  say('elements in the document', await page.evaluate(() => document.querySelectorAll('*').length));
  say('a frame while scrolling, ms', await scrolling(page));
  say('a key stroke in the filter, ms', await keyStrokes(page));
  say('change to screen, ms', await changesToScreen(page, (status) => turn(agent.url, status)));
  say('main thread with many changes', await manyChanges(page, (round) => writeMany(agent.url, round)));
}

async function measureHour() {
  const stream = await startBusyStream(agent.url, size.services);
  const page = await newPage();
  await page.goto(`${stream.url}${PAGE}`);
  await hour(page, stream, say);
  stream.stop();
}

const agent = await startAgent([Number(given.port)]);
const browser = await startBrowser();
try {
  await (given.night ? fillLarge(agent.url) : register(agent.url, size));
  say('load of the machine', load());
  if (given.night) await night(`${agent.url}${OVERVIEW}`, newPage, say);
  else await (given.hour ? measureHour() : measureSpeed());
  say('load of the machine', load());
} finally {
  await browser.close();
  await agent.stop();
}
