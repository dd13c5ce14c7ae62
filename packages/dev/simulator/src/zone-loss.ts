/** Does a cluster survive the loss of the leader's zone at any moment of an upgrade? */
import { noFaults } from './faults/profiles';
import { verdictOf, worldOf, type Outcome } from './simulate';
import { Client } from './workload/client';
import { labelled, SimAutopilot, type ServerLabels } from './world/sim-autopilot';
import type { SimServer } from './world/sim-server';

const ZONES = ['a', 'b', 'c'] as const;
/** One voter and one standby in each zone; then comes one server of the new version. */
const OLD_SERVERS = 6;
const PROFILE = { ...noFaults, servers: 3, spareServers: 6, clients: 2, snapshotThreshold: 1_000, delayMsMax: 5 };
const STEP_MS = 50;
/** Long enough for the whole upgrade. Votes are exchanged twice: before and after the leader gives up its own. */
const UPGRADE_MS = 5_000;
const EXCHANGES = 2;
const LOOK_MS = 5;
const DELAY_MS_MAX = 100;
const GOSSIP_MS_MAX = 1_500;
const LOST_MS_MAX = 8_000;
const END_MS = 20_000;

/** Enough for an election. A lost quorum lasts until the zone returns. */
export const OUTAGE_MS_MAX = 1_400;

export interface ZoneLoss {
  readonly outcome: Outcome;
  /** The longest time without an acknowledged write. */
  readonly outageMs: number;
  /** In the end, when the zone has returned. */
  readonly voters: readonly string[];
}

type World = ReturnType<typeof worldOf>;

/** The same seed gives the same history. */
export async function loseZoneDuringUpgrade(seed: number): Promise<ZoneLoss> {
  const world = worldOf(seed, PROFILE, undefined);
  const { servers, clock, random, recovery, invariants, injector } = world;
  const autopilot = new SimAutopilot(clock);
  await autopilot.start();
  await world.bootstrap();
  for (const server of servers) autopilot.runOn(server);
  await recovery.registerNode();
  for (const server of servers) await label(world, server);
  for (const old of servers.slice(0, OLD_SERVERS)) autopilot.joined(old);
  let isOver = false;
  for (let i = 0; i < PROFILE.clients; i++) void new Client(i, world).run(() => isOver);
  await clock.elapse(2_000);

  for (const newer of servers.slice(OLD_SERVERS)) autopilot.joined(newer);
  atSomeStep(world, (leader) => {
    const { zone } = labelsOf(servers, leader);
    const lost = servers.filter((server) => labelsOf(servers, server).zone === zone);
    for (const server of lost) {
      server.crash();
      clock.setTimer(random.next() * GOSSIP_MS_MAX, () => !server.isOn && autopilot.failed(server));
    }
    clock.setTimer(GOSSIP_MS_MAX + random.next() * LOST_MS_MAX, () => {
      for (const server of lost)
        void server.start().then(() => {
          autopilot.runOn(server);
          autopilot.joined(server);
        });
    });
  });
  const outageMs = await longestOutage(world);
  isOver = true;
  injector.end();
  const isAlive = await recovery.recovers();
  const { voters } = world.leader()!.core!.status().configuration;
  return { outcome: verdictOf(world, isAlive && !invariants.violation), outageMs, voters: voters.map(({ id }) => id) };
}

/** Before, between or soon after the exchanges of votes; at the latest when the upgrade is over. */
function atSomeStep({ clock, random, leader }: World, run: (leader: SimServer) => void): void {
  const exchanges = random.integer(EXCHANGES + 1);
  const dueMs = clock.monotonicMs() + UPGRADE_MS;
  const voters = new Set<string>();
  const look = (): void => {
    const now = leader();
    if (now?.core)
      voters.add(
        now.core
          .status()
          .configuration.voters.map(({ id }) => id)
          .join(),
      );
    if (now && (voters.size > exchanges || clock.monotonicMs() >= dueMs))
      clock.setTimer(random.next() * DELAY_MS_MAX, () => run(now));
    else clock.setTimer(LOOK_MS, look);
  };
  look();
}

async function longestOutage(world: World): Promise<number> {
  let [longestMs, sinceMs] = [0, 0];
  for (let passedMs = 0; passedMs < END_MS && !world.invariants.violation; passedMs += STEP_MS) {
    let isServed = false;
    const leader = world.leader();
    if (leader) void world.recovery.write(leader).then((isDone) => (isServed = isDone));
    await world.clock.elapse(STEP_MS);
    sinceMs = isServed ? 0 : sinceMs + STEP_MS;
    longestMs = Math.max(longestMs, sinceMs);
  }
  return longestMs;
}

function labelsOf(servers: readonly SimServer[], server: SimServer): ServerLabels {
  const at = servers.indexOf(server);
  return { zone: ZONES[at % ZONES.length]!, version: at < OLD_SERVERS ? '1' : '2' };
}

async function label({ leader, clock, servers }: World, server: SimServer): Promise<void> {
  const command = labelled(server, labelsOf(servers, server));
  for (let isDone = false; !isDone;) {
    void leader()
      ?.node?.propose(command)
      .then(({ kind }) => (isDone ||= kind === 'applied'));
    await clock.elapse(STEP_MS);
  }
}
