#!/usr/bin/env node
// Compares generated cases with real Consul: node run.mjs [--commands PATTERN] [KIND...]
import { parseArgs } from 'node:util';
import { TRIBUNE } from '@tribune/testkit';
import { letterCase, repetitions, zeroValues } from './bodies.mjs';
import { checkResults } from './checks.mjs';
import { flagPairs } from './commands.mjs';
import { INTENDED } from './intended.mjs';
import { Pair } from './pair.mjs';
import { competingErrors, defaultTenant, namesInPaths } from './routes.mjs';

const KINDS = {
  case: letterCase,
  paths: namesInPaths,
  zeros: zeroValues,
  tenants: defaultTenant,
  errors: competingErrors,
  repeats: repetitions,
  flags: flagPairs,
  checks: checkResults,
};

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { commands: { type: 'string', default: '' } },
});
const consul = process.env.CONSUL_BINARY ?? 'consul';

async function compare(kind, pair) {
  const counts = { same: 0, intended: 0, failed: 0 };
  for await (const { name, differences, isIntended } of KINDS[kind](pair, {
    consul,
    only: new RegExp(values.commands),
  })) {
    const lines = differences.map((difference) => `${kind}: ${name}: ${difference}`);
    const unexpected = lines.filter((line) => !INTENDED.some((pattern) => pattern.test(line)));
    for (const line of unexpected) console.log(line);
    counts[unexpected.length > 0 ? 'failed' : lines.length > 0 || isIntended ? 'intended' : 'same']++;
  }
  const { same, intended, failed } = counts;
  console.log(`${kind}: ${intended} cases differ on purpose\n${same + intended} passed, ${failed} failed, 0 skipped`);
  if (failed > 0 || same === 0) process.exitCode = 1;
}

for (const kind of positionals.length > 0 ? positionals : Object.keys(KINDS)) {
  if (!Object.hasOwn(KINDS, kind)) throw new Error(`the kinds are ${Object.keys(KINDS).join(', ')}`);
  const pair = new Pair([consul, TRIBUNE]);
  try {
    await pair.start();
    await compare(kind, pair);
  } finally {
    await pair.stop();
  }
}
