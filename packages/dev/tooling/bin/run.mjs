#!/usr/bin/env node
// Every npm script begins here, so that none needs a POSIX shell. It runs Node with these arguments: the Node that the packages
// contain, also for every process below it, or with USE_SYSTEM_NODE=1 the machine's own.
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { delimiter, dirname } from 'node:path';
import { IS_WINDOWS } from '../install/checkout.mjs';
import { shippedNode } from '../install/shipped-node.mjs';

const NPM_POLL_MS = 250;

/** Debian's shell stays between npm and its script, so the end of npm shows as a new parent of either of the two. */
function ancestors() {
  try {
    const [, parentOfShell = ''] =
      /^\d+ \((?:da)?sh\) \S+ (\d+)/.exec(readFileSync(`/proc/${process.ppid}/stat`, 'utf8')) ?? [];
    return `${process.ppid} ${parentOfShell}`;
  } catch {
    return `${process.ppid}`;
  }
}

/** That shell does not pass on the signal that ends npm. */
function whenNpmHasEnded(act) {
  const first = ancestors();
  const poll = setInterval(() => {
    if (ancestors() === first) return;
    clearInterval(poll);
    act();
  }, NPM_POLL_MS).unref();
}

const node = shippedNode();
if (node) process.env.PATH = `${dirname(node)}${delimiter}${process.env.PATH}`;
const script = spawn(node ?? process.execPath, process.argv.slice(2), { stdio: 'inherit' });
// A console of Windows tells all its processes, and a signal would kill the script at once.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => IS_WINDOWS || script.kill(signal));
if (process.env.npm_lifecycle_event) whenNpmHasEnded(() => script.kill('SIGTERM'));
script.on('exit', (code, signal) => process.exit(code ?? 128 + constants.signals[signal]));
