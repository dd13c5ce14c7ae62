// Gives a checkout the Node that the packages contain.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stop, TOOLS } from './checkout.mjs';
import { nodeProblem } from './node-version.mjs';
import { withArchive } from './npm.mjs';
import { unpack } from './unpack.mjs';

/** This is a version with long-term support. */
export const NODE = {
  version: '26.15.0',
  integrity: {
    x64: 'sha512-vNSjNltzqGz+qrKUUnPfss+HztbcJUzS4FRLlC+FDiiZ+jIxBkUwqr4yyFlSuop2fKQIdmUPTsssIs+gHT3x9Q==',
    arm64: 'sha512-fWMiHwDIwgnhWAH0i+m5H005V231HOdlePzjJ5yvShRlfkC+7vqAv87FyfNPaCQ2bgOCPZFcHIZhwtbrZfK+gA==',
  },
  windowsIntegrity: 'sha512-XeXugBYBWhPL0sp1CVGZC69td/Lx6y+XFA2Z/YNA1WqFuTNSwS5097YkK0TavOG62xp4T4uZSg/2GS9nnVU2ZA==',
};

const executable = join(TOOLS, 'bin/node');
/** One of these two files records the outcome of the only attempt. */
const installed = join(TOOLS, `${NODE.version}-${process.arch}`);
const unavailable = `${installed}.unavailable`;

function hasGlibc() {
  process.report.excludeNetwork = true;
  return process.report.getReport().header.glibcVersionRuntime !== undefined;
}

function take(path) {
  try {
    execFileSync(path, ['--version'], { stdio: 'pipe' });
  } catch {
    throw new Error('it does not run here, probably because libatomic is missing or glibc is older than 2.28');
  }
  mkdirSync(dirname(executable), { recursive: true });
  renameSync(path, executable);
}

function download() {
  if (!hasGlibc()) throw new Error('it needs glibc, and this system has another C library, such as musl');
  console.error(`Installing Node ${NODE.version} in .node...`);
  const read = (archive) => unpack(archive, 'package/bin/node', take);
  withArchive(`node-linux-${process.arch}`, NODE.version, NODE.integrity[process.arch], read);
}

function attempt() {
  try {
    mkdirSync(TOOLS, { recursive: true });
    // This is an earlier version, which `node_modules/.bin/tribune` would go on using.
    rmSync(executable, { force: true });
  } catch (error) {
    stop(
      `${error.message}\nThis user may not write to the checkout. Make a copy of your own, or take it over with chown -R.`,
    );
  }
  try {
    download();
    writeFileSync(installed, '');
  } catch (error) {
    const code = /^npm (?:error|ERR!) code (\w+)/m.exec(error.message)?.[1];
    const reason = `${error.message.split('\n')[0]}${code ? `: ${code}` : ''}`;
    writeFileSync(unavailable, `${error.message}\n`);
    console.error(`Using this machine's Node ${process.versions.node} (${reason}). Delete .node to try Node 26 again.`);
  }
}

/**
 * Returns the path of the shipped Node, or undefined where the machine's own has to do. It stops on a version of Node that cannot
 * build Tribune.
 *
 * @returns {string | undefined}
 */
export function shippedNode() {
  const problem = nodeProblem(process.versions.node);
  if (problem) stop(problem);
  const isWanted = ['', '0'].includes(process.env.USE_SYSTEM_NODE ?? '');
  if (!isWanted || process.platform !== 'linux' || !(process.arch in NODE.integrity)) return undefined;
  if (!existsSync(installed) && !existsSync(unavailable)) attempt();
  return existsSync(installed) ? executable : undefined;
}

/** If no package at all could be downloaded, the failure says nothing about the one of Node. */
export const forgetFailedDownload = () => rmSync(unavailable, { force: true });
