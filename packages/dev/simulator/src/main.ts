import { ADMISSION_BUGS } from '@tribune/raft-core/testing';
import { simulateAdmission } from './admission-faults';
import { BUGS, bugProfiles } from './faults/planted-bugs';
import { profileNames } from './faults/profiles';
import { LINK_FAULT_NAMES } from './faults/links';
import { search } from './search';
import { simulate } from './simulate';
import { SNAPSHOT_FAULTS, surveySnapshotFaults } from './snapshot-faults';
import { surveyLinks } from './leader-stability';
import { loseZoneDuringUpgrade, OUTAGE_MS_MAX } from './zone-loss';

const USAGE = `sim --seed 42 --profile partitions    replays one history
sim --seeds 1000 [--first 1]          searches this number of seeds with all profiles in turn (or with --profile only)
sim --soak 20000 [--first 1]          the same; after an interrupt it prints its results
    --journal file                    stores the progress, and continues there in the next run
    --bug name                        with a planted bug; searches until it is detected
sim --links 1000 [--fault name]       a minute per seed with broken links: elections and availability [--servers 5] [--seconds 60]
sim --bugs                            the first seed that detects each planted bug, for the list in the tests
sim --admission 200 [--bug name]      deleted tokens and new rules for keys amid crashes and elections
sim --zones 100                       upgrades with new servers, during each of which a zone is lost
sim --snapshots 50                    a snapshot transfer with each of five faults at each of its chunks
`;

const SEEDS_MAX = 1000;

type Option = (name: string) => string | undefined;

async function main(argv: readonly string[]): Promise<void> {
  const option: Option = (name) => {
    const at = argv.indexOf(`--${name}`);
    return at < 0 ? undefined : argv[at + 1];
  };
  const first = integer('first', option('seed') ?? option('first') ?? '1');
  const links = option('links');
  if (links !== undefined) return surveyAllLinks(option, first, integer('links', links));
  const snapshots = option('snapshots');
  if (snapshots !== undefined) return surveyAllSnapshotFaults(first, integer('snapshots', snapshots));
  const zones = option('zones');
  if (zones !== undefined) return loseZones(first, integer('zones', zones));
  const admission = option('admission');
  if (admission !== undefined) return searchAdmission(option, first, integer('admission', admission));
  if (argv.includes('--bugs')) return findAllBugs();
  const count = option('seed') === undefined ? (option('soak') ?? option('seeds')) : '1';
  if (count === undefined) return void process.stdout.write(USAGE);
  return searchSeeds(option, first, integer('seeds', count));
}

async function surveyAllLinks(option: Option, first: number, seeds: number): Promise<void> {
  const wantedFault = oneOf('fault', option('fault'), LINK_FAULT_NAMES);
  const servers = integer('servers', option('servers') ?? '5');
  const seconds = integer('seconds', option('seconds') ?? '60');
  for (const fault of wantedFault ? [wantedFault] : LINK_FAULT_NAMES)
    say(JSON.stringify(await surveyLinks(fault, servers, seconds, first, seeds)));
}

async function surveyAllSnapshotFaults(first: number, seeds: number): Promise<void> {
  for (const fault of SNAPSHOT_FAULTS) {
    let installs = 0;
    let problems = 0;
    for (let seed = first; seed < first + seeds; seed++) {
      const survey = await surveySnapshotFaults(seed, fault);
      installs += survey.injected;
      problems += survey.problems.length;
      if (survey.problems.length > 0) say(JSON.stringify(survey));
    }
    say(JSON.stringify({ fault, seeds, installs, problems }));
    if (problems > 0) process.exitCode = 1;
  }
}

async function loseZones(first: number, seeds: number): Promise<void> {
  let outageMsMax = 0;
  for (let seed = first; seed < first + seeds; seed++) {
    const loss = await loseZoneDuringUpgrade(seed);
    outageMsMax = Math.max(outageMsMax, loss.outageMs);
    if (loss.outcome.kind === 'passed' && loss.outageMs <= OUTAGE_MS_MAX) continue;
    say(JSON.stringify({ seed, ...loss }));
    process.exitCode = 1;
  }
  say(JSON.stringify({ seeds, outageMsMax }));
}

async function searchAdmission(option: Option, first: number, seeds: number): Promise<void> {
  const bug = oneOf('bug', option('bug'), ADMISSION_BUGS);
  let bad = 0;
  for (let seed = first; seed < first + seeds; seed++) {
    const run = await simulateAdmission(seed, bug);
    if (run.outcome.kind === 'passed') continue;
    say(JSON.stringify({ seed, ...run }));
    bad++;
  }
  say(JSON.stringify({ seeds, bad }));
  process.exitCode = bad === 0 ? 0 : 1;
}

/** The values for `bugSeeds` in `faults/bugProfiles.ts`. */
async function findAllBugs(): Promise<void> {
  for (const bug of BUGS) {
    let seed = 1;
    while (seed <= SEEDS_MAX && (await simulate(seed, bugProfiles[bug], bug)).kind === 'passed') seed++;
    say(seed > SEEDS_MAX ? `${bug}: not within ${SEEDS_MAX} seeds` : `${bug}: ${seed},`);
  }
}

async function searchSeeds(option: Option, first: number, count: number): Promise<void> {
  let isOver = false;
  process.once('SIGINT', () => (isOver = true));
  process.once('SIGTERM', () => (isOver = true));
  const profile = oneOf('profile', option('profile'), profileNames);
  const bug = oneOf('bug', option('bug'), BUGS);
  const sum = await search({ first, count, profile, bug, journal: option('journal') }, say, () => isOver);
  say(JSON.stringify(sum));
  process.exitCode = sum.bad === 0 ? 0 : 1;
}

const say = (line: string): void => void process.stdout.write(`${line}\n`);

function integer(what: string, text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 0) throw new Error(`${what} ${text} must be a whole number`);
  return value;
}

function oneOf<T extends string>(what: string, value: string | undefined, known: readonly T[]): T | undefined {
  if (value === undefined || (known as readonly string[]).includes(value)) return value as T | undefined;
  throw new Error(`${what} ${value} must be one of ${known.join(', ')}`);
}

void main(process.argv.slice(2));
