import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { freePort } from './free-port';

const ROOT = resolve(__dirname, '..');
/** The program of each layout. With `apart`, the agent's components are five processes. */
const PROGRAMS = {
  combined: resolve(ROOT, '../../../node_modules/.bin/tribune'),
  apart: resolve(ROOT, '../testkit/bin/apart.cjs'),
};
export type Layout = keyof typeof PROGRAMS;

const SLOW_AREAS = ['session', 'check-kinds', 'blocking', 'lock', 'coordinate', 'alias'];

interface Difference {
  readonly kind: string;
  readonly at: string;
  readonly a: string;
  readonly b: string;
}

export interface Result {
  /** The names of all cases. */
  readonly asked: readonly string[];
  readonly differences: ReadonlyMap<string, readonly Difference[]>;
}

export const read = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'));
/** Cases that are answered differently on purpose, or by a feature that does not exist yet, with the reason. */
export const intended = read(join(__dirname, 'differences.json')) as Record<string, string>;

export function casesOf(profile: string): string[] {
  const names = Object.keys(read(join(ROOT, 'golden', `${profile}.json`)) as object);
  // The names of DNS cases lack the profile. Requests in parentheses only prepare the agent.
  const full = profile.startsWith('dns') ? names.map((name) => `${profile}: ${name}`) : names;
  return full.filter((name) => !name.includes(': ('));
}

const areasOf = (profile: string): string[] => [
  ...new Set(casesOf(profile).map((name) => name.slice(0, name.indexOf(':')))),
];

/** Ten agents of five processes each would starve one another on two cores. */
const APART_AGENTS_MAX = 3;
const apartRuns = new Set<Promise<Result>>();

async function inTurn(layout: Layout, start: () => Promise<Result>): Promise<Result> {
  if (layout === 'combined') return start();
  while (apartRuns.size >= APART_AGENTS_MAX) await Promise.race(apartRuns);
  const run = start().finally(() => apartRuns.delete(run));
  apartRuns.add(run);
  return run;
}

/** Asks all questions of a profile. An agent of its own answers each slow area: most of the time, the checkers wait. */
export async function resultOf(
  profile: string,
  options: readonly string[] = [],
  layout: Layout = 'combined',
): Promise<Result> {
  const areas = areasOf(profile);
  const quick = areas.filter((area) => !SLOW_AREAS.includes(area));
  const slow = areas.filter((area) => SLOW_AREAS.includes(area));
  const parts = await Promise.all(
    [quick, ...slow.map((area) => [area])].map((part) => inTurn(layout, () => ask(profile, part, options, layout))),
  );
  return {
    asked: parts.flatMap(({ asked }) => asked),
    differences: new Map(parts.flatMap(({ differences }) => [...differences])),
  };
}

async function ask(
  profile: string,
  areas: readonly string[],
  options: readonly string[],
  layout: Layout,
): Promise<Result> {
  const folder = mkdtempSync(join(tmpdir(), 'tribune-conformance-'));
  const only = profile.startsWith('dns') ? [] : ['--only', `^(${areas.join('|')})$`];
  const port = String(await freePort());
  const checker = [join(ROOT, 'run-pair.mjs'), '--bin-a', PROGRAMS[layout], '--golden', '--profiles', profile];
  const args = [...checker, '--port-a', port, '--out', folder, '--', ...only, ...options];
  try {
    const output = await new Promise<string>((done) =>
      execFile(process.execPath, args, (_, out, err) => done(out + err)),
    );
    if (!/cases, \d+ same/.test(output)) throw new Error(output.slice(-2_000));
    const found = read(join(folder, `${profile}.json`)) as { name: string; diffs: Difference[] }[];
    const lines = readFileSync(join(folder, `${profile}.txt`), 'utf8')
      .trim()
      .split('\n');
    return {
      asked: lines.map((line) => line.split('\t')[0]!),
      differences: new Map(found.map(({ name, diffs }) => [name, diffs])),
    };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
