/** What one client's flood does to another client. */
import { setTimeout as pause } from 'node:timers/promises';
import type { Cluster } from '../agents/cluster';
import { Bystander } from './bystander';
import { type Flood, type FloodName, FLOODS } from './flood-kinds';
import type { Program } from './programs';
import { apiOf, onStages, type Stage, TOKENS } from './stage';
import { failuresOf } from './tables';

export type FloodSizes = Readonly<Record<'seconds' | 'warm-up' | 'rest', number>>;
/** After ten seconds of rest, Tribune would go idle and lose its warm-up. */
export const FLOOD_SIZES: FloodSizes = { seconds: 8, 'warm-up': 4, rest: 5 };

export interface FloodOutcome {
  /** It is that of the bystander. */
  readonly p99Ms: number;
  /** This many of the flood's requests were served per second. */
  readonly rate: number | undefined;
  readonly incidents: readonly string[];
}

export interface FloodResults {
  readonly outcomes: ReadonlyMap<FloodName, FloodOutcome>;
  readonly incidents: readonly string[];
  /** It is that of the largest server. */
  readonly peakMiB: number;
}

export function compareFloods(
  programs: readonly Program[],
  only: readonly FloodName[],
  sizes: FloodSizes,
): Promise<FloodResults[]> {
  return onStages(programs, 2, async (stage) => {
    const { clients, servers } = stage.cluster;
    const bystander = new Bystander(apiOf(clients[1]!, TOKENS.bystander));
    const outcomes = new Map<FloodName, FloodOutcome>();
    for (const name of only) await FLOODS[name].prepare?.(stage);
    await apiOf(clients[0]!, TOKENS.application).read('/acl/token/self');
    await bystander.warmUp(sizes['warm-up']);
    for (const name of only) outcomes.set(name, await measure(FLOODS[name], stage, bystander, sizes));
    const incidents = [...outcomes.values()].flatMap((outcome) => outcome.incidents);
    return { outcomes, incidents, peakMiB: Math.max(...servers.map((server) => server.peakMiB())) };
  });
}

async function measure(
  { row, apply }: Flood,
  stage: Stage,
  bystander: Bystander,
  sizes: FloodSizes,
): Promise<FloodOutcome> {
  const firstTerm = await termOf(stage.cluster);
  const warmUp = await apply(stage.toolsFor(sizes['warm-up']), stage);
  await pause(1_000 * sizes.rest);
  const [load, { p99Ms, failed, hasKeptLock }] = await bystander.during(() =>
    apply(stage.toolsFor(sizes.seconds), stage),
  );
  await pause(1_000 * sizes.rest);
  const incidents = [
    ...failuresOf(`warm-up of ${row}`, warmUp?.failed ?? 0),
    ...failuresOf(row, load?.failed ?? 0, 'requests of the flood'),
    ...failuresOf(row, failed, 'requests of the other client'),
    ...(load?.count === 0 ? [`${row}: no request of the flood was served`] : []),
    ...(hasKeptLock ? [] : [`${row}: the other client lost its lock`]),
    ...((await termOf(stage.cluster)) > firstTerm ? [`${row}: there was an election`] : []),
  ];
  return { p99Ms, rate: load?.rate, incidents };
}

/** Returns the highest Raft term. It fails if a server has ended. */
async function termOf({ servers }: Cluster): Promise<number> {
  type Self = { readonly Stats: { readonly raft: { readonly term: string } } };
  const all = await Promise.all(servers.map((server) => apiOf(server).read<Self>('/agent/self')));
  return Math.max(...all.map(({ Stats }) => Number(Stats.raft.term)));
}
