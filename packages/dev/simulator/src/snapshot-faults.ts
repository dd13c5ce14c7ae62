/** Sends a snapshot to a server without data, with a fault at a selected chunk, and verifies the result. */
import { encodeCommand } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import { noFaults } from './faults/profiles';
import { worldOf } from './simulate';
import type { SimServer } from './world/sim-server';

export const SNAPSHOT_FAULTS = [
  'closed connection',
  'sender crash',
  'receiver crash',
  'repeated chunk',
  'repeated stream',
] as const;
export type SnapshotFault = (typeof SNAPSHOT_FAULTS)[number];

export interface Install {
  /** Chunks of the longest stream. */
  readonly chunks: number;
  readonly hasFault: boolean;
  /** Streams that skipped chunks which had arrived before. */
  readonly resumed: number;
  /** The error, if any. */
  readonly problem: string | undefined;
}

type World = ReturnType<typeof worldOf>;

const KEYS = 44;
const VALUE_BYTES = 120;
/** Until the crashed server runs again. */
const DOWN_MS = 100;
const STEP_MS = 20;
const SETTLED_MS = 300;
/** Until the first stream reaches the chunk. */
const STREAM_MS_MAX = 10_000;

/** `at`: number of the chunk, from 1; without it there is no fault. */
export async function install(seed: number, fault: SnapshotFault, at?: number): Promise<Install> {
  const world = worldOf(seed, { ...noFaults, snapshotThreshold: 8 }, undefined);
  const { network, recovery, clock } = world;
  const { leader, newServer } = await clusterWithNewServer(world);
  let chunks = 0;
  let hasFault = false;
  network.snapshots.beforeChunk = ({ to }, number) => {
    if (to === newServer.id) chunks = Math.max(chunks, number);
    if (to !== newServer.id || hasFault || number !== at) return 1;
    hasFault = true;
    return inject(world, fault, leader, newServer);
  };
  if (fault === 'repeated stream') network.faults = { ...network.faults, duplicate: 1 };
  // It applies its committed entries first, which takes simulated time.
  void newServer.start();
  for (let waited = 0; !hasFault && at !== undefined && waited < STREAM_MS_MAX; waited += STEP_MS)
    await clock.elapse(STEP_MS);
  await clock.elapse(2 * DOWN_MS);
  const recovers = await recovery.recovers();
  return { chunks, hasFault, resumed: network.snapshots.resumed, problem: problemOf(world, recovers) };
}

/** A cluster with a state of several chunks and a short log, and a server without data. */
async function clusterWithNewServer(world: World): Promise<{ leader: SimServer; newServer: SimServer }> {
  const { recovery, clock, servers } = world;
  await world.bootstrap();
  if (!(await recovery.registerNode())) throw new Error('no leader was elected without faults');
  const leader = world.leader()!;
  const newServer = servers.find((server) => server !== leader)!;
  newServer.crash();
  for (let key = 0; key < KEYS; key++) {
    const value = Buffer.alloc(VALUE_BYTES, `${key} `);
    const command = encodeCommand({
      type: 'kv',
      operation: { verb: 'set', key: inDefaultTenant(`key${key}`), value, flags: 0n },
    });
    void leader.node!.propose(command);
  }
  // Written, and compacted after a snapshot.
  await clock.elapse(SETTLED_MS);
  return { leader, newServer };
}

/** How often the chunk is sent. */
function inject({ network, clock }: World, fault: SnapshotFault, leader: SimServer, newServer: SimServer): number {
  const restart = (server: SimServer): void => {
    server.crash();
    clock.setTimer(DOWN_MS, () => void server.start());
  };
  if (fault === 'closed connection') {
    network.cut(leader.id, newServer.id);
    clock.setTimer(DOWN_MS, () => network.healAll());
  }
  if (fault === 'sender crash') restart(leader);
  if (fault === 'receiver crash') restart(newServer);
  return fault === 'repeated chunk' ? 2 : 1;
}

function problemOf({ invariants, recovery, servers }: World, recovers: boolean): string | undefined {
  const failure = servers.map((server) => server.failure?.message).find((message) => message !== undefined);
  const stuck = recovers ? undefined : `stuck: ${recovery.describeState()}`;
  return invariants.violation ?? recovery.difference ?? failure ?? stuck;
}

export interface SnapshotSurvey {
  readonly fault: SnapshotFault;
  readonly seed: number;
  /** For one snapshot; all had their fault at the first attempt. */
  readonly chunks: number;
  readonly injected: number;
  readonly resumed: number;
  readonly problems: readonly string[];
}

/** Every chunk of the transfer in turn. */
export async function surveySnapshotFaults(seed: number, fault: SnapshotFault): Promise<SnapshotSurvey> {
  const { chunks } = await install(seed, fault);
  const all: Install[] = [];
  for (let at = 1; at <= chunks; at++) all.push(await install(seed, fault, at));
  return {
    fault,
    seed,
    chunks,
    injected: all.filter(({ hasFault }) => hasFault).length,
    resumed: all.filter(({ resumed }) => resumed > 0).length,
    problems: all.flatMap(({ problem }, i) => (problem === undefined ? [] : [`chunk ${i + 1}: ${problem}`])),
  };
}
