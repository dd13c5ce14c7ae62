import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { LAYOUTS } from '@tribune/testkit';
import { integer, oneOf, say, someOf } from './arguments';
import { buildsOf } from './builds';
import { DISASTER_NAMES } from './disasters';
import { INCIDENT_NAMES } from './discovery/simulate-discovery';
import { FAULT_NAMES } from './faults';
import { EVENT_NAMES } from './federation/simulate-federation';
import { FORMER_FAULTS, withFormerFault } from './former-faults';
import { SearchJournal, type Searched } from './journal';
import { runsFor } from './round/calibration';
import { replayOf, simulate, type FormerFault, type Run } from './run';
import { SWITCHES, switchesOf } from './variation/switches';

const NAMES = [...FAULT_NAMES, ...DISASTER_NAMES];

const USAGE = `sim agents --seeds 100 [--first 1]   searches seeds; each has its own mix of faults
sim agents --seed 42 [--log]         replays one; --log prints the faults and the logs of all agents
    --journal file                   notes each seed with its commit, and skips those that it has: an interrupted search continues
    --seconds 120                    how long faults are injected
    --layout apart                   instead of the seed's own, one of: ${LAYOUTS.join(', ')}
    --with upgrade,audit             instead of the seed's own switches, of: ${SWITCHES.join(', ')}
    --build COMMIT                   tests that commit, or the built checkout at that absolute path, instead of this one
    --previous COMMIT                an upgrade begins on that build instead of the newest release
    --faults crash,pause             only these, of: ${NAMES.join(', ')}
sim discovery --seeds 100            holds discovery against a model of the world; it has the options above but --faults
    --seconds 30                     how long the cluster is left alone at first
    --incidents outage,restore       these in this order, of: ${INCIDENT_NAMES.join(', ')}
sim federation --seeds 100           the same for a primary, a secondary and a peer
    --events rebuilt-primary         these in this order, of: ${EVENT_NAMES.join(', ')}
sim years --seeds 10                 lets three years pass in a federation, while OpenSSL judges every certificate
sim agents --calibrate all           puts former faults back, and searches each in --seeds 10, of: ${Object.keys(FORMER_FAULTS).join(', ')}
    --round 42                       searches in the planned runs of that round instead
`;

const text = { type: 'string' } as const;
const OPTIONS = {
  seed: text,
  seeds: text,
  first: text,
  seconds: text,
  layout: text,
  with: text,
  build: text,
  previous: text,
  faults: text,
  discovery: { type: 'boolean' },
  incidents: text,
  federation: { type: 'boolean' },
  events: text,
  years: { type: 'boolean' },
  calibrate: text,
  round: text,
  journal: text,
  log: { type: 'boolean' },
} as const;

/** Each run leaves tens of MiB behind, so a long search uses a new process for this many seeds. */
const SEEDS_PER_PROCESS = 10;
/** Seeds of the default length hang if they take this long, even on a busy machine. */
const BATCH_MS_MAX = 3_600_000;
const INTERRUPTS = new Set(['SIGINT', 'SIGTERM', 'SIGHUP']);

async function main(): Promise<void> {
  const { values } = parseArgs({ options: OPTIONS });
  if (values.calibrate) {
    const [round, from] = [integer('round', values.round), integer('first', values.first) ?? 1];
    const seeds = Array.from({ length: integer('seeds', values.seeds) ?? 10 }, (_, at) => from + at);
    return calibrate(values.calibrate, (fault) =>
      round === undefined ? seeds.map((seed) => ({ switches: [], ...fault, seed })) : runsFor(fault, round),
    );
  }
  const count = values.seed === undefined ? integer('seeds', values.seeds) : 1;
  if (count === undefined) return void process.stdout.write(USAGE);
  const first = integer('seed', values.seed ?? values.first) ?? 1;
  const faults = values.faults?.split(',').map((name) => oneOf(NAMES, 'fault', name));
  const shared = {
    seconds: integer('seconds', values.seconds),
    layout: values.layout === undefined ? undefined : oneOf(LAYOUTS, 'layout', values.layout),
    faults,
    switches: someOf(SWITCHES, 'switch', values.with),
    builds: { current: values.build, previous: values.previous },
    incidents: someOf(INCIDENT_NAMES, 'incident', values.incidents),
    events: someOf(EVENT_NAMES, 'event', values.events),
    isFederation: values.federation,
    isYears: values.years,
    isDiscovery: values.discovery,
    print: values.log ? say : undefined,
  };
  if (count > SEEDS_PER_PROCESS) return searchInBatches(first, first + count, shared, values.journal);
  const journal = new SearchJournal(values.journal);
  let bad = 0;
  for (let seed = first; seed < first + count; seed++) {
    const { problems } = journal.find(seed) ?? (await search(completed({ seed, ...shared }), journal));
    for (const problem of problems) say(`  ${problem}`);
    if (problems.length > 0) bad++;
  }
  say(JSON.stringify({ first, seeds: count, bad }));
  process.exitCode = bad === 0 ? 0 : 1;
}

/** Lets the seed choose the switches if none are given, and builds the commits that the run needs. */
function completed(run: Run): Run {
  const switches = run.switches ?? (run.isYears ? [] : switchesOf(run.seed));
  return { ...run, switches, builds: buildsOf(run.builds ?? {}, switches.includes('upgrade')) };
}

/** With a journal, a seed that crashes its process or never ends is noted as a failure, and the search goes on after it. */
function searchInBatches(first: number, end: number, run: Omit<Run, 'seed'>, path: string | undefined): void {
  for (let seed = first; seed < end;) {
    const seeds = Array.from({ length: Math.min(SEEDS_PER_PROCESS, end - seed) }, (_, at) => seed + at);
    // Of repeated options, the last one counts.
    const args = [...process.execArgv, ...process.argv.slice(1), '--first', `${seed}`, '--seeds', `${seeds.length}`];
    const timeout = run.seconds === undefined ? BATCH_MS_MAX : undefined;
    const { status, signal, error } = spawnSync(process.execPath, args, { stdio: 'inherit', timeout });
    if (status !== 0) process.exitCode = 1;
    if (signal && (path === undefined || (!error && INTERRUPTS.has(signal)))) return;
    const journal = new SearchJournal(path);
    const lost = path === undefined ? undefined : seeds.find((one) => !journal.find(one));
    seed = (lost ?? seeds.at(-1)!) + 1;
    if (lost === undefined) continue;
    const problem = `the simulator has ended with ${error?.message ?? signal ?? `status ${status}`}`;
    journal.add({ seed: lost, problems: [problem, replayOf(completed({ ...run, seed: lost }))] });
    say(`seed ${lost} FAILED: ${problem}`);
  }
}

async function calibrate(chosen: string, runsOf: (fault: FormerFault) => readonly Run[]): Promise<void> {
  for (const name of chosen === 'all' ? Object.keys(FORMER_FAULTS) : chosen.split(',')) {
    const fault = FORMER_FAULTS[name];
    if (!fault) throw new Error(`former fault ${name} must be one of ${Object.keys(FORMER_FAULTS).join(', ')}`);
    let finding: string | undefined;
    for (const run of runsOf(fault)) {
      if (finding) break;
      const { problems } = await withFormerFault(fault, () => simulate(completed(run)));
      finding = problems.find((problem) => fault.shows.test(problem));
      say(
        `${name}, seed ${run.seed}: ${finding ? `found, ${finding}` : `missed${problems[0] ? ` (${problems[0]})` : ''}`}`,
      );
    }
    if (!finding) process.exitCode = 1;
  }
}

async function search(run: Run, journal: SearchJournal): Promise<Searched> {
  const before = process.cpuUsage();
  const { problems, trace, exceededSizes } = await simulate(run);
  const { user, system } = process.cpuUsage(before);
  const searched = { seed: run.seed, problems, trace, exceededSizes, cpuSeconds: Math.round((user + system) / 1e6) };
  journal.add(searched);
  say(`seed ${run.seed} ${problems.length === 0 ? 'passed' : 'FAILED'}${trace ? `, trace ${trace}` : ''}`);
  return searched;
}

// A run takes over uncaught errors, so it would go on without a reader.
process.stdout.on('error', () => process.exit(1));
void main();
