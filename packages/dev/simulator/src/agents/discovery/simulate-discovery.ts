import { messageOf } from '@tribune/platform';
import { withCluster, type Cluster } from '../cluster';
import { Routine } from '../variation/routine';
import { clusterOptionsOf, replayCommand, type VariedRun } from '../variation/switches';
import { disturbServers } from './incidents/incident';
import { OF_COMPONENTS } from './incidents/of-components';
import { OF_NODES } from './incidents/of-nodes';
import { OF_SERVERS } from './incidents/of-servers';
import { DISCOVERY_SETTINGS, inhabit } from './inhabit';
import { BOUNDS, type AnswerChecker } from './model';
import { readReserve } from './readers';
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

export interface DiscoveryRun extends VariedRun {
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
  readonly exceededSizes?: readonly string[];
  readonly verdicts?: AnswerChecker['verdicts'];
}

/** Runs whole agents amid living applications, and holds every answer against the model of what is true. */
export async function simulateDiscovery(run: DiscoveryRun): Promise<DiscoveryResult> {
  try {
    return await withCluster(clusterOptionsOf(run, DISCOVERY_SETTINGS), async (cluster) => {
      await cluster.timeline.sleep(SETTLING_MS);
      const world = new World(cluster, hostOf(cluster), run.shows);
      const routine = new Routine(cluster, run.switches, {
        report: (one) => world.report([one]),
        async tolerate(act, restarted) {
          if (restarted?.isServer) world.checker.forget(restarted.name);
          await disturbServers(world, BOUNDS.resync, act);
        },
      });
      await readReserve(world);
      const finding = await inhabit(world, () => disturb(world, cluster, routine, run));
      routine.end();
      const problems = finding === undefined ? [] : [finding, replayOf(run)];
      return {
        problems,
        trace: cluster.timeline.digest,
        verdicts: world.checker.verdicts,
        exceededSizes: cluster.sizes.exceeded,
      };
    });
  } catch (error) {
    return { problems: [messageOf(error), replayOf(run)] };
  }
}

export const replayOf = (run: DiscoveryRun): string =>
  replayCommand('discovery', run, { seconds: run.seconds, incidents: run.incidents });

async function disturb(
  world: World,
  cluster: Cluster,
  routine: Routine,
  { seconds, incidents }: DiscoveryRun,
): Promise<void> {
  const { timeline, disturbances } = world;
  const { layout } = cluster.description;
  const isCalm = (): boolean => disturbances.all.every(({ toMs }) => toMs < world.nowMs);
  await world.pause(1_000 * (seconds ?? timeline.pick(CALM_SECONDS)));
  await routine.upgrade(() => world.until(isCalm).then(() => world.pause(5_000)));
  await routine.begin();
  // Where the components run apart, the first incident strikes one of them.
  const pick = (_: unknown, at: number): IncidentName =>
    timeline.pick(INCIDENT_NAMES.filter((name) => name in OF_COMPONENTS === (at === 0 && layout !== 'combined')));
  for (const name of incidents ?? Array.from({ length: INCIDENTS_PER_RUN }, pick)) {
    timeline.log('fault', `${name} begins`);
    await INCIDENTS[name](world, cluster, routine);
    timeline.log('fault', `${name} is over`);
    await world.until(isCalm);
    await Promise.all([routine.review(), world.pause(10_000, 25_000)]);
  }
}
