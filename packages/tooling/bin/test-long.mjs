#!/usr/bin/env node
// `npm run test:long` runs all long suites and prints one table. Names select suites: `npm run test:long -- mesh upgrade`.
// `-- --dry-run` only shows which suites this machine can run.
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { runSuites, tableOf } from '../suites/run-suites.mjs';
import { SUITES } from '../suites/suites.mjs';
import { root } from './installation.mjs';

const { values, positionals } = parseArgs({ options: { 'dry-run': { type: 'boolean' } }, allowPositionals: true });
const unknown = positionals.filter((name) => !Object.hasOwn(SUITES, name));
if (unknown.length > 0) {
  console.error(`There is no suite ${unknown.join(', ')}. The suites are ${Object.keys(SUITES).join(', ')}.`);
  process.exit(1);
}
const chosen = positionals.length > 0 ? Object.fromEntries(positionals.map((name) => [name, SUITES[name]])) : SUITES;
const results = runSuites(chosen, { logs: join(root, '.tribune/long-suites'), isDryRun: values['dry-run'] });
console.log(tableOf(results));
process.exit(results.some(({ result }) => result === 'FAILED') ? 1 : 0);
