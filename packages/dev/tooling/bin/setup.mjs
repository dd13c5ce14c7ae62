#!/usr/bin/env node
// `npm run build`: installs and builds everything; needs only Node and npm. Does only what has changed.
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeBundle } from '../bundle/bundle.mjs';
import { install, root } from './installation.mjs';
import { runTasks } from './turbo.mjs';

export { root };

/** These tasks of turbo.json build everything. */
export const BUILD = ['compile', 'bundle'];

/** What an agent needs: types are not checked, and turbo is not installed. */
export async function setUpAgent() {
  install('agent');
  await makeBundle();
}

/** All packages, for development. */
export function setUp() {
  install('all');
  const status = runTasks(BUILD);
  if (status !== 0) process.exit(status);
}

if (resolve(process.argv[1] ?? '') === fileURLToPath(import.meta.url)) {
  setUp();
  console.error('Built: node_modules/.bin/tribune');
}
