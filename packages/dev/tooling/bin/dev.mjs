#!/usr/bin/env node
// `npm run dev` runs a development agent, and rebuilds and restarts it after each edit. Arguments after `--` go to the agent.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { sourcesChangedAt } from '../bundle/bundle.mjs';
import { install, root } from './installation.mjs';
import { interrupt, onStop, spawnAgent } from './lifeline.mjs';

/** @typedef {import('node:child_process').ChildProcess} ChildProcess */

const POLL_MS = 1_000;

/** @type {ChildProcess | undefined} */
let agent;
/** @type {ChildProcess | undefined} */
let bundler;
let isStopping = false;

/**
 * The agent stops first, because it loads parts of its bundle lazily, and Windows cannot replace the files that it has open.
 * @param {readonly string[]} options for the bundler
 * @returns {Promise<void>}
 */
async function restart(options) {
  if (agent?.kill('SIGINT')) await once(agent, 'exit');
  if (isStopping) return;
  bundler = spawn(process.execPath, [join(root, 'packages/dev/tooling/bin/bundle.mjs'), ...options], {
    stdio: 'inherit',
  });
  const [status] = await once(bundler, 'exit');
  if (isStopping) return;
  if (status === 0) agent = spawnAgent(['-dev', ...process.argv.slice(2)], 'inherit');
  else console.error('The build has failed. The next edit starts another one.');
}

install('agent');
onStop(() => {
  isStopping = true;
  bundler?.kill();
  if (agent) interrupt(agent);
});
for (let builtAt; !isStopping; await pause(POLL_MS)) {
  const changedAt = sourcesChangedAt();
  // An edit during a build is older than that build's bundle, which would then pass for current.
  if (changedAt !== builtAt) await restart(builtAt === undefined ? [] : ['--force']);
  builtAt = changedAt;
}
