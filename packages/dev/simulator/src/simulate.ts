import { seededRandom } from '@tribune/platform';
import { plantBug } from '@tribune/raft-core/testing';
import { RecoveryCheck } from './recovery-check';
import { Invariants } from './checkers/invariants';
import { checkKvLinearizability } from './checkers/kv-linearizability';
import { isCoreBug, WORLD_BUGS, type Bug } from './faults/planted-bugs';
import type { Profile } from './faults/profiles';
import { Figure8 } from './faults/figure-8';
import { Phases } from './faults/phases';
import { FaultInjector } from './faults/fault-injector';
import { SimNetwork } from './world/sim-network';
import { SimServer } from './world/sim-server';
import { VirtualClock } from './world/virtual-clock';
import { Client } from './workload/client';
import { Expiries } from './workload/expiries';
import { History } from './workload/history';

export interface Figures {
  readonly operations: number;
  readonly elections: number;
  /** Completed membership changes. */
  readonly changes: number;
  /** Sessions that expired. */
  readonly expiries: number;
  readonly virtualMs: number;
}

export type Outcome =
  | ({ readonly kind: 'passed' } & Figures)
  | {
      readonly kind: 'unsafe' | 'stuck' | 'failed' | 'nonlinearizable' | 'undecided';
      readonly what: string;
    };

/** Simulates one history: requests under faults, then recovery, then verification. The same seed gives the same history. */
export async function simulate(seed: number, profile: Profile, bug?: Bug): Promise<Outcome> {
  const removeBug = bug !== undefined && isCoreBug(bug) ? plantBug(bug) : undefined;
  try {
    const world = worldOf(seed, profile, bug);
    await run(world);
    return verdictOf(world, await endFaults(world));
  } catch (error) {
    // A failed assertion in the core counts as well: production stops there.
    return { kind: 'failed', what: error instanceof Error ? error.message : String(error) };
  } finally {
    removeBug?.();
  }
}

type World = ReturnType<typeof worldOf>;

/** Servers, network and checkers before the start. */
export function worldOf(seed: number, profile: Profile, wanted: Bug | undefined) {
  const clock = new VirtualClock();
  const random = seededRandom(seed);
  const invariants = new Invariants();
  const { loss, duplicate, delayMsMax } = profile;
  const network = new SimNetwork({ loss, duplicate, delayMsMax }, clock, random);
  const bug = WORLD_BUGS.find((each) => each === wanted);
  const history = new History(clock);
  const expiries = new Expiries(history, clock, profile, (what) => invariants.violated(what));
  invariants.onFirstApplied = (index, command) => expiries.applies(index, command);
  const machine = { clock, random, network, profile, bug, invariants, expiries };
  const servers = Array.from(
    { length: profile.servers + profile.spareServers },
    (_, i) => new SimServer(`s${i}`, machine),
  );
  invariants.servers = servers;
  if (profile.figure8) new Figure8(servers, network, clock, random);
  const phases = new Phases(profile, clock);
  const injector = new FaultInjector(profile, servers, network, random, (what) => invariants.violated(what));
  const world = { ...machine, phases, servers, history, injector };
  const bootstrap = async (): Promise<void> => {
    const voters = servers.slice(0, profile.servers);
    for (const server of servers) await server.start();
    for (const { node } of voters) await node!.bootstrap(voters.map(({ id }) => ({ id, address: id })));
  };
  /** The newest one, if there are several. */
  const leader = (): SimServer | undefined =>
    servers.filter(({ core }) => core?.role === 'leader').sort((a, b) => b.core!.term - a.core!.term)[0];
  return { ...world, bootstrap, leader, recovery: new RecoveryCheck(world) };
}

async function run(world: World): Promise<void> {
  const { profile, clock, invariants, injector, recovery, phases } = world;
  await world.bootstrap();
  let isOver = false;
  for (let i = 0; i < profile.clients; i++) void new Client(i, world).run(() => isOver);
  await recovery.registerNode();
  for (let leftMs = profile.seconds * 1000; leftMs > 0 && !invariants.violation;) {
    const { stepMs } = phases;
    injector.step();
    await clock.elapse(stepMs);
    leftMs -= stepMs;
  }
  isOver = true;
}

/** Ends the faults: first for a majority only, then for all. False when the cluster does not continue. */
async function endFaults({ injector, profile, recovery, invariants, random }: World): Promise<boolean> {
  if (invariants.violation) return true;
  // Only without membership changes and damaged logs is it known which servers are a majority.
  const mayLackSome = profile.membership + profile.damagedLog + profile.lostLog === 0;
  if (mayLackSome && random.next() < 0.5) {
    injector.endForMajority(profile.servers);
    if (!(await recovery.majorityRecovers())) return false;
  }
  injector.end();
  return recovery.recovers();
}

export function verdictOf(
  { invariants, servers, recovery, history, expiries, injector, clock }: World,
  isAlive: boolean,
): Outcome {
  if (invariants.violation) return { kind: 'unsafe', what: invariants.violation };
  const failure = servers.map((server) => server.failure).find((error) => error !== undefined);
  if (failure) return { kind: 'failed', what: failure.message };
  if (!isAlive) return { kind: 'stuck', what: recovery.describeState() };
  if (recovery.difference) return { kind: 'unsafe', what: recovery.difference };
  const verdict = checkKvLinearizability(history.settled(invariants.applied.values()));
  if (verdict.kind === 'undecided') return { kind: 'undecided', what: verdict.key };
  if (verdict.kind === 'violation') return { kind: 'nonlinearizable', what: `${verdict.key}: ${verdict.reason}` };
  const { operations } = verdict;
  const { elections } = invariants;
  const virtualMs = Math.round(clock.monotonicMs());
  return { kind: 'passed', operations, elections, changes: injector.changes, expiries: expiries.ended, virtualMs };
}
