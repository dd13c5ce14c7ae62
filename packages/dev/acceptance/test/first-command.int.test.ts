import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, ROOT } from '@tribune/testkit';

const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
const PINNED = manifest.packageManager.split('@')[1];
const INSTALL = `import('./packages/dev/tooling/bin/installation.mjs').then(({ install }) => install('all'))`;
/** The mock of pnpm fails with the text in FAILURE, hangs with HANG, and otherwise records an installation. */
const PNPM = `
  const { mkdirSync, writeFileSync } = require('node:fs');
  const { FAILURE, HANG } = process.env;
  if (FAILURE) { console.log(FAILURE); process.exit(1); }
  mkdirSync('node_modules', { recursive: true });
  writeFileSync('node_modules/.pnpm-workspace-state-v1.json', JSON.stringify({ settings: { dev: true }, lastValidatedTimestamp: 1e15 }));
  writeFileSync(HANG ? 'node_modules/half' : 'node_modules/settings', JSON.stringify(process.env));
  if (HANG) setTimeout(() => undefined, 600_000);`;

let checkout;
let mirror;
let versions;
let requests;
let isSilent;

function pnpmArchive(version) {
  const directory = mkdtempSync(join(checkout, 'pnpm-'));
  mkdirSync(join(directory, 'package/bin'), { recursive: true });
  writeFileSync(join(directory, 'package/package.json'), JSON.stringify({ name: 'pnpm', version }));
  writeFileSync(join(directory, 'package/bin/pnpm.cjs'), PNPM);
  return execFileSync('tar', ['-cz', 'package'], { cwd: directory });
}

/** The mirror has only pnpm. */
function serve({ url }, response) {
  requests.push(url);
  if (isSilent) return;
  const [, archived] = /^\/pnpm\/-\/(.+)\.tgz$/.exec(url) ?? [];
  if (archived) return response.end(pnpmArchive(archived));
  if (url !== '/pnpm') return response.writeHead(404).end('{}');
  const entryOf = (version) => [
    version,
    { name: 'pnpm', version, dist: { tarball: `${registry()}pnpm/-/${version}.tgz` } },
  ];
  response.writeHead(200, { 'Content-Type': 'application/json', 'Cache-Control': 'max-age=300' });
  response.end(JSON.stringify({ name: 'pnpm', 'dist-tags': {}, versions: Object.fromEntries(versions.map(entryOf)) }));
}

const registry = () => `http://127.0.0.1:${mirror.address().port}/`;

beforeEach(async () => {
  checkout = mkdtempSync(join(tmpdir(), 'first command ü-'));
  for (const path of ['package.json', 'pnpm-lock.yaml', 'packages/dev/tooling/bin', 'packages/dev/tooling/install'])
    cpSync(join(ROOT, path), join(checkout, path), { recursive: true });
  [versions, requests, isSilent] = [[PINNED], [], false];
  mirror = createServer(serve).listen(0, '127.0.0.1');
  await once(mirror, 'listening');
});
afterEach(() => {
  mirror.close().closeAllConnections();
  rmSync(checkout, { recursive: true, force: true });
});

function start(command, words, settings = {}) {
  const home = join(checkout, 'home');
  const env = {
    PATH: process.env.PATH,
    HOME: home,
    npm_config_cache: home,
    npm_config_registry: registry(),
    ...settings,
  };
  const child = spawn(command, words, { cwd: checkout, env, detached: true });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (bytes) => (output += bytes));
  return Object.assign(
    once(child, 'close').then(([status]) => ({ status, output })),
    { pid: child.pid },
  );
}

const install = (settings) => start(process.execPath, ['-e', INSTALL], settings);
const run = (words, settings, before = []) =>
  start(process.execPath, [...before, 'packages/dev/tooling/bin/run.mjs', ...words], settings);
const preload = (code) => ['--import', `data:text/javascript,${encodeURIComponent(code)}`];
const hasShippedNode = process.platform === 'linux' && process.report.getReport().header.glibcVersionRuntime;

test("npm's cache may be older than the pinned pnpm", async () => {
  versions = ['9.0.0'];
  expect((await start('npm', ['pack', 'pnpm@9.0.0'])).status).toBe(0);
  versions.push(PINNED);
  expect(await install()).toEqual({ status: 0, output: 'Installing packages...\n' });
});

test('a mirror without the pinned pnpm is named as the cause', async () => {
  versions = ['9.0.0'];
  expect(await install()).toEqual({
    status: 1,
    output: expect.stringContaining(`${registry()} does not have the package`),
  });
});

test("the user's own timeout and retries count", async () => {
  mkdirSync(join(checkout, 'home'));
  writeFileSync(join(checkout, 'home/.npmrc'), 'fetch-timeout=200\nfetch-retries=0\n');
  isSilent = true;
  expect(await install()).toEqual({ status: 1, output: expect.stringContaining('has not responded in time') });
  writeFileSync(join(checkout, 'home/.npmrc'), 'fetch-timeout=900000\nfetch-retries=7\n');
  isSilent = false;
  expect((await install()).status).toBe(0);
  expect(readFileSync(join(checkout, 'node_modules/settings'), 'utf8')).not.toContain('npm_config_fetch');
});

test('each failure of pnpm gets its own remedy', async () => {
  const retried = ' WARN  GET https://mirror/a error (ECONNRESET). Will retry in 1 second.\n';
  for (const [FAILURE, remedy] of [
    [`${retried}gyp ERR! find Python`, 'C++ compiler'],
    [`${retried} EACCES  EACCES: permission denied, mkdir '/store'`, 'chown -R'],
    [' ERR_PNPM_ENOSPC  ENOSPC: no space left on device', 'disk is full'],
    [' ERR_PNPM_FETCH_403  GET https://mirror/a: Forbidden - 403', 'credentials'],
    [`${retried}something else`, 'for the reason above'],
  ]) {
    const { status, output } = await install({ FAILURE });
    expect([status, output.trim().split('\n').at(-1)]).toEqual([1, expect.stringContaining(remedy)]);
  }
});

test('an installation begins again after Ctrl-C, and is not disturbed while it runs', async () => {
  const interrupted = install({ HANG: '1' });
  try {
    await eventually('pnpm has begun', () => existsSync(join(checkout, 'node_modules/half')));
    expect(await install()).toEqual({
      status: 1,
      output: expect.stringContaining(`Process ${interrupted.pid} is installing`),
    });
  } finally {
    process.kill(-Number(interrupted.pid), 'SIGINT');
  }
  await interrupted;
  expect(await install()).toEqual({ status: 0, output: expect.stringContaining('was interrupted') });
  expect(['half', 'settings'].map((name) => existsSync(join(checkout, 'node_modules', name)))).toEqual([false, true]);
});

test('a mirror without the Node package is asked only once', async () => {
  const message = hasShippedNode ? /Using this machine's Node .*cannot download node-linux.*E404.*\n42\n$/ : /42\n$/;
  expect((await run(['-p', '6 * 7'])).output).toMatch(message);
  requests = [];
  expect(await run(['-p', '6 * 7'])).toEqual({ status: 0, output: '42\n' });
  expect(requests).toEqual([]);
});

test('with musl, Node is not downloaded at all', async () => {
  const musl = preload('process.report.getReport = () => ({ header: {} })');
  expect((await run(['-p', '6 * 7'], {}, musl)).output).toMatch(
    process.platform === 'linux' ? /musl.*\n42\n$/ : /^42\n$/,
  );
  expect((await run(['-p', '6 * 7'], {}, musl)).output).toBe('42\n');
  expect(requests).toEqual([]);
});

test.each([
  ...['18.20.8', '20.19.0', '24.24.0', '25.9.0'].map((version) => [
    version,
    1,
    `cannot be built with Node ${version}.`,
  ]),
  ...['26.0.0', '27.1.0'].map((version) => [version, 0, '42']),
])('Node %s ends with status %i', async (version, status, text) => {
  const versioned = preload(`Object.defineProperty(process.versions, 'node', { value: '${version}' })`);
  const result = await run(['-p', '6 * 7'], { USE_SYSTEM_NODE: '1' }, versioned);
  expect(result).toEqual({ status, output: expect.stringContaining(text) });
});

test('a script ends with npm, although a shell may stand between them', async () => {
  const script = `require('node:fs').writeFileSync('begun', ''); setTimeout(() => undefined, 600_000);`;
  writeFileSync(join(checkout, 'wait.cjs'), script);
  writeFileSync(
    join(checkout, 'package.json'),
    JSON.stringify({ scripts: { wait: 'node packages/dev/tooling/bin/run.mjs wait.cjs' } }),
  );
  for (const signal of ['SIGTERM', 'SIGKILL']) {
    rmSync(join(checkout, 'begun'), { force: true });
    const npm = start('npm', ['run', '--silent', 'wait'], { USE_SYSTEM_NODE: '1' });
    await eventually('the script has begun', () => existsSync(join(checkout, 'begun')));
    process.kill(npm.pid, signal);
    // The pipes close only when the script, which has inherited them, has ended.
    expect((await npm).status).not.toBe(0);
  }
});

test('no npm script needs a POSIX shell', () => {
  const portable = /^(node|npm|oxlint|oxfmt) [^'$;|<>`\\]*$/;
  expect(Object.values(manifest.scripts).filter((script) => !portable.test(script))).toEqual([]);
});
