import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { UiOptions } from '../src/wiring/ui-options';
import { catalogApiDefaults } from '../src/wiring/options';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';

const PATH = '/v1/internal/ui/metrics-proxy';
const REPLY_BYTES_MAX = 100_000;

let upstream: Server;
let baseUrl: string;
let harness: Harness | undefined;

/** A metrics server that tells what it was asked. */
beforeAll(async () => {
  upstream = createServer((request, response) => {
    if (request.url!.endsWith('/cut')) return void response.write('half', () => response.destroy());
    if (request.url!.endsWith('/long')) return void response.end('x'.repeat(2 * REPLY_BYTES_MAX));
    response.writeHead(request.url!.endsWith('/teapot') ? 418 : 200, { 'X-Up': '1', 'Content-Type': 'text/x' });
    response.end(JSON.stringify({ url: request.url, headers: request.headers }));
  }).listen(0, '127.0.0.1');
  await once(upstream, 'listening');
  baseUrl = `http://127.0.0.1:${(upstream.address() as AddressInfo).port}/prom`;
});
afterAll(() => upstream.close());
afterEach(() => harness?.stop());

async function start(ui: Partial<UiOptions>): Promise<Ask> {
  const limits = { ...catalogApiDefaults.limits, replyBytesMax: REPLY_BYTES_MAX };
  harness = await startHarness({ limits, ui: { enabled: true, ...ui } });
  return asking(harness);
}

const proxyTo = (url = baseUrl, pathAllowlist: readonly string[] = []): Partial<UiOptions> => ({
  metricsProxy: { baseUrl: url, pathAllowlist, addHeaders: [{ name: 'X-Key', value: 'k' }] },
});

test('passes query, status and headers on, but not the token', async () => {
  const ask = await start(proxyTo());
  const answer = await ask(`GET ${PATH}/api/v1/query?query=up%7Ba=%22b%22%7D`, undefined, {
    'X-Consul-Token': 't',
    Authorization: 'Bearer t',
    Connection: 'X-Own',
    'X-Own': '1',
    'X-Kept': '2',
  });
  const { url, headers } = jsonOf<{ url: string; headers: IncomingHttpHeaders }>(answer);
  expect(url).toBe('/prom/api/v1/query?query=up%7Ba=%22b%22%7D');
  expect(headers).toMatchObject({ 'x-key': 'k', 'x-kept': '2', 'x-forwarded-for': '127.0.0.1' });
  expect(Object.keys(headers)).not.toEqual(
    expect.arrayContaining([expect.stringMatching(/token|authorization|x-own/)]),
  );
  expect(answer.headers).toMatchObject({ 'x-up': '1', 'content-type': 'text/x' });
  expect((await ask(`GET ${PATH}/teapot`)).status).toBe(418);
});

test.each([
  ['/%2e%2e/%2e%2e/secret', '/prom/secret'],
  ['/a%2F..%2F..%2F..%2Fsecret', '/prom/secret'],
  ['/%252e%252e/x', '/prom/%252e%252e/x'],
  ['/a%3Fb/', '/prom/a%3Fb'],
  ['/', '/prom'],
])('%s stays below the base URL', async (path, url) => {
  const ask = await start(proxyTo());
  expect(jsonOf(await ask(`GET ${PATH}${path}`))).toMatchObject({ url });
});

test('only listed paths are allowed, if there is a list', async () => {
  const ask = await start(proxyTo(baseUrl, ['/prom/ok']));
  expect((await ask(`GET ${PATH}/ok`)).status).toBe(200);
  expect((await ask(`GET ${PATH}/ok/more`)).status).toBe(403);
});

test('an answer that ends early or is too long ends with a closed connection', async () => {
  const ask = await start(proxyTo());
  await expect(ask(`GET ${PATH}/cut`)).rejects.toThrow();
  await expect(ask(`GET ${PATH}/long`)).rejects.toThrow();
});

test('502 if the metrics server cannot be reached', async () => {
  const ask = await start(proxyTo('http://127.0.0.1:1'));
  expect((await ask(`GET ${PATH}/x`)).status).toBe(502);
});

test('404 if it is off', async () => {
  expect(textOf(await (await start({}))(`GET ${PATH}/x`))).toBe('Metrics proxy is not enabled');
  await harness!.stop();
  expect(textOf(await (await start({ ...proxyTo(), enabled: false }))(`GET ${PATH}/x`))).toBe('UI is not enabled');
});
