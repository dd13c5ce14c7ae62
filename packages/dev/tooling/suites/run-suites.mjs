import { spawnSync } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { root } from '../bin/installation.mjs';
import { missingFor } from './suites.mjs';

const OUTCOMES = ['passed', 'failed', 'skipped'];
/** This matches Jest's `Tests: 1 failed, 7 passed, 8 total`, and our scripts' `7 passed, 1 failed, 0 skipped`. */
const SUMMARY = /^(Tests: .*|\d+ passed, \d+ failed, \d+ skipped)$/gm;

/** Adds up all summaries, because a suite can run Jest several times. A suite without a summary has no counts. */
function countsIn(output) {
  const summaries = stripVTControlCharacters(output).match(SUMMARY) ?? [];
  const sum = (outcome) =>
    summaries.reduce((total, line) => total + Number(new RegExp(`(\\d+) ${outcome}`).exec(line)?.[1] ?? 0), 0);
  return summaries.length === 0 ? {} : Object.fromEntries(OUTCOMES.map((outcome) => [outcome, sum(outcome)]));
}

function runSuite(name, { command: [program, ...words], args = [], env }, logs) {
  const log = join(logs, `${name}.log`);
  console.error(`Running ${name}; its output is in ${log}`);
  const output = openSync(log, 'w');
  const began = performance.now();
  const options = { cwd: root, stdio: ['ignore', output, output], env: { ...process.env, ...env } };
  const { status, signal, error } = spawnSync(program, [...words, ...args], options);
  closeSync(output);
  const counts = countsIn(readFileSync(log, 'utf8'));
  const time = `${Math.round((performance.now() - began) / 1000)} s`;
  if (status !== 0)
    return {
      result: 'FAILED',
      ...counts,
      time,
      note: `${error?.message ?? signal ?? `exit code ${status}`}: see ${log}`,
    };
  if (counts.passed === 0) return { result: 'skipped', ...counts, time, note: `no test ran: see ${log}` };
  return { result: 'passed', ...counts, time };
}

/** Runs one suite after the other, also after a failure. With `isDryRun`, it only checks their requirements. */
export function runSuites(suites, { logs, isDryRun = false }) {
  mkdirSync(logs, { recursive: true });
  return Object.entries(suites).map(([name, suite]) => {
    const missing = missingFor(suite);
    if (missing.length > 0) return { suite: name, result: 'skipped', note: `needs ${missing.join('; ')}` };
    return { suite: name, ...(isDryRun ? { result: 'ready' } : runSuite(name, suite, logs)) };
  });
}

export function tableOf(results) {
  const columns = ['suite', 'result', ...OUTCOMES, 'time', 'note'];
  const rows = [columns, ...results.map((result) => columns.map((column) => String(result[column] ?? '')))];
  const widths = columns.map((_, at) => Math.max(...rows.map((row) => row[at].length)));
  return rows
    .map((row) =>
      row
        .map((cell, at) => cell.padEnd(widths[at]))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}
