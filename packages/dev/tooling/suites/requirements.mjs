// A requirement is a function that returns the name of what is missing, or undefined.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../bin/installation.mjs';

const succeeds = (command, ...args) => spawnSync(command, args, { cwd: root, stdio: 'ignore' }).status === 0;

export const isInstalled = (command) => succeeds('sh', '-c', 'command -v "$0"', command);

export const requirement = (name, isMet) => () => (isMet() ? undefined : name);

export const rootUser = requirement('root', () => process.getuid?.() === 0);

export const program = (command, name = command) => requirement(name, () => isInstalled(command));

export const fileIn = (variable, file) =>
  requirement(`${file} in $${variable}`, () => process.env[variable] && existsSync(join(process.env[variable], file)));

export const gitHistory = requirement('the full git history', () => {
  const { stdout } = spawnSync('git', ['rev-parse', '--is-shallow-repository'], { cwd: root, encoding: 'utf8' });
  return stdout?.trim() === 'false';
});

export const gitCommit = (commit) =>
  requirement('the full git history', () => succeeds('git', 'cat-file', '-e', commit));

export const packetDelay = requirement(
  'netem in the kernel, or vde-switch and vde-wirefilter',
  () =>
    ['vde_switch', 'wirefilter'].every(isInstalled) ||
    succeeds('unshare', '--net', 'tc', 'qdisc', 'add', 'dev', 'lo', 'root', 'netem'),
);

export const containerEngine = requirement('a running Docker or Podman, with Compose 2.20 or later', () =>
  ['docker', 'podman'].some((engine) => succeeds(engine, 'info') && succeeds(engine, 'compose', 'version')),
);

/** Returns the program of `chromium` or `firefox`, which a variable of the same name in upper case can name. */
export function browserPath(name) {
  const known = JSON.parse(readFileSync(join(root, 'packages/web-ui/test/browsers.json'), 'utf8'));
  return [process.env[name.toUpperCase()] ?? '', ...known[name].programs].find((path) => existsSync(path));
}

export const browser = (name) => requirement(name, () => browserPath(name));
