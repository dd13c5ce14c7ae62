#!/usr/bin/env node
// `npm run test:long` runs long suites and prints one table. CONTRIBUTING.md describes its arguments.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { ProfileRecord } from '../suites/profile-record.mjs';
import { releaseProfile } from '../suites/release-profile.mjs';
import { runSuites, tableOf } from '../suites/run-suites.mjs';
import { SUITES } from '../suites/suites.mjs';
import { root } from './installation.mjs';

const LOGS = join(root, '.tribune/long-suites');
const OPTIONS = { 'dry-run': { type: 'boolean' }, profile: { type: 'string' }, again: { type: 'boolean' } };

const own = process.argv.slice(2);
const args = own.includes('--') ? own.splice(own.indexOf('--')).slice(1) : undefined;
const { values, positionals: names } = parseArgs({ args: own, options: OPTIONS, allowPositionals: true });
const { 'dry-run': isDryRun, profile, again } = values;

function refuse(message) {
  console.error(message);
  process.exit(1);
}

function chosenFrom(suites) {
  const all = Object.keys(suites);
  const unknown = names.filter((name) => !all.includes(name));
  if (unknown.length > 0) refuse(`There is no suite ${unknown.join(', ')}. The suites are ${all.join(', ')}.`);
  return names.length > 0 ? names : all.filter((name) => !suites[name].runsOnlyByName);
}

function runWholeSuites() {
  const chosen = chosenFrom(SUITES).map((name) => [name, { ...SUITES[name], ...(args && { args }) }]);
  const results = runSuites(Object.fromEntries(chosen), { logs: LOGS, isDryRun });
  console.log(tableOf(results));
  return results.every(({ result }) => result !== 'FAILED');
}

function runProfile() {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const record = new ProfileRecord(join(LOGS, `release-after-${version}`), join(root, 'packages'));
  const samples = releaseProfile(record.firstSeed);
  const chosen = chosenFrom(samples);
  const due = isDryRun ? [] : chosen;
  if (again) for (const name of due) record.forget(name);
  for (const name of due) record.complete(name, samples[name]);
  const results = Object.entries(samples).map(([name, sample]) => record.resultOf(name, sample));
  const open = results.filter(({ result }) => result !== 'passed').map(({ suite }) => suite);
  console.log(`${tableOf(results)}\n\nThe seeds begin at ${record.firstSeed}.`);
  console.log(
    open.length > 0 ? `The release profile still needs: ${open.join(' ')}` : 'The release profile has passed.',
  );
  return !due.some((name) => open.includes(name));
}

if (profile !== undefined && profile !== 'release') refuse(`There is no profile ${profile}. The only one is release.`);
if (again && !profile) refuse('--again needs --profile release.');
if (args && (profile || names.length !== 1)) refuse('Arguments after -- need exactly one suite, and no profile.');
process.exit((profile ? runProfile() : runWholeSuites()) ? 0 : 1);
