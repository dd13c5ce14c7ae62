import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, freePort, skipUnless } from '@tribune/testkit';
import type { Page } from 'playwright-core';
import { debianProgram, isInstalled, RunningClient } from '../../dev/acceptance/src/client-program';
import { Shop } from './harness/shop';
import { TestProxy } from './harness/test-proxy';

let shop: Shop;
beforeAll(async () => void (shop = await Shop.open('', 'none')));
afterAll(() => shop.close());

const register = (Service: string) =>
  shop.call('PUT /v1/catalog/register', { Node: 'n', Address: '10.0.0.1', Service: { Service } });
const row = (page: Page, text: string) => page.locator('[data-row]', { hasText: text });

async function tabAt(url: string, path: string, secret = shop.tokens.management): Promise<Page> {
  const page = await (await shop.tab('sign-in', secret)).context().newPage();
  await page.goto(`${url}/ui/eu-central/${path}`);
  return page;
}

async function withProxy(use: (proxy: TestProxy) => Promise<void>): Promise<void> {
  const proxy = await TestProxy.before(shop.url);
  await use(proxy).finally(() => proxy.close());
}

/** These are the settings that the manual asks of a proxy. */
const haproxyConfiguration = (port: number): string => `
defaults
  mode http
  option forwardfor
  timeout connect 5s
  timeout client 11m
  timeout server 11m
listen tribune
  bind 127.0.0.1:${port}
  server agent ${new URL(shop.url).host}
`;

skipUnless(['haproxy', 'apt-get'].some(isInstalled), 'HAProxy or apt-get').test(
  'behind HAProxy, pages are live and can write',
  async () => {
    const [port, folder] = [await freePort(), mkdtempSync(join(tmpdir(), 'tribune-haproxy-'))];
    const [url, file] = [`http://127.0.0.1:${port}`, join(folder, 'haproxy.cfg')];
    writeFileSync(file, haproxyConfiguration(port));
    const haproxy = new RunningClient('haproxy', ['-db', '-f', file], { environment: await debianProgram('haproxy') });
    try {
      await eventually('HAProxy responds', async () => (await fetch(`${url}/v1/status/leader`)).ok);
      const page = await tabAt(url, 'services');
      await register('proxied');
      await row(page, 'proxied').waitFor();
      await register('streamed');
      await row(page, 'streamed').waitFor();
      await page.goto(`${url}/ui/eu-central/kv/create`);
      await page.getByLabel(/^Key:/).fill('answer');
      await page.locator('[data-editor] [contenteditable]').fill('42');
      await page.getByRole('button', { name: 'Create', exact: true }).click();
      await page.getByText('Created answer').waitFor();
      expect(await shop.call('GET /v1/kv/answer?raw')).toBe(42);
    } finally {
      await haproxy.stop();
      rmSync(folder, { recursive: true });
    }
  },
);

test('behind a proxy that buffers responses, pages poll, and notice that their token was deleted', () =>
  withProxy(async (proxy) => {
    proxy.isBuffering = true;
    const Policies = [{ Name: 'builtin/global-read-only' }];
    const { SecretID, AccessorID } = await shop.call<any>('PUT /v1/acl/token', { Policies });
    await register('buffered');
    const page = await tabAt(proxy.url, 'services', SecretID);
    await row(page, 'buffered').waitFor();
    await register('polled');
    await row(page, 'polled').getByRole('link').first().click();
    await page.getByText('1 of 1 instance passing').first().waitFor();
    await page.getByText('Live', { exact: true }).waitFor();
    await shop.call(`DELETE /v1/acl/token/${AccessorID}`);
    await page.getByText('Your token has expired or was deleted.').waitFor();
    expect(await page.getByText('polled').count()).toBe(0);
  }));

test('tabs with different tokens are live, although the server does not end their polls', () =>
  withProxy(async (proxy) => {
    proxy.dropsOnce = true;
    await register('unended');
    const first = await tabAt(proxy.url, 'services');
    await row(first, 'unended').waitFor();
    const { SecretID } = await shop.call<any>('PUT /v1/acl/token', {
      Policies: [{ Name: 'builtin/global-read-only' }],
    });
    const second = await first.context().newPage();
    await second.goto(`${proxy.url}/ui/eu-central/sign-in?to=/ui/eu-central/services`);
    await second.getByLabel('Token', { exact: true }).fill(SecretID);
    await second.keyboard.press('Enter');
    await row(second, 'unended').waitFor();
    // A click by the user would give this tab the streams.
    await row(first, 'unended').getByRole('link').first().dispatchEvent('click');
    await first.getByRole('link', { name: /^Instances/ }).dispatchEvent('click');
    await row(first, '10.0.0.1').waitFor();
  }));

// The old history is ahead of the new one, or the new one has passed it before the tab connects again.
test.each([
  ['lower', 60, 0],
  ['higher', 0, 60],
])('an agent that returns with another history and a %s index replaces all that the tabs had', (_, before, after) =>
  withProxy(async (proxy) => {
    const fill = async (name: string, writes: number) => {
      await register(`${name}-service`);
      await shop.call('PUT /v1/session/create', { Name: `${name}-leader`, Node: 'n', NodeChecks: [] });
      for (let at = 0; at < writes; at++) await shop.call(`PUT /v1/kv/filler/${at}`, 'x');
    };
    const [old, next] = [`old-${before}`, `new-${after}`];
    await fill(old, before);
    const services = await tabAt(proxy.url, 'services');
    await row(services, `${old}-service`).waitFor();
    await services.getByRole('button', { name: 'Register a service' }).click();
    const sessions = await services.context().newPage();
    await sessions.goto(`${proxy.url}/ui/eu-central/sessions`);
    await row(sessions, `${old}-leader`).waitFor();

    proxy.isCutOff = true;
    await shop.killAgent();
    await shop.startAgain();
    await fill(next, after);
    proxy.isCutOff = false;

    await row(sessions, `${next}-leader`).waitFor();
    await row(services, `${next}-service`).waitFor();
    expect(await services.getByRole('dialog').count()).toBe(0);
    for (const page of [services, sessions]) expect(await row(page, old).count()).toBe(0);
  }),
);
