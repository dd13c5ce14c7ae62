import { messageOf } from '@tribune/platform';
import { isApartSeed, withCluster, type Cluster, type ClusterOptions } from '../cluster';
import { OF_COMPONENTS } from './incidents/of-components';
import { OF_NODES } from './incidents/of-nodes';
import { OF_SERVERS } from './incidents/of-servers';
import { DISCOVERY_SETTINGS, inhabit } from './inhabit';
import type { AnswerChecker } from './model';
import { hostOf } from './simulated-host';
import { World } from './world';

const INCIDENTS = { ...OF_NODES, ...OF_SERVERS, ...OF_COMPONENTS };
export type IncidentName = keyof typeof INCIDENTS;
export const INCIDENT_NAMES = Object.keys(INCIDENTS) as readonly IncidentName[];

const INCIDENTS_PER_RUN = 3;
/** The agents of a new cluster have their tokens, certificates and nodes by then. */
const SETTLING_MS = 15_000;
/** The longest lets subscriptions go idle, and critical instances be deregistered. */
const CALM_SECONDS = [15, 25, 40, 110];

export interface DiscoveryRun extends Pick<ClusterOptions, 'seed' | 'print' | 'layout'> {
  /** How long the cluster is left alone at first. @default as the seed chooses */
  readonly seconds?: number | undefined;
  /** They happen in this order. @default three, as the seed chooses */
  readonly incidents?: readonly IncidentName[] | undefined;
  /** Only such a finding ends the run. @default any */
  readonly shows?: RegExp;
}

export interface DiscoveryResult {
  /** The first promise that was broken, followed by the command that replays the run. */
  readonly problems: readonly string[];
  readonly trace?: string;
  readonly verdicts?: AnswerChecker['verdicts'];
}

/** Runs whole agents amid living applications, and holds every answer against the model of what is true. */
export async function simulateDiscovery(run: DiscoveryRun): Promise<DiscoveryResult> {
  // With `auto_encrypt`, rebuilt servers refuse the agents until the restore. Without TLS they respond, and know nothing.
  const hasTls = run.seed % 2 === 1;
  const isBare = run.seed % 4 === 0;
  const layout = run.layout ?? (isApartSeed(run.seed) ? 'apart' : 'combined');
  try {
    return await withCluster({ ...run, layout, hasTls, isBare, settings: DISCOVERY_SETTINGS }, async (cluster) => {
      await cluster.timeline.sleep(SETTLING_MS);
      const world = new World(cluster, hostOf(cluster), run.shows);
      const finding = await inhabit(world, () => disturb(world, cluster, { ...run, layout }));
      const problems = finding === undefined ? [] : [finding, replayOf(run)];
      return { problems, trace: cluster.timeline.digest, verdicts: world.checker.verdicts };
    });
  } catch (error) {
    return { problems: [messageOf(error), replayOf(run)] };
  }
}

export function replayOf({ seed, seconds, incidents, layout }: DiscoveryRun): string {
  const options = `${seconds === undefined ? '' : ` --seconds ${seconds}`}${incidents ? ` --incidents=${incidents.join()}` : ''}`;
  return `replay: npm run sim -- discovery --seed ${seed}${options}${layout ? ` --layout ${layout}` : ''} --log`;
}

async function disturb(world: World, cluster: Cluster, { seconds, incidents, layout }: DiscoveryRun): Promise<void> {
  const { timeline, disturbances } = world;
  await world.pause(1_000 * (seconds ?? timeline.pick(CALM_SECONDS)));
  // Where the components run apart, the first incident strikes one of them.
  const pick = (_: unknown, at: number): IncidentName =>
    timeline.pick(INCIDENT_NAMES.filter((name) => name in OF_COMPONENTS === (at === 0 && layout !== 'combined')));
  for (const name of incidents ?? Array.from({ length: INCIDENTS_PER_RUN }, pick)) {
    timeline.log('fault', `${name} begins`);
    await INCIDENTS[name](world, cluster);
    timeline.log('fault', `${name} is over`);
    await world.until(() => disturbances.all.every(({ toMs }) => toMs < world.nowMs));
    await world.pause(10_000, 25_000);
  }
}
