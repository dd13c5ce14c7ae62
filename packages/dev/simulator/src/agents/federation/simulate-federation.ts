import { messageOf } from '@tribune/platform';
import { WAN_BOUNDS } from '../discovery/model';
import { TOKENS } from '../settings';
import { Routine } from '../variation/routine';
import { clusterOptionsOf, replayCommand, type VariedRun } from '../variation/switches';
import { copiesOf, KEY_REPLICATION, type Copy } from './copies';
import { withFederation, type Federation, type FederationOptions } from './federation';
import { disturbCluster, INCIDENTS, isTolerated, OF_REPLICATION } from './incidents';
import { followProcedure, PROCEDURES } from './procedures';
import { directionsOf, prepareFailover, readServices, runApplications } from './remote-services';
import { createSubjects, deleteToken, useToken } from './revocations';
import { useValidTokens } from './valid-tokens';
import { Worlds } from './worlds';

export const EVENT_NAMES: readonly string[] = Object.keys({ ...INCIDENTS, ...PROCEDURES });

const INCIDENTS_PER_RUN = 2;
/** The agents of all clusters have their tokens, certificates and nodes by then. */
const SETTLING_MS = 15_000;

export interface FederationRun extends VariedRun {
  /** How long the clusters are left alone at first. @default 35 */
  readonly seconds?: number | undefined;
  /** Incidents in their order, and at most one procedure, which gets a new federation. @default as the seed chooses */
  readonly events?: readonly string[] | undefined;
  /** Only such a finding ends the run. @default any */
  readonly shows?: RegExp;
}

export interface FederationResult {
  /** The first promise that was broken, followed by the command that replays the run. */
  readonly problems: readonly string[];
  readonly trace?: string;
  readonly exceededSizes?: readonly string[];
  readonly certainAnswers?: number;
}

/** Runs a primary, a secondary and a peer, and holds what each says about the others against the model of what is true. */
export async function simulateFederation(run: FederationRun): Promise<FederationResult> {
  try {
    const { procedure, ...result } = await withFederation(optionsOf(run), async (federation) => {
      const { timeline } = federation;
      await timeline.sleep(SETTLING_MS);
      await untilJoined(federation);
      const events = run.events ?? eventsOf(federation);
      const worlds = new Worlds(federation, run.shows);
      worlds.primary.spawn(async () => disturb(worlds, await inhabit(worlds), { ...run, events }));
      await new Promise((resolve) => worlds.primary.ended.addEventListener('abort', resolve));
      if (worlds.finding !== undefined) throw new Error(worlds.finding);
      return {
        procedure: events.find((one) => one in PROCEDURES),
        trace: timeline.digest,
        exceededSizes: federation.clusters.flatMap(({ sizes }) => sizes.exceeded),
        certainAnswers: worlds.certainAnswers,
      };
    });
    // The guide's reader has the guide's settings.
    const switches = run.switches?.filter((one) => ['apart', 'small-sizes', 'no-acls'].includes(one));
    if (procedure) await followProcedure(procedure, optionsOf({ ...run, switches }));
    return { problems: [], ...result };
  } catch (error) {
    return { problems: [messageOf(error), replayOf(run)] };
  }
}

/** Through mesh gateways, the first attempt to join the WAN pool can come too early, and the next one follows after 30 s. */
async function untilJoined({ primary, secondary, options }: Federation): Promise<void> {
  for (const cluster of options.hasGateways ? [secondary, primary] : [])
    for (const server of cluster.servers)
      await cluster.until('the WAN pool', async () => {
        const { text } = await cluster.ask(server, 'GET /catalog/datacenters');
        return text.includes(primary.datacenter) && text.includes(secondary.datacenter);
      });
}

export const replayOf = (run: FederationRun): string =>
  replayCommand('federation', run, { seconds: run.seconds, events: run.events });

/** The divisors have no common factor, so the seeds have every combination. */
function optionsOf(run: FederationRun): FederationOptions {
  const [{ seed }, options] = [run, clusterOptionsOf(run, {})];
  return {
    ...options,
    secondarySettings: KEY_REPLICATION,
    // Mesh gateways connect only servers whose components share a process.
    hasGateways: seed % 3 === 0 && options.layout === 'combined',
    // Local tokens need token replication, and are what an incident of replication endangers most.
    replicatesTokens: seed % 4 !== 2 || (run.events ?? []).some((one) => one in OF_REPLICATION),
    // The initial management token also works in a primary that has started empty.
    ...(seed % 5 === 1 && { replicationToken: TOKENS.operator }),
    peer: { clientAgents: 1 },
  };
}

const eventsOf = ({ timeline }: Federation): readonly string[] => [
  ...Array.from({ length: INCIDENTS_PER_RUN }, () => timeline.pick(Object.keys(INCIDENTS))),
  timeline.pick(Object.keys(PROCEDURES)),
];

async function inhabit(worlds: Worlds): Promise<readonly Copy[]> {
  const { clusters, primary } = worlds.federation;
  const [copies, directions] = [copiesOf(worlds), directionsOf(worlds)];
  for (const cluster of clusters) await runApplications(worlds, cluster);
  for (const direction of directions) await prepareFailover(worlds, direction);
  for (const copy of copies) await copy.change();
  const subjects = primary.hasAcls ? await createSubjects(worlds) : [];
  await worlds.primary.pause(WAN_BOUNDS.copy);
  for (const direction of directions) readServices(worlds, direction);
  for (const copy of copies) copy.follow();
  for (const subject of subjects) useToken(worlds, subject);
  if (primary.hasAcls) worlds.primary.repeat(() => deleteToken(worlds));
  if (primary.hasAcls) await useValidTokens(worlds);
  return copies;
}

async function beginRoutines(worlds: Worlds, switches: FederationRun['switches']): Promise<readonly Routine[]> {
  const { primary, secondary, timeline } = worlds.federation;
  const routines = [primary, secondary].map(
    (cluster) =>
      new Routine(cluster, switches, {
        report: (one) => worlds.primary.report([one]),
        tolerate: (act) => disturbCluster(worlds, cluster, act),
      }),
  ) as [Routine, Routine];
  await routines[1].upgrade(() => worlds.primary.until(() => worlds.isCalm));
  // The primary is upgraded last, if at all: by the restarts of its incidents.
  primary.rollout.target = timeline.pick(['previous', 'either']);
  await routines[0].begin([primary, secondary]);
  await routines[1].begin([]);
  return routines;
}

async function disturb(
  worlds: Worlds,
  copies: readonly Copy[],
  { seconds = 35, events = [], switches }: FederationRun,
): Promise<void> {
  const { primary: world } = worlds;
  await world.pause(1_000 * seconds);
  const routines = await beginRoutines(worlds, switches);
  for (const name of events.filter((one) => one in INCIDENTS)) {
    world.timeline.log('fault', `${name} begins`);
    const strike = (): Promise<unknown> => INCIDENTS[name]!(worlds, copies);
    await (isTolerated(name) ? strike() : worlds.outage(strike));
    world.timeline.log('fault', `${name} is over`);
    await world.until(() => worlds.isCalm);
    await Promise.all([world.pause(20_000), ...routines.map((routine) => routine.review())]);
  }
  world.end();
}
