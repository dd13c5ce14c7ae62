import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '@tribune/testkit';

// `npm start` and `npm run cluster` begin with this script. Nothing listens on port 1.
const REGISTRY = 'http://127.0.0.1:1/';
let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'offline-'));
  for (const path of [
    'package.json',
    'pnpm-lock.yaml',
    'pnpm-workspace.yaml',
    'packages/dev/tooling',
    'packages/web-ui/bin',
  ])
    cpSync(join(ROOT, path), join(folder, path), { recursive: true });
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function setUp() {
  const home = join(folder, 'home');
  const env = { PATH: process.env['PATH'], HOME: home, npm_config_cache: home, npm_config_registry: REGISTRY };
  return spawnSync(process.execPath, [join(folder, 'packages/dev/tooling/bin/setup.mjs')], { env, encoding: 'utf8' });
}

test('without packages and without a network, setup reports what is missing', () => {
  const { status, stderr } = setUp();
  expect(status).toBe(1);
  expect(stderr).toContain(`are not installed, and could not be downloaded from ${REGISTRY}\n`);
});

test('installed packages need no network', () => {
  mkdirSync(join(folder, 'node_modules/.pnpm'), { recursive: true });
  writeFileSync(join(folder, 'node_modules/.pnpm/lock.yaml'), '');
  writeFileSync(join(folder, 'pnpm-lock.yaml'), '');
  // It continues with the first program, which is missing here.
  expect(setUp().stderr).toContain('node_modules/turbo/bin/turbo');
});

test.each([
  ['0', /^(Installing Node .*\nUsing this machine's Node .*cannot download.*\n)?$/],
  ['1', /^$/],
])("without a network, scripts run on the machine's Node (USE_SYSTEM_NODE=%s)", (USE_SYSTEM_NODE, message) => {
  const home = join(folder, 'home');
  const env = { PATH: process.env['PATH'], HOME: home, npm_config_cache: home, npm_config_registry: REGISTRY };
  const options = { env: { ...env, USE_SYSTEM_NODE }, encoding: 'utf8' } as const;
  const { stdout, stderr } = spawnSync(join(folder, 'packages/dev/tooling/bin/node'), ['-p', '6 * 7'], options);
  expect([stdout, stderr]).toEqual(['42\n', expect.stringMatching(message)]);
});
