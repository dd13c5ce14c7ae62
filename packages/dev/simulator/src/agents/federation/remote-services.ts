import type { Cluster } from '../cluster';
import { ail, flap, linger, move } from '../discovery/applications/episodes';
import { probed } from '../discovery/applications/population';
import { LocalApplication } from '../discovery/applications/registrations';
import { foundIn, overDns, overGrpc, overHttp, type HealthRow, type Query } from '../discovery/readers/queries';
import { blockingQuery, keepWatching } from '../discovery/readers/watches';
import { TOKENS } from '../settings';
import type { Worlds } from './worlds';

const EPISODES = [ail, move, flap];
const INSTANCES = 2;

/** Only this cluster has the service, whose instances keep changing. */
export const webOf = ({ datacenter }: Cluster): string => `web-${datacenter}`;
/** Only this cluster has the service, whose one instance never changes. */
export const anchorOf = ({ datacenter }: Cluster): string => `anchor-${datacenter}`;
/** This service is like the anchor, but its export comes and goes. */
export const spareOf = ({ datacenter }: Cluster): string => `spare-${datacenter}`;

/** One cluster reads the services of another. */
export interface Direction {
  readonly reader: Cluster;
  readonly source: Cluster;
  readonly path: 'forwarding' | 'peering';
}

export const directionsOf = ({ federation: { primary, secondary, peer } }: Worlds): readonly Direction[] => [
  { reader: secondary, source: primary, path: 'forwarding' },
  { reader: primary, source: secondary, path: 'forwarding' },
  { reader: peer, source: primary, path: 'peering' },
  { reader: primary, source: peer, path: 'peering' },
];

/** Returns the query parameter that names the source. */
export const parameterOf = ({ source, path }: Direction): string =>
  `${path === 'peering' ? 'peer' : 'dc'}=${source.datacenter}`;

/** Starts the applications of a cluster. They register at an agent, so they go on during every fault. */
export async function runApplications(worlds: Worlds, cluster: Cluster): Promise<void> {
  const [world, agent] = [worlds.of(cluster), cluster.clientAgents[0]!];
  for (const Name of [anchorOf(cluster), spareOf(cluster)])
    await world.insist({ line: 'PUT /agent/service/register', body: { Name }, agent });
  for (let count = 0; count < INSTANCES; count++)
    world.repeat(async () => {
      const application = new LocalApplication(world, probed(webOf(cluster)), agent);
      await application.start();
      for (const episode of [linger, world.rotate(EPISODES), linger]) await episode(application);
      // The service is quiet for a while, so that no later change repairs what was missed.
      await world.pause(0, 40_000);
      await application.stop();
    });
}

/** Creates queries that are named like the source's services, and fail over to them. */
export async function prepareFailover(worlds: Worlds, { reader, source, path }: Direction): Promise<void> {
  const Namespace = reader.namespace || undefined;
  const Targets = [{ [path === 'peering' ? 'Peer' : 'Datacenter']: source.datacenter }];
  for (const Name of [webOf(source), anchorOf(source)]) {
    const body = { Name, Service: { Service: Name, Namespace, Failover: { Targets } } };
    await worlds.of(reader).insist({ line: 'POST /query', body, token: TOKENS.operator });
  }
}

/** Holds the answers of every interface against the model of the source. */
export function readServices(worlds: Worlds, direction: Direction): void {
  const { reader: cluster, source, path } = direction;
  const [world, checker] = [worlds.of(cluster), worlds.checker(path, source)];
  keepWatching(world, world.anyAgent(), blockingQuery(webOf(source), `&${parameterOf(direction)}`), checker);
  for (const query of queriesOf(direction)) {
    const agent = world.anyAgent();
    const isFailover = query.via.includes('query');
    const isCurrent = path === 'forwarding' && !isFailover && query.consistency === 'default';
    const reader = { ...query, agent: agent.name, consistency: isCurrent ? 'default' : 'stale' } as const;
    world.repeat(async () => {
      await world.pause(0, 16_000);
      const sentMs = world.nowMs;
      const answer = await query.ask(cluster.clients, agent, TOKENS.application);
      // A server of 0.6.0 reports no instances when a datacenter does not respond.
      const mayBeOld =
        cluster.rollout.beginsOn('0.6.0') && !cluster.agents.every((one) => cluster.rollout.isCurrent(one));
      if (isFailover && mayBeOld && answer.length === 0) return;
      world.report(checker.check(reader, world.since(sentMs), answer));
    });
  }
}

function queriesOf(direction: Direction): readonly Query[] {
  const { datacenter, namespace } = direction.source;
  const service = webOf(direction.source);
  const isForwarded = direction.path === 'forwarding';
  const name = `${service}.service${namespace && `.${namespace}.ns`}.${datacenter}.${isForwarded ? 'dc' : 'peer'}.consul`;
  const nodesIn = ({ Nodes }: { readonly Nodes: HealthRow[] }) => foundIn(Nodes);
  return [
    ...overHttp(service, 'passing', `/health/service/${service}?passing&${parameterOf(direction)}`, foundIn),
    ...overHttp(service, 'usable', `/query/${service}/execute?limit=0`, nodesIn).slice(0, 1),
    ...(isForwarded ? overGrpc(service, 'passing', 'Instances', { service, datacenter, passingOnly: true }) : []),
    overDns(service, 'A', name),
    overDns(service, 'A', `${service}.query.consul`),
  ];
}
