import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RecordingLogger } from '@tribune/testkit';
import type { Reply } from '../../reply';
import type { UiOptions } from '../../../wiring/ui-options';
import type { PageSettings } from './page-settings';
import { Site } from './site';

let folder: string;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'site-'));
  mkdirSync(join(folder, 'ui/assets'), { recursive: true });
  const head = '<head><base href="/ui/" /><meta name="settings" content="{}" /></head>';
  const files = {
    'ui/index.html': head,
    'ui/assets/a-1.js': 'let a',
    'ui/assets/a-1.js.br': 'br',
    secret: 's',
    'provider.js': 'p',
  };
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
});
afterAll(() => rmSync(folder, { recursive: true }));

const siteWith = (options: Partial<UiOptions> = {}): Site =>
  new Site(
    { enabled: true, ...options },
    { datacenter: `d"<c` } as PageSettings,
    new RecordingLogger(),
    join(folder, 'ui'),
  );

async function get(path: string, site = siteWith(), headers: Record<string, string> = {}, method = 'GET') {
  const reply = (await site.answer({ method, headers } as unknown as IncomingMessage, path)) as Reply | undefined;
  if (!reply) return undefined;
  const all = Object.fromEntries(reply.headers.flatMap((name, at) => (at % 2 ? [] : [[name, reply.headers[at + 1]!]])));
  return { status: reply.status, headers: all, body: reply.body.kind === 'bytes' ? String(reply.body.bytes) : '' };
}

test('hashed files are kept for ever, and compressed for those who accept it', async () => {
  const plain = await get('/ui/assets/a-1.js');
  expect(plain).toMatchObject({
    status: 200,
    body: 'let a',
    headers: { 'Cache-Control': 'max-age=31536000, immutable' },
  });
  expect(plain!.headers['Content-Type']).toBe('text/javascript; charset=utf-8');
  const packed = await get('/ui/assets/a-1.js', siteWith(), { 'accept-encoding': 'gzip, br' });
  expect(packed).toMatchObject({ body: 'br', headers: { 'Content-Encoding': 'br', Vary: 'Accept-Encoding' } });
  const again = (tag: string) => get('/ui/assets/a-1.js', siteWith(), { 'if-none-match': tag });
  const { ETag } = plain!.headers;
  for (const known of [ETag!, `W/${ETag}`, `"other" , ${ETag}`, '*'])
    expect(await again(known)).toMatchObject({ status: 304, body: '' });
  expect(await again('W/"other"')).toMatchObject({ status: 200 });
});

test('every other address is the start page, with the settings of the agent', async () => {
  const site = siteWith({ contentPath: '/a/b/' });
  for (const path of ['/a/b/', '/a/b/dc1/services/web/instances', '/a/b/dc1/kv/x.js']) {
    const page = await get(path, site);
    expect(page).toMatchObject({ status: 200, headers: { 'Cache-Control': 'no-cache' } });
    expect(page!.headers['Content-Security-Policy']).toBe("default-src 'self'; frame-ancestors 'none'");
    expect(page!.body).toBe(
      '<head><base href="/a/b/" /><meta name="settings" content="{&#34;datacenter&#34;:&#34;d\\&#34;&lt;c&#34;}" /></head>',
    );
  }
  expect(await get('/ui/', site)).toBeUndefined();
  expect(await get('/', site)).toMatchObject({ status: 301, headers: { Location: '/a/b/' } });
  expect(await get('/a/b', site)).toMatchObject({ status: 301 });
});

test('a file of an older version is missing, and no path leaves the folder', async () => {
  expect(await get('/ui/assets/a-0.js')).toMatchObject({ status: 404 });
  for (const path of ['/ui/../secret', '/ui/..\\secret', '/ui/assets/../../secret', '/ui/assets', '/ui/a\0b'])
    expect((await get(path))!.body).not.toBe('s');
});

test('files of the user have no protection that could break them', async () => {
  const own = siteWith({ dir: join(folder, 'ui') });
  const file = await get('/ui/assets/a-1.js', own);
  expect(file!.headers).toMatchObject({ 'Cache-Control': 'no-cache' });
  expect(file!.headers['Content-Security-Policy']).toBeUndefined();
  expect(await get('/ui/', siteWith({ dir: '/nowhere' }))).toMatchObject({ status: 404 });
});

test('scripts for other metrics providers are one file', async () => {
  const site = siteWith({ metricsProviderFiles: [join(folder, 'provider.js')] });
  expect((await get('/ui/assets/compiled-metrics-providers.js', site))!.body).toBe('// provider.js\n\np\n\n');
  expect((await get('/ui/', site))!.body).toContain(
    '<script src="assets/compiled-metrics-providers.js" defer></script></head>',
  );
  expect(await get('/ui/assets/compiled-metrics-providers.js')).toMatchObject({ status: 404 });
});

test('nothing can be written', async () => {
  expect(await get('/ui/', siteWith(), {}, 'POST')).toMatchObject({ status: 405, headers: { Allow: 'GET,HEAD' } });
});
