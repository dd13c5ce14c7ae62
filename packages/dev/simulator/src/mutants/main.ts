import { parseArgs } from 'node:util';
import { integer, oneOf, say } from '../agents/arguments';
import { culpritsAmong } from './culprits';
import { failsPackageTests } from './package-tests';
import { shuffledMutants, type Mutant } from './sample';
import { TrialRunner } from './trial-runner';
import { TRIALS } from './trials';

const NAMES = Object.keys(TRIALS);
/** Mutants that have survived a trial rarely fail the next one, so this many of them share a run. */
const SURVIVORS_PER_RUN = 24;

const USAGE = `sim mutants --count 100 [--seed 1]   plants random faults in the compiled code, and reports those that survive
sim mutants --only ID,ID             plants these
    --list                           only prints them
    --trials everyday,rebuild        only these runs, of: ${NAMES.join(', ')}
    --group 3                        how many share the first run that reaches them
    --skip-tests                     does not run the packages' tests on the survivors
    --journal file                   notes each run, and repeats none that it has; use a new file after a build
`;

const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const;
const OPTIONS = {
  count: text,
  seed: text,
  only: text,
  trials: text,
  group: text,
  journal: text,
  list: flag,
  'skip-tests': flag,
};

async function main(): Promise<void> {
  const { values } = parseArgs({ options: OPTIONS });
  if (!values.count && !values.only) return void process.stdout.write(USAGE);
  const all = shuffledMutants(integer('seed', values.seed) ?? 1);
  const sample = values.only?.split(',').map((id) => named(all, id)) ?? all.slice(0, integer('count', values.count));
  if (values.list) return sample.forEach(({ id, description }) => say(`${id} ${description}`));
  const trials =
    values.trials
      ?.split(',')
      .filter(Boolean)
      .map((name) => oneOf(NAMES, 'trial', name)) ?? NAMES;
  const runner = new TrialRunner(all, values.journal);
  const survivors = new Map(sample.map((mutant) => [mutant, { isReached: false }]));
  for (const trial of trials) await eliminate(runner, trial, survivors, integer('group', values.group) || 3);
  for (const [mutant, { isReached }] of survivors) {
    const tests = values['skip-tests']
      ? ''
      : `, and ${failsPackageTests(mutant) ? 'fails' : 'SURVIVES'} its package's tests`;
    say(`${mutant.id} ${mutant.description}\n  ${isReached ? 'survives' : 'is not reached by'} the simulator${tests}`);
  }
  const { cpuSeconds } = runner;
  say(JSON.stringify({ possible: all.length, mutants: sample.length, survivors: survivors.size, cpuSeconds }));
}

/** Removes the survivors that a trial finds. Those in code that it never executes cost nothing. */
async function eliminate(
  runner: TrialRunner,
  trial: string,
  survivors: Map<Mutant, { isReached: boolean }>,
  groupSize: number,
): Promise<void> {
  if (survivors.size === 0) return;
  const reached = new Set((await runner.baseline(trial)).reached);
  const suspects = [...survivors.keys()].filter(({ id }) => reached.has(id));
  const isTried = (mutant: Mutant): boolean => survivors.get(mutant)!.isReached;
  const untried = suspects.filter((mutant) => !isTried(mutant));
  const groups = [...groupsOf(untried, groupSize), ...groupsOf(suspects.filter(isTried), SURVIVORS_PER_RUN)];
  for (const mutant of untried) survivors.set(mutant, { isReached: true });
  for (const group of groups) {
    const culprits = culpritsAmong(group, (part) => runner.findingWith(trial, part));
    for await (const [mutant, finding] of culprits) {
      survivors.delete(mutant);
      say(`${mutant.id} ${mutant.description}\n  is found by ${trial}: ${finding.split('\n')[0]}`);
    }
  }
}

const groupsOf = <T>(items: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size));

function named(all: readonly Mutant[], id: string): Mutant {
  const mutant = all.find((one) => one.id === id);
  if (!mutant) throw new Error(`the compiled code has no mutant ${id}`);
  return mutant;
}

void main();
