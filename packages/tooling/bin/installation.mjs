// Installs the packages of the workspace with pnpm, which comes with npx: only Node and npm are needed.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = resolve(dirname(fileURLToPath(import.meta.url)), '../../..');
const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
/** Written by pnpm after each installation. */
const record = join(root, 'node_modules/.pnpm-workspace-state-v1.json');
const command = join(root, 'node_modules/.bin/tribune');

/** A longer installation is treated as failed. */
const INSTALL_MS_MAX = 10 * 60_000;

/** Fail fast without a network (npm's defaults wait for minutes), and use cached packages without asking the registry. */
export const NPM_SETTINGS = {
  npm_config_fetch_retries: '1',
  npm_config_fetch_retry_mintimeout: '1000',
  npm_config_fetch_retry_maxtimeout: '1000',
  npm_config_fetch_timeout: '20000',
  npm_config_prefer_offline: 'true',
  npm_config_update_notifier: 'false',
};

export function requireNode() {
  const [major, minor] = process.versions.node.split('.').map(Number);
  if (major < 20 || (major === 20 && minor < 19)) {
    console.error(`Tribune needs Node 20.19 or later; this is ${process.versions.node}.`);
    process.exit(1);
  }
}

/** Installs what the `agent` needs (a fifth of the packages), or `all`. Where all are installed already, that stays so. */
export function install(wanted) {
  requireNode();
  if (!isCurrent(wanted)) {
    console.error('Installing packages...');
    const pnpm = ['--yes', manifest.packageManager, 'install', '--frozen-lockfile'];
    try {
      execFileSync('npx', wantsLess(wanted) ? [...pnpm, '--prod'] : pnpm, {
        cwd: root,
        stdio: ['ignore', 2, 2],
        // npm sets `force` when it installs from git, and pnpm would then download the binaries of all platforms.
        env: { ...process.env, ...NPM_SETTINGS, npm_config_force: 'false', TRIBUNE_INSTALLS: '1' },
        timeout: INSTALL_MS_MAX,
      });
    } catch {
      if (!hasAllPackages()) failWithoutPackages();
    }
  }
  linkCommand();
}

const wantsLess = (wanted) => wanted === 'agent' && !installed()?.settings.dev;

const installed = () => (existsSync(record) ? JSON.parse(readFileSync(record, 'utf8')) : undefined);

/** The directories in `packages`, which also holds a README. */
export const packageNames = () =>
  readdirSync(join(root, 'packages'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);

/** Whether no list of packages has changed after the last installation. */
function isCurrent(wanted) {
  const last = installed();
  if (!last || (wanted === 'all' && !last.settings.dev)) return false;
  const folders = packageNames().map((name) => `packages/${name}/package.json`);
  return ['package.json', 'pnpm-lock.yaml', 'pnpm-workspace.yaml', ...folders]
    .map((path) => statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0)
    .every((changedAt) => changedAt <= last.lastValidatedTimestamp);
}

/** pnpm keeps a copy of the lock file of the last installation. */
function hasAllPackages() {
  const copy = join(root, 'node_modules/.pnpm/lock.yaml');
  return existsSync(copy) && readFileSync(copy).equals(readFileSync(join(root, 'pnpm-lock.yaml')));
}

function failWithoutPackages() {
  const registry = execFileSync('npm', ['config', 'get', 'registry'], { encoding: 'utf8' }).trim();
  console.error(`
The packages that Tribune needs are not installed, and could not be downloaded from ${registry}
Check the network connection and npm's proxy settings, then run the command again.
Once the packages are installed, no network is needed.`);
  process.exit(1);
}

/** `node_modules/.bin/tribune`, the command of this checkout. */
function linkCommand() {
  if (existsSync(command)) return;
  rmSync(command, { force: true });
  mkdirSync(dirname(command), { recursive: true });
  symlinkSync('../../packages/cli/bin/tribune.cjs', command);
}
