import { encodeTags, type Message, type PushedState } from '@tribune/gossip/testing';
import { BUILD, CONSUL_VERSION } from '@tribune/platform';
import { allMembers, nodeOf, portsOf, uuidOf, zoneOf, type Plan } from '../plan';

/** The virtual agents of a zone share an address. Gossip tells them apart by their names. */
export const zoneHost = (zone: number): string => `127.0.1.${zone + 1}`;

/** A client agent announces these protocol versions. */
const VERSIONS = [1, 5, 2, 2, 5, 4];

export type News = Extract<Message, { readonly kind: 'alive' | 'suspect' | 'dead' }>;

/** What the virtual agents know about themselves and the servers. They all know the same. */
export class PoolMembers {
  private readonly states = new Map<string, PushedState>();
  private readonly zones = new Map<string, number>();
  private readonly failedZones = new Set<number>();

  constructor(plan: Plan) {
    for (const member of allMembers(plan)) {
      const [name, zone] = [nodeOf(plan, member), zoneOf(plan, member)];
      const versions = {
        vsn: '2',
        vsn_min: '2',
        vsn_max: '3',
        build: `${CONSUL_VERSION}:tribune`,
        tribune: BUILD.version,
      };
      const meta = encodeTags({ dc: 'dc1', segment: '', id: uuidOf(name), ...versions, acls: '1', role: 'node' });
      const place = { host: zoneHost(zone), port: portsOf(plan).serf_lan };
      this.states.set(name, { name, ...place, meta, incarnation: 1, state: 'alive', versions: VERSIONS });
      this.zones.set(name, zone);
    }
  }

  get all(): readonly PushedState[] {
    return [...this.states.values()];
  }

  get(name: string): PushedState | undefined {
    return this.states.get(name);
  }

  /** Whether this is a virtual agent of a zone that has not failed. */
  answers(name: string): boolean {
    return this.zones.has(name) && !this.failedZones.has(this.zones.get(name)!);
  }

  /** Returns the members of the zone. */
  fail(zone: number): readonly PushedState[] {
    this.failedZones.add(zone);
    return this.all.filter(({ name }) => this.zones.get(name) === zone);
  }

  /** Applies the rules of SWIM, and returns what the pool gossips as a result: the news itself, a refutation, or nothing. */
  learn(news: News): News | undefined {
    const known = this.states.get(news.node);
    if (news.kind === 'alive') {
      if (known && news.incarnation <= known.incarnation) return undefined;
      const { node: name, kind: state, ...rest } = news;
      this.states.set(name, { ...rest, name, state });
      return news;
    }
    if (!known || news.incarnation < known.incarnation || known.state === 'dead') return undefined;
    if (this.answers(news.node)) return this.learn(aliveOf({ ...known, incarnation: news.incarnation + 1 }));
    if (known.state === news.kind) return undefined;
    this.states.set(news.node, { ...known, incarnation: news.incarnation, state: news.kind });
    return news;
  }
}

const aliveOf = ({ name, host, port, meta, versions, incarnation }: PushedState): News => ({
  kind: 'alive',
  node: name,
  host,
  port,
  meta,
  versions,
  incarnation,
});

/** In a state exchange, a member that is said to be dead is only suspected. */
export const newsOf = (state: PushedState, from: string): News =>
  state.state === 'alive'
    ? aliveOf(state)
    : { kind: 'suspect', node: state.name, incarnation: state.incarnation, from };
