#!/usr/bin/env node
// `npm run fuzz -- [--seconds 600] [target...]` feeds the parsers of `fuzz/targets.cjs` with coverage-guided input, one after another.
// `npm run fuzz -- --replay FILE target` runs one input again.
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { npmEnvironment } from '../install/npm.mjs';
import { root, setUp } from './setup.mjs';

/** npx fetches it at the first run, so that other installations are spared its 30 MB. On Linux it needs glibc 2.38. */
const JAZZER = '@jazzer.js/core@4.0.0';
/** What earlier runs have learned stays here. */
const CACHE = join(root, 'node_modules/.cache/fuzz');
/** An input that takes longer counts as a finding. */
const INPUT_MS_MAX = 10_000;

const { values, positionals } = parseArgs({
  options: { seconds: { type: 'string', default: '600' }, replay: { type: 'string' } },
  allowPositionals: true,
});
setUp();
const { TARGETS } = createRequire(import.meta.url)('../fuzz/targets.cjs');
const names = positionals.length > 0 ? positionals : Object.keys(TARGETS);
const unknown = names.find((name) => !Object.hasOwn(TARGETS, name));
if (unknown !== undefined || !/^[1-9]\d*$/.test(values.seconds)) {
  console.error(`Usage: npm run fuzz -- [--seconds 600] [--replay FILE] [${Object.keys(TARGETS).join(' | ')}]...`);
  process.exit(2);
}

/** Returns the arguments of libFuzzer for a search. */
async function prepareSearch(name) {
  const corpus = join(CACHE, name);
  mkdirSync(corpus, { recursive: true });
  for (const [at, seed] of (await TARGETS[name].load().seeds()).entries())
    writeFileSync(join(corpus, `seed-${at}`), seed);
  return [
    '--',
    corpus,
    `-max_total_time=${values.seconds}`,
    `-artifact_prefix=${corpus}-`,
    '-verbosity=0',
    '-print_final_stats=1',
  ];
}

async function passes(name) {
  const { covers, isAsync } = TARGETS[name];
  console.log(`Fuzzing ${name}...`);
  const options = [`--timeout=${INPUT_MS_MAX}`, '--disableBugDetectors=.*', ...(isAsync ? [] : ['--sync'])];
  const included = covers.map((path) => `--includes=packages/${path}`);
  const input = values.replay ? ['--', resolve(process.env.INIT_CWD ?? '', values.replay)] : await prepareSearch(name);
  const target = join(root, 'packages/dev/tooling/fuzz/entry.cjs');
  const env = { ...npmEnvironment(), FUZZ_TARGET: name };
  const words = [
    '--yes',
    `--package=${JAZZER}`,
    'jazzer',
    target,
    ...options,
    ...included,
    '--excludes=node_modules/',
    ...input,
  ];
  return spawnSync('npx', words, { cwd: root, stdio: 'inherit', env }).status === 0;
}

const failed = [];
for (const name of names) if (!(await passes(name))) failed.push(name);
console.log(failed.length === 0 ? 'No findings.' : `Failed: ${failed.join(', ')}. The inputs are in ${CACHE}.`);
process.exit(failed.length === 0 ? 0 : 1);
