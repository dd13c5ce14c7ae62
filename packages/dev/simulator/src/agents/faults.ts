import type { SimAgent } from './agent';
import { rollBack } from './backups';
import type { Cluster } from './cluster';
import { blockConnections, connectionsOf } from './connections';
import { DividedAgent, type ComponentName } from './divided-agent';
import type { Outage } from './history';
import { registerLocalService } from './provision';
import type { Workload } from './workloads/workload';

const HOUR_MS = 3_600_000;
/** A fault is about as long as an election, as the detection of a failure, or longer than an agent has to react to it. */
const SPANS_MS: readonly (readonly [min: number, max: number])[] = [
  [10, 2_000],
  [2_000, 30_000],
  [30_000, 70_000],
];
/** The end of a run cuts a fault short, but not below this time. */
const SPAN_MS_MIN = 5_000;
/** The checkers expect little of the time between a backup and its restore, so it is short. */
const BACKUP_AGE_MS_MAX = 5_000;

/** One fault of one agent, from its start until its repair. */
interface Strike {
  readonly cluster: Cluster;
  readonly victim: SimAgent;
  readonly workload: Workload;
  readonly spanMs: number;
}

type Fault = (strike: Strike) => Promise<void>;

/** The victim does not run during this fault. */
const outage =
  (kind: Outage['kind'], fault: Fault): Fault =>
  async (strike) => {
    const { timeline } = strike.cluster;
    const recorded: Outage = { agent: strike.victim.name, kind, fromMs: timeline.nowMs, toMs: Infinity };
    strike.workload.history.outages.push(recorded);
    await fault(strike);
    recorded.toMs = timeline.nowMs;
  };

const restartAfter =
  (end: (victim: SimAgent) => unknown): Fault =>
  async ({ cluster, victim, spanMs }) => {
    await end(victim);
    await cluster.timeline.sleep(spanMs);
    victim.start();
  };

/** `begin` returns what undoes it. */
const lasting =
  (begin: (strike: Strike) => readonly (() => void)[]): Fault =>
  async (strike) => {
    const repairs = begin(strike);
    await strike.cluster.timeline.sleep(strike.spanMs);
    for (const repair of repairs) repair();
  };

/** Cuts the links between the victim and some other agents, in the directions given. */
const partition = (from: (strike: Strike) => readonly SimAgent[], directions: readonly ('in' | 'out')[]): Fault =>
  lasting((strike) => {
    const { cluster, victim } = strike;
    const others = from(strike).filter((other) => other !== victim);
    cluster.timeline.log('fault', `${victim.name} is cut from ${others.map(({ name }) => name).join()}`);
    return others.flatMap(({ machine }) =>
      directions.map((way) =>
        way === 'in' ? cluster.network.cut(machine, victim.machine) : cluster.network.cut(victim.machine, machine),
      ),
    );
  });

const everyone = ({ cluster }: Strike): readonly SimAgent[] => cluster.agents;

/** This strikes one component of a victim whose components run apart. */
const ofComponent = (
  begin: (program: SimAgent, name: ComponentName, victim: DividedAgent, cluster: Cluster) => () => unknown,
): Fault =>
  outage('down', async ({ cluster, victim, spanMs }) => {
    if (!(victim instanceof DividedAgent)) return;
    const name = cluster.timeline.pick(victim.names);
    cluster.timeline.log('fault', `it strikes ${name} of ${victim.name}`);
    const repair = begin(victim.component(name), name, victim, cluster);
    await cluster.timeline.sleep(spanMs);
    await repair();
  });

const COMPONENT_FAULTS = {
  'killed-component': ofComponent(({ process }, name, victim) => {
    process.kill();
    return () => victim.replace(name);
  }),
  'replaced-component': ofComponent((program, name, victim) => {
    const stopped = program.stop();
    return () => stopped.then(() => victim.replace(name));
  }),
  'paused-component': ofComponent(({ process }) => {
    process.pause();
    return () => process.resume();
  }),
  'cut-off-component': ofComponent(({ machine }, _name, victim, { network, agents }) => {
    const others = [...agents, ...victim.names.map((name) => victim.component(name))];
    const repairs = others.flatMap((other) => [
      network.cut(machine, other.machine),
      network.cut(other.machine, machine),
    ]);
    return () => repairs.forEach((repair) => repair());
  }),
} satisfies Record<string, Fault>;

/** These let some connections between two machines work while others do not. */
const CONNECTION_FAULTS = {
  'no-new-connections': lasting(({ cluster, victim }) => blockConnections(cluster, victim, cluster.agents)),
  'stalled-connections': lasting(({ cluster: { agents, timeline }, victim }) =>
    connectionsOf(victim, agents).flatMap((socket) => (timeline.random.next() < 0.4 ? [socket.stall()] : [])),
  ),
} satisfies Record<string, Fault>;

const FAULTS = {
  crash: outage(
    'down',
    restartAfter((victim) => victim.process.kill()),
  ),
  'power-failure': outage(
    'down',
    restartAfter(({ machine }) => machine.losePower()),
  ),
  restart: outage(
    'down',
    restartAfter((victim) => victim.stop()),
  ),
  'lost-disk': outage('lost disk', async (strike) => {
    await restartAfter(({ machine }) => machine.replaceDisk())(strike);
    await registerLocalService(strike.cluster, strike.victim);
  }),
  pause: outage(
    'down',
    lasting(({ victim }) => {
      victim.process.pause();
      return [() => victim.process.resume()];
    }),
  ),
  /** The process keeps standing still for moments, as with a CPU quota, so what it receives comes in bursts. */
  async stutter({ cluster: { timeline }, victim: { process }, spanMs }) {
    for (const endMs = timeline.nowMs + spanMs; timeline.nowMs < endMs; await timeline.sleep(timeline.between(5, 50))) {
      process.pause();
      await timeline.sleep(timeline.between(20, 300));
      process.resume();
    }
  },
  suspension: outage('down', ({ victim, spanMs }) => victim.machine.suspend(spanMs)),
  isolation: partition(everyone, ['in', 'out']),
  'deaf-agent': partition(everyone, ['in']),
  'mute-agent': partition(everyone, ['out']),
  'lost-servers': partition(({ cluster }) => cluster.servers, ['in', 'out']),
  'broken-link': partition(
    ({ cluster, victim }) => [cluster.timeline.pick(cluster.servers.filter((one) => one !== victim))],
    ['in', 'out'],
  ),
  'packet-loss': lasting(({ cluster: { network, timeline } }) => {
    network.loss = timeline.between(0.02, 0.2);
    return [() => (network.loss = 0)];
  }),
  'slow-disk': lasting(({ cluster, victim: { machine } }) => {
    machine.disk.slowness = cluster.timeline.between(20, 500);
    return [() => (machine.disk.slowness = 1)];
  }),
  'clock-jump': lasting(({ cluster, victim: { machine } }) => {
    machine.skewClock(cluster.timeline.between(-HOUR_MS, HOUR_MS));
    return [() => machine.skewClock(0)];
  }),
  restore: ({ workload, spanMs }) => rollBack(workload, Math.min(spanMs, BACKUP_AGE_MS_MAX)),
  ...CONNECTION_FAULTS,
  ...COMPONENT_FAULTS,
} satisfies Record<string, Fault>;

export type FaultName = keyof typeof FAULTS;
export const FAULT_NAMES = Object.keys(FAULTS) as readonly FaultName[];
export const isOfComponent = (name: string): boolean => name in COMPONENT_FAULTS;
/** The previous release stops committing under these faults, so a run has them only if all agents are of this one. */
export const stallsWrites = (name: string): boolean => name in CONNECTION_FAULTS || name === 'stalled-leader';

/**
 * Injects faults of these kinds until `endMs`, each at least once, and returns when all are repaired.
 * Up to three agents suffer at a time,
 * so even the quorum can be lost. Only one disk is lost in a run, because two could hold the only copies of a write.
 */
export async function injectFaults(
  cluster: Cluster,
  workload: Workload,
  kinds: readonly FaultName[],
  endMs: number,
): Promise<void> {
  const { timeline } = cluster;
  // Even a short run has a fault.
  const calmMsMax = Math.min(20_000, (endMs - timeline.nowMs) / 2);
  const struck = new Set<SimAgent>();
  const injected = new Set<FaultName>();
  const isOwed = (kind: FaultName): boolean => !injected.has(kind);
  const strikeAgain = async (): Promise<void> => {
    for (;;) {
      await timeline.sleep(timeline.between(0, calmMsMax));
      const hasLostDisk = workload.history.outages.some(({ kind }) => kind === 'lost disk');
      const left = kinds.filter((kind) => kind !== 'lost-disk' || !hasLostDisk);
      if ((timeline.nowMs >= endMs && !left.some(isOwed)) || left.length === 0) return;
      const name = timeline.pick(left.some(isOwed) ? left.filter(isOwed) : left);
      injected.add(name);
      const fits = (agent: SimAgent): boolean =>
        !struck.has(agent) && (!isOfComponent(name) || agent instanceof DividedAgent);
      const victim = timeline.pick([...cluster.agents, ...cluster.servers].filter(fits));
      if (!victim) throw new Error(`${name} needs --with apart`);
      const spanMs = Math.min(
        timeline.between(...timeline.pick(SPANS_MS)),
        Math.max(SPAN_MS_MIN, endMs - timeline.nowMs),
      );
      struck.add(victim);
      timeline.log('fault', `${name} of ${victim.name} for ${Math.round(spanMs)} ms`);
      await FAULTS[name]({ cluster, victim, workload, spanMs });
      timeline.log('fault', `${name} of ${victim.name} is over`);
      struck.delete(victim);
    }
  };
  await Promise.all(Array.from({ length: 1 + timeline.random.integer(3) }, strikeAgain));
}
