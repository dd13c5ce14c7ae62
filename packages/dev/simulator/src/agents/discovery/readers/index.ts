import type { Agent } from '../../deployment';
import { accessorOf } from '../../provision';
import { secretOf, TOKENS } from '../../settings';
import { RESERVE } from '../../variation/switches';
import { SERVICES } from '../applications/population';
import { TOOL } from '../applications/tools';
import { BOUNDS } from '../model';
import type { World } from '../world';
import { dnsQueries, grpcQueries, httpQueries, serviceDomainOf, type Query } from './queries';
import { blockingQuery, bulkHealth, grpcWatch, keepWatching } from './watches';

/** It may read the services, but not their sidecars. A client agent therefore forwards some of its reads. */
const NARROW_TOKEN = secretOf(5);
/** An agent can ask for the DNS token before the setup has created it, and remembers that refusal for 30 seconds. */
export const RESERVE_STORED_MS = 50_000;
const MODES = ['', '&stale', '&cached'];

/** Creates the prepared queries and the token that the readers use. */
export async function prepareReaders(world: World): Promise<void> {
  const create = (line: string, body: object): Promise<unknown> => world.insist({ line, body, token: TOKENS.operator });
  const Namespace = world.cluster.namespace || undefined;
  for (const Name of SERVICES) await create('POST /query', { Name, Service: { Service: Name, Namespace } });
  if (!world.cluster.hasAcls) return;
  const objects = [...SERVICES.map((name) => `service "${name}"`), 'node_prefix ""'];
  const Rules = objects.map((object) => `${object} { policy = "read" }`).join('\n');
  await create('PUT /acl/policy', { Name: 'narrow', Namespace, Rules });
  const ids = { SecretID: NARROW_TOKEN, AccessorID: accessorOf(NARROW_TOKEN) };
  await create('PUT /acl/token', { ...ids, Namespace, Policies: [{ Name: 'narrow' }] });
}

/** Spreads all kinds of queries and watches over the agents. */
export function startReaders(world: World): void {
  const { timeline, cluster } = world;
  for (const service of ['web', 'job']) {
    for (const query of [...httpQueries(service, cluster.namespace), ...grpcQueries(service)])
      poll(world, world.anyAgent(), query, timeline.pick([TOKENS.application, NARROW_TOKEN]), 14_000);
    for (const agent of [...cluster.clientAgents, timeline.pick(cluster.servers)])
      for (const query of dnsQueries(service, cluster.namespace)) poll(world, agent, query, '', 6_000);
    keepWatching(world, world.anyAgent(), blockingQuery(service, world.rotate(MODES)));
    keepWatching(world, world.anyAgent(), grpcWatch(service));
  }
  keepWatching(world, world.anyAgent(), bulkHealth([...SERVICES, TOOL]));
  for (const watch of [blockingQuery(TOOL, ''), grpcWatch(TOOL)])
    keepWatching(world, timeline.pick(cluster.servers), watch);
  world.spawn(() => readUnevenly(world, timeline.pick(cluster.clientAgents), 'mail'));
}

/** Client agents serve the service that their files name during an outage, although nobody has asked for it before. */
export async function readReserve(world: World): Promise<void> {
  const { cluster, disturbances } = world;
  const Service = { Service: RESERVE, Namespace: cluster.namespace || undefined };
  const body = { Node: RESERVE, Address: world.host.newAddress(), Service };
  await world.insist({ line: 'PUT /catalog/register', body, token: TOKENS.operator });
  for (const agent of cluster.servesStoredAnswers ? cluster.clientAgents : [])
    world.repeat(async () => {
      await world.pause(BOUNDS.copy);
      const fromMs = world.nowMs - BOUNDS.copy;
      const isDue = (span = world.since(fromMs)): boolean =>
        disturbances.isInOutage(span, agent.name) && !disturbances.isAbsent(span, agent.name);
      if (!isDue()) return;
      const { code } = await cluster.clients.resolve(agent, `${RESERVE}.${serviceDomainOf(cluster.namespace)}`);
      if (code !== 'NOERROR' && isDue())
        world.report([`outageAnswers: the named service gets ${code} at ${agent.name}`]);
    });
}

/** One token looks a service up once, and another keeps asking, so the agent has answers of different ages. */
async function readUnevenly(world: World, agent: Agent, service: string): Promise<void> {
  await world.pause(3_000);
  for (const query of httpQueries(service, world.cluster.namespace).filter(({ via }) =>
    /\/service\/.*stale/.test(via),
  )) {
    await query.ask(world.cluster.clients, agent, TOKENS.application);
    poll(world, agent, query, NARROW_TOKEN, 5_000);
  }
}

function poll(world: World, agent: Agent, query: Query, token: string, meanPauseMs: number): void {
  // Servers store no answers. One that a server has computed is refused once the agent has given a newer one.
  const mayFail =
    agent.isServer || !world.cluster.servesStoredAnswers || token === NARROW_TOKEN || query.via.includes('/services?');
  const consistency = mayFail && query.consistency === 'stored' ? 'stale' : query.consistency;
  const via = token === NARROW_TOKEN ? `${query.via} with the narrow token` : query.via;
  const reader = { ...query, via, consistency, agent: agent.name, namesService: /[./]service[./]/.test(via) };
  world.repeat(async () => {
    await world.pause(0, meanPauseMs);
    const sentMs = world.nowMs;
    const answer = await query.ask(world.cluster.clients, agent, token);
    world.report(world.checker.check(reader, world.since(sentMs), answer));
    await world.pause(0, meanPauseMs);
  });
}
