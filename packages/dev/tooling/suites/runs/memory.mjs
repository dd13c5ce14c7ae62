// This suite compares the agents' memory after N and 10 N visits of applications (packages/dev/acceptance/test/memory). `--visits` sets N.
import { parseArgs } from 'node:util';
import { runAcceptance } from '../acceptance.mjs';

/** @type {import('../acceptance.mjs').Run} */
export function runMemory(args) {
  const visits = Number(parseArgs({ args, options: { visits: { type: 'string', default: '80' } } }).values.visits);
  if (!Number.isInteger(visits) || visits < 80) {
    console.error('--visits takes a number of at least 80, because fewer do not fill the caches.');
    return 2;
  }
  return runAcceptance('memory', { TRIBUNE_MEMORY: JSON.stringify({ visits }) });
}
