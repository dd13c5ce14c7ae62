import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { OWN_CHECKOUT } from '../../machine/process';
import { integer, say } from '../arguments';
import { buildsOf } from '../builds';
import { SearchJournal, type Searched } from '../journal';
import { allPairs, planRound, uncovered, type PlannedRun } from './plan';
import { SEARCHES } from './searches';

const USAGE = `sim round --seed 42      covers every pair of switches, and of a switch and a kind of fault
    --plan               only prints the runs
    --only REGEX         only the runs whose command matches
    --jobs 2             runs at a time; by default one for each core
    --journal file       notes each result, and skips the runs that it has: an interrupted round continues
    --build, --previous  as for sim agents
`;

const text = { type: 'string' } as const;
const OPTIONS = {
  seed: text,
  plan: { type: 'boolean' },
  only: text,
  jobs: text,
  journal: text,
  build: text,
  previous: text,
} as const;
/** A run hangs if it takes this long, even on a busy machine. */
const RUN_MS_MAX = 1_800_000;

async function main(): Promise<void> {
  const { values } = parseArgs({ options: OPTIONS });
  const seed = integer('seed', values.seed);
  if (seed === undefined) return void process.stdout.write(USAGE);
  const runs = planRound(seed).filter((run) => new RegExp(values.only ?? '').test(commandOf(run)));
  if (values.plan) return runs.forEach((run) => say(commandOf(run)));
  if (runs.length === 0) throw new Error(`no run matches ${values.only}`);
  const isUpgrade = runs.some(({ switches }) => switches.includes('upgrade'));
  const { current, previous } = buildsOf({ current: values.build, previous: values.previous }, isUpgrade);
  const builds = [...(current ? ['--build', current] : []), ...(previous ? ['--previous', previous] : [])];
  const journal = values.journal ?? join(mkdtempSync(join(tmpdir(), 'round-')), 'journal.jsonl');
  const [waiting, results] = [runs.values(), new Map<PlannedRun, Searched>()];
  const work = async (): Promise<void> => {
    for (const run of waiting) results.set(run, await perform(run, journal, builds));
  };
  await Promise.all(Array.from({ length: integer('jobs', values.jobs) || availableParallelism() }, work));
  report(results);
}

function optionsOf({ search, seed, switches, faults }: PlannedRun): string[] {
  const { option, seconds } = SEARCHES[search];
  return Object.entries({ seed, seconds, [option]: faults, with: switches }).map((one) => `--${one.join('=')}`);
}

const commandOf = (run: PlannedRun): string => `npm run sim -- ${run.search} ${optionsOf(run).join(' ')}`;

/** Each run has a process of its own, which adds its result to the journal. */
async function perform(run: PlannedRun, journal: string, builds: readonly string[]): Promise<Searched> {
  const search = run.search === 'agents' ? [] : [`--${run.search}`];
  const args = [
    ...process.execArgv,
    join(__dirname, '../main.js'),
    ...search,
    ...optionsOf(run),
    ...builds,
    '--log',
    '--journal',
    journal,
  ];
  const log = `${journal}.${run.seed}.log`;
  const output = openSync(log, 'a');
  const [status, signal] = await once(
    spawn(process.execPath, args, { stdio: ['ignore', output, 2], timeout: RUN_MS_MAX }),
    'exit',
  );
  closeSync(output);
  const crash = { seed: run.seed, problems: [`the simulator has ended with ${signal ?? status}`, commandOf(run)] };
  const result: Searched = new SearchJournal(journal).find(run.seed) ?? crash;
  say(
    `${run.search} ${run.seed} ${result.problems.length === 0 ? 'passed' : 'FAILED'}, ${result.cpuSeconds ?? '?'} s of CPU`,
  );
  for (const problem of result.problems) say(`  ${problem}`);
  if (result.problems.length > 0) say(`  log: ${log}`);
  else rmSync(log);
  return result;
}

/** A run that has failed covers no pair, because it may have ended before some of its faults. */
function report(results: ReadonlyMap<PlannedRun, Searched>): void {
  const passed = [...results].filter(([, { problems }]) => problems.length === 0).map(([run]) => run);
  const exceeded = new Set([...results.values()].flatMap(({ exceededSizes = [] }) => exceededSizes));
  const list = (title: string, names: readonly string[]): void =>
    say(`${names.length} ${title}${names.map((one) => `\n  ${one}`).join('')}`);
  list('missed pairs', uncovered(allPairs(), passed));
  list(
    'sizes that no run exceeded',
    declaredSizes().filter((name) => !exceeded.has(name)),
  );
  say(`${passed.length} passed, ${results.size - passed.length} failed, 0 skipped`);
  process.exitCode = passed.length === results.size ? 0 : 1;
}

/** Reads the sources, because a run knows only the sizes of the modules that it has loaded. */
const declaredSizes = (): string[] =>
  execFileSync('git', ['ls-files', 'packages/*/src/*.ts'], { cwd: OWN_CHECKOUT, encoding: 'utf8' })
    .trim()
    .split('\n')
    .filter((path) => !path.endsWith('.test.ts'))
    .flatMap((path) => [
      ...readFileSync(join(OWN_CHECKOUT, path), 'utf8').matchAll(/declareSize\(\{\s*name: '([^']+)'[^}]*/g),
    ])
    .filter(([declaration]) => !declaration.includes('changesResults'))
    .map(([, name]) => name!)
    .sort();

void main();
