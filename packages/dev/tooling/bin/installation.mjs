// Installs the packages of the workspace with pnpm, which it downloads: only Node and npm are needed.
import { spawnSync } from 'node:child_process';
import { existsSync, globSync, mkdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { IS_WINDOWS, root, stop, TOOLS } from '../install/checkout.mjs';
import { nodeProblem } from '../install/node-version.mjs';
import { forgetFailedDownload } from '../install/shipped-node.mjs';

export { root };

/** Written by pnpm after each installation. */
const record = join(root, 'node_modules/.pnpm-workspace-state-v1.json');
const command = join(root, 'node_modules/.bin/tribune');
/** While an installation runs, this file has the ID of its process. It remains after Ctrl-C. */
const mark = join(TOOLS, 'installing');

/** Installs what the `agent` needs (a fifth of the packages), or `all`. Where all are installed already, that stays so. */
export function install(wanted) {
  const problem = nodeProblem(process.versions.node);
  if (problem) stop(problem);
  if (existsSync(mark)) discardInterrupted();
  if (!isCurrent(wanted)) installPackages(wantsLess(wanted) ? ['--prod'] : []);
  linkCommand();
}

/** @param {readonly string[]} options for pnpm */
function installPackages(options) {
  console.error('Installing packages...');
  mkdirSync(TOOLS, { recursive: true });
  writeFileSync(mark, `${process.pid}`);
  const script = join(root, 'packages/dev/tooling/install/run-pnpm.mjs');
  const { status } = spawnSync(process.execPath, [script, ...options], { stdio: ['ignore', 2, 2] });
  if (status === null) process.exit(130);
  rmSync(mark, { force: true });
  if (status === 0) return;
  if (!existsSync(join(root, 'node_modules'))) forgetFailedDownload();
  process.exit(status);
}

/** pnpm would take packages for complete that it has only begun to copy or to build. Its store keeps the downloads. */
function discardInterrupted() {
  const pid = Number(readFileSync(mark, 'utf8'));
  if (isAnotherProcess(pid))
    stop(`Process ${pid} is installing the packages. Run the command again when it has ended, or else delete ${mark}`);
  console.error('The last installation was interrupted, so it begins again.');
  rmSync(join(root, 'node_modules'), { recursive: true, force: true });
}

/** @param {number} pid */
function isAnotherProcess(pid) {
  try {
    return pid > 0 && pid !== process.pid && process.kill(pid, 0);
  } catch {
    return false;
  }
}

const wantsLess = (wanted) => wanted === 'agent' && !installed()?.settings.dev;

const installed = () => (existsSync(record) ? JSON.parse(readFileSync(record, 'utf8')) : undefined);

/** Returns the directories of the packages, as paths from `packages`. */
export const packageNames = () =>
  globSync('{*,lib/*,dev/*}/package.json', { cwd: join(root, 'packages') })
    .map((path) => dirname(path).replace('\\', '/'))
    .sort();

/** Whether no list of packages has changed after the last installation. */
function isCurrent(wanted) {
  const last = installed();
  if (!last || (wanted === 'all' && !last.settings.dev)) return false;
  const folders = packageNames().map((name) => `packages/${name}/package.json`);
  return ['package.json', 'pnpm-lock.yaml', 'pnpm-workspace.yaml', ...folders]
    .map((path) => statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0)
    .every((changedAt) => changedAt <= last.lastValidatedTimestamp);
}

/** `node_modules/.bin/tribune`, the command of this checkout. */
export function linkCommand() {
  mkdirSync(dirname(command), { recursive: true });
  if (IS_WINDOWS) return writeFileSync(`${command}.cmd`, '@node "%~dp0..\\..\\dist\\tribune.js" %*\r\n');
  if (existsSync(command)) return;
  rmSync(command, { force: true });
  symlinkSync('../../packages/cli/bin/tribune.cjs', command);
}
