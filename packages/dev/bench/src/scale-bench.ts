/** `node bin/scale.mjs`: thousands of agents or proxies at three servers with ACLs and TLS. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { eventually, type WaitOptions } from '@tribune/testkit';
import { TRIBUNE } from './agents/comparison';
import { Datacenter } from './scale/datacenter';
import { VirtualPool } from './scale/gossip/virtual-pool';
import { Measurements, TABLE_HEAD } from './scale/measurement';
import type { Plan } from './scale/plan';
import { SCENARIOS, type Run } from './scale/scenarios';
import { seed } from './scale/seed';
import { Zones } from './scale/zones';

const USAGE = `Three real servers with ACLs and TLS, and one of:
  --agents N          virtual client agents
  --real-agents N     real client agents with the same work, for calibration
  --proxies N         virtual Envoy proxies
Options:
  --instances 20      service instances of each agent
  --unseeded          virtual agents register all instances themselves, instead of finding them in the catalog
  --only a,b          scenarios after the start: ${SCENARIOS.slice(1)
    .map(({ name }) => name)
    .join(', ')}
  --idle 15           seconds of the idle scenario
  --limit 900         seconds after which the run gives up
  --port 21700        the first of four ports
  --bin COMMAND       Tribune; default: the build of this repository
  --keep              keeps the directory with the logs
The exit code is 1 if a scenario has not ended, or if the load has caused an election, a false failure or a lost session.
`;

const OPTIONS = {
  agents: { type: 'string' },
  'real-agents': { type: 'string' },
  proxies: { type: 'string' },
  instances: { type: 'string', default: '20' },
  only: { type: 'string', default: SCENARIOS.map(({ name }) => name).join() },
  idle: { type: 'string', default: '15' },
  limit: { type: 'string', default: '900' },
  port: { type: 'string', default: '21700' },
  bin: { type: 'string', default: TRIBUNE },
  unseeded: { type: 'boolean', default: false },
  keep: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
} as const;

const KINDS = { agents: 'virtual-agents', 'real-agents': 'real-agents', proxies: 'proxies' } as const;
/** This pause separates the scenarios, so that each begins with calm servers. */
const SETTLE_MS = 2_000;

function stop(problem: string): never {
  console.error(`${problem}\n\n${USAGE}`);
  process.exit(2);
}

function count(name: string, text: string | undefined): number {
  return /^[1-9]\d*$/.test(text ?? '') ? Number(text) : stop(`--${name}: "${text}" is not a positive whole number`);
}

export async function main(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({ args: [...argv], options: OPTIONS });
  if (values.help) return void process.stdout.write(USAGE);
  const [kind, other] = (['agents', 'real-agents', 'proxies'] as const).filter((name) => values[name] !== undefined);
  if (!kind || other) stop('Give exactly one of --agents, --real-agents and --proxies.');
  const only = values.only.split(',');
  const unknown = only.find((name) => !SCENARIOS.some((scenario) => scenario.name === name));
  if (unknown !== undefined) stop(`--only: there is no scenario "${unknown}"`);
  const times = { idleMs: count('idle', values.idle) * 1_000, limitMs: count('limit', values.limit) * 1_000 };
  const plan: Plan = {
    kind: KINDS[kind],
    members: count(kind, values[kind]),
    instancesPerAgent: count('instances', values.instances),
    firstPort: count('port', values.port),
    program: values.bin,
    directory: mkdtempSync(join(tmpdir(), 'tribune-scale-')),
  };
  const run = runOf(plan, await Datacenter.create(plan), times);
  cleanUpAtExit(run, values.keep);
  await run.datacenter.start();
  await seed(plan, (await run.datacenter.leader()).host, kind === 'agents' && !values.unseeded);
  const instances = kind === 'proxies' ? '' : ` with ${plan.members * plan.instancesPerAgent} instances`;
  console.log(
    `${plan.members} ${plan.kind.replace('-', ' ')}${instances}, prepared in ${(performance.now() / 1_000).toFixed(0)} s\n\n${TABLE_HEAD}`,
  );
  process.exit((await playAll(run, ['start', ...only])) ? 0 : 1);
}

async function playAll(run: Run, names: readonly string[]): Promise<boolean> {
  const measurements = new Measurements(run);
  let areCalm = true;
  for (const scenario of SCENARIOS.filter(({ name }) => names.includes(name))) {
    await pause(SETTLE_MS);
    const { row, isCalm, hasEnded } = await measurements.take(scenario);
    console.log(row);
    if (!hasEnded) return false;
    areCalm &&= isCalm;
  }
  return areCalm;
}

function runOf(
  plan: Plan,
  datacenter: Datacenter,
  { idleMs, limitMs }: { readonly idleMs: number; readonly limitMs: number },
): Run {
  const zones = new Zones(plan);
  const waiting = (): WaitOptions => ({ timeoutMs: limitMs - performance.now() });
  const allHaveSeen = async (change: number): Promise<void> => {
    let done = 0;
    const isDone = async (): Promise<boolean> => (done = (await zones.progress(change)).done) === zones.members;
    await eventually('all members', isDone, { ...waiting(), details: () => `${done} of ${zones.members} are done` });
  };
  const pool = plan.kind === 'virtual-agents' ? new VirtualPool(plan) : undefined;
  return { plan, datacenter, zones, pool, idleMs, victims: new Set(), waiting, allHaveSeen };
}

function cleanUpAtExit({ plan, zones, datacenter }: Run, keepsDirectory: boolean): void {
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => process.exit(130));
  process.on('exit', () => {
    zones.kill();
    for (const server of datacenter.servers) void server.kill();
    if (keepsDirectory) console.log(`\nThe logs are in ${plan.directory}.`);
    else rmSync(plan.directory, { recursive: true, force: true, maxRetries: 10 });
  });
}
