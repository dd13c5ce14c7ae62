// Puts the shipped Node into `.node/bin` of the checkout. The exit status is 0 if it is there, and 1 if the machine's own Node has to do.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { requireNode, root } from '../bin/installation.mjs';
import { NODE, withArchive } from './shipped-node.mjs';

const home = join(root, '.node');
const record = join(home, `${NODE.version}-${process.arch}`);

function unpack(archive) {
  mkdirSync(join(home, 'bin'), { recursive: true });
  const unfinished = mkdtempSync(join(home, 'new-'));
  try {
    const node = join(unfinished, 'package/bin/node');
    execFileSync('tar', ['-xzf', archive, '-C', unfinished, 'package/bin/node'], { stdio: 'pipe' });
    // This fails where the C library is too old or is not glibc.
    execFileSync(node, ['--version'], { stdio: 'pipe' });
    renameSync(node, join(home, 'bin/node'));
    writeFileSync(record, '');
  } finally {
    rmSync(unfinished, { recursive: true });
  }
}

function install() {
  if (process.platform !== 'linux' || !(process.arch in NODE.integrity)) return false;
  if (existsSync(record)) return true;
  console.error(`Installing Node ${NODE.version} in .node...`);
  try {
    withArchive(`node-linux-${process.arch}`, NODE.version, NODE.integrity[process.arch], unpack);
    return true;
  } catch (error) {
    const [reason] = error.message.split('\n');
    console.error(
      `Using this machine's Node ${process.versions.node} (${reason}). USE_SYSTEM_NODE=1 skips the attempt.`,
    );
    return false;
  }
}

requireNode();
process.exitCode = install() ? 0 : 1;
