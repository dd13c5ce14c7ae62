// Used by `npm start` and `npm run cluster`: starts agents that end together with the command.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { IS_WINDOWS, root } from '../install/checkout.mjs';

/** npm also forwards Ctrl-C: a second signal within this time is the same key press. */
const ECHO_MS = 500;
const PARENT_POLL_MS = 250;

/** Starts an agent in its own process group, so that only this script forwards Ctrl-C. It ends when this script ends. */
export function spawnAgent(argv, output) {
  const preload = join(root, 'packages/launcher/bin/end-with-parent.cjs');
  const command = join(root, 'packages/cli/bin/tribune.cjs');
  const options = { stdio: ['pipe', output, output], detached: !IS_WINDOWS };
  const agent = spawn(process.execPath, ['--require', preload, command, 'agent', ...argv], options);
  agent.stdin.on('error', () => undefined);
  return agent;
}

/** On Windows, Ctrl-C reaches the agent through the console, and a signal would kill it at once. */
export const interrupt = (agent) => IS_WINDOWS || agent.kill('SIGINT');

/** Calls `stop` on Ctrl-C, when the terminal closes and when npm is killed; again on each further Ctrl-C. */
export function onStop(stop) {
  let lastMs = -Infinity;
  const stopped = () => {
    if (performance.now() - lastMs < ECHO_MS) return;
    lastMs = performance.now();
    stop();
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, stopped);
  const parent = process.ppid;
  const watch = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(watch);
    stopped();
  }, PARENT_POLL_MS);
  watch.unref();
}
