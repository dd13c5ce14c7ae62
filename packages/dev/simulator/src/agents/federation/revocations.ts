import type { Cluster } from '../cluster';
import { Fact, isCertain, WAN_BOUNDS, type Span } from '../discovery/model';
import { createToken } from '../discovery/tokens';
import type { World, Write } from '../discovery/world';
import { accessorOf } from '../provision';
import { TOKENS } from '../settings';
import { anchorOf } from './remote-services';
import type { Path, Worlds } from './worlds';

const RULES = `
  key_prefix "" { policy = "write" }
  service_prefix "" { policy = "write" }
  node_prefix "" { policy = "read" }`;

/** One request that needs a token's permissions. */
interface Use {
  readonly at: Cluster;
  readonly line: string;
  /** The paths along which a revocation must arrive. There are none if the primary judges the token. */
  readonly paths: readonly Path[];
  /** It needs a cluster other than the secondary. */
  readonly isRemote?: boolean;
}

/** A token whose permissions come and go. */
export interface Subject {
  readonly name: string;
  readonly secret: string;
  readonly works: Fact<boolean>;
  readonly isLocal?: boolean;
}

/** Creates tokens that lose and regain their permissions through a policy, a role, or their own links. */
export async function createSubjects(worlds: Worlds): Promise<readonly Subject[]> {
  const { primary: world, federation } = worlds;
  const create = async (kind: string, body: object): Promise<string> => {
    const { text } = await world.insist(byOperator(world, `PUT /acl/${kind}`, body));
    return (JSON.parse(text) as { ID: string }).ID;
  };
  const linked = (works: boolean): object => ({ Policies: works ? [{ Name: 'application' }] : [] });
  const byPolicy = async (Name: string, isLocal: boolean): Promise<Subject> => {
    const ID = await create('policy', { Name, Rules: RULES });
    const owner = isLocal ? worlds.of(federation.secondary) : world;
    const { secret } = await createToken(owner, { Policies: [{ ID }], Local: isLocal });
    const works = toggled(world, `policy/${ID}`, (on) => ({ Name, Rules: on ? RULES : '' }));
    return { name: Name, secret, works, isLocal };
  };
  const role = await create('role', { Name: 'role', ...linked(true) });
  const ofRole = await createToken(world, { Policies: [], Roles: [{ ID: role }] });
  const { secret } = await createToken(world, {});
  return [
    await byPolicy('policy', false),
    ...(federation.options.replicatesTokens ? [await byPolicy('local-policy', true)] : []),
    { name: 'role', ...ofRole, works: toggled(world, `role/${role}`, (on) => ({ Name: 'role', ...linked(on) })) },
    { name: 'links', secret, works: toggled(world, `token/${accessorOf(secret)}`, linked) },
  ];
}

function toggled(world: World, object: string, bodyOf: (works: boolean) => object): Fact<boolean> {
  const fact = new Fact(world.disturbances, true);
  world.repeat(async () => {
    for (const works of [false, true]) {
      await world.pause(5_000, 2.5 * WAN_BOUNDS.revocation);
      await world.write(fact, works, byOperator(world, `PUT /acl/${object}`, bodyOf(works)));
    }
  });
  return fact;
}

const byOperator = ({ cluster }: World, line: string, body?: object): Write => ({
  line: `${line}?ns=${cluster.namespace}`,
  body,
  token: TOKENS.operator,
});

/** Creates a token, uses it, and deletes it. Its use goes on until well after every bound. */
export async function deleteToken(worlds: Worlds): Promise<void> {
  const { primary: world } = worlds;
  const { secret } = await createToken(world, {});
  const works = new Fact(world.disturbances, true);
  const isOver = (): boolean => isCertain(works, false, world.since(world.nowMs - 2 * WAN_BOUNDS.revocation));
  useToken(worlds, { name: 'deletion', secret, works }, isOver);
  await world.pause(15_000, 40_000);
  await world.write(works, false, byOperator(world, `DELETE /acl/token/${accessorOf(secret)}`));
}

export function useToken(worlds: Worlds, subject: Subject, isOver = (): boolean => false): void {
  const [write, ...others] = usesOf(worlds).filter(({ isRemote }) => !(isRemote && subject.isLocal));
  const { timeline } = worlds.primary;
  for (const use of new Set([write!, timeline.pick(others), timeline.pick(others)]))
    worlds.primary.spawn(() => keepUsing(worlds, subject, use, isOver));
}

function usesOf({ federation: { primary, secondary, peer } }: Worlds): readonly Use[] {
  const paths = ['replication', 'review'] as const;
  const health = (cluster: Cluster, query: string): string => `GET /health/service/${anchorOf(cluster)}?${query}`;
  const failover = (cluster: Cluster): string => `GET /query/${anchorOf(cluster)}/execute`;
  const remote: readonly Use[] = [
    { at: primary, line: health(secondary, `dc=${secondary.datacenter}`), paths },
    { at: primary, line: failover(secondary), paths },
    { at: secondary, line: health(primary, `dc=${primary.datacenter}`), paths: [] },
    { at: secondary, line: failover(primary), paths },
    { at: primary, line: health(peer, `peer=${peer.datacenter}`), paths: [] },
  ];
  return [
    { at: secondary, line: 'PUT /kv/guarded', paths },
    ...['', 'stale', 'cached'].map((mode) => ({ at: secondary, line: health(secondary, mode), paths })),
    ...remote.map((use) => ({ ...use, isRemote: true })),
  ];
}

async function keepUsing(worlds: Worlds, subject: Subject, use: Use, isOver: () => boolean): Promise<void> {
  const world = worlds.of(use.at);
  const agent = world.anyAgent();
  const consistency = use.paths.length > 0 ? 'stale' : 'default';
  const via = `${use.line} with token ${Number(subject.secret.slice(-12))} (${subject.name})`;
  const reader = { via, agent: agent.name, consistency } as const;
  const checkers = (use.paths.length > 0 ? use.paths : (['forwarding'] as const)).map((path) => worlds.checker(path));
  for (let wasServed = false; !isOver(); await world.pause(2_000, 12_000)) {
    const sentMs = world.nowMs;
    const { status, text } = await world.send({ line: use.line, token: subject.secret, agent });
    const isServed = status === 200 && /^true|"Node":/.test(text);
    const request = world.since(sentMs);
    wasServed ||= isServed;
    if (!isServed && mayBeRefused(worlds, request, agent.name, { ...subject, ...use, wasServed })) continue;
    for (const checker of checkers)
      world.report(checker.checkValue('revocation', reader, request, subject.works, isServed));
  }
}

/** A token that the secondary has accepted keeps working there, whatever happens to the primary, unless `down_policy` is `deny`. */
function mayBeRefused(
  worlds: Worlds,
  request: Span,
  agent: string,
  use: Subject & Use & { readonly wasServed: boolean },
): boolean {
  const { forwarding, replication, peering } = worlds.disturbances;
  const needed = [
    worlds.of(use.at).disturbances,
    ...(use.isRemote || !use.wasServed ? [forwarding, peering] : []),
    ...(worlds.federation.options.acl?.down_policy === 'deny' ? [worlds.outages] : []),
    // Only replication brings the new rules of a policy that no global token has.
    ...(use.isLocal ? [replication] : []),
  ];
  return needed.some((one) => !one.isCalm(request, agent));
}
