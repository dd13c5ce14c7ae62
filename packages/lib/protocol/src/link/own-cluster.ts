import type { ServerTags } from '@tribune/model';
import { assert } from '@tribune/platform';

/** A server of this datacenter that has not left. */
export interface ListedServer extends Pick<ServerTags, 'id' | 'rpcAddress' | 'cluster'> {
  readonly name: string;
  readonly bootstrapExpect?: number;
  readonly isAlive: boolean;
  readonly hasAccessControl: boolean;
}

/** This stands for the servers that announce no cluster ID: those of a cluster that is being founded. */
const UNNAMED = '';

/** The agent remembers this many clusters, which includes its first one. */
const CLUSTERS_MAX = 4;

/** A recovery of the quorum appends `+` and a number to the ID. */
const originOf = (cluster: string): string => cluster.split('+')[0]!;

/** A feed's history begins with the cluster's ID as JSON, and the index of its last restore. */
export function lineageOf(history: string): { readonly id: string; readonly isRestored: boolean } {
  const [, id = '', restoredAt = '0'] = /^"([^"+]*)[^.]*\.(\d+)@/.exec(history) ?? [];
  return { id, isRestored: restoredAt !== '0' };
}

interface Known extends ListedServer {
  readonly cluster: string;
  readonly wasUnnamed: boolean;
}

/**
 * Chooses the servers that a client agent uses when its gossip pool holds several clusters. The agent stays with its own cluster
 * while that has servers. If all of them have failed, it moves to a cluster that has taken their place, but not to one that it has
 * seen running beside them. An agent without a cluster takes the largest.
 *
 * Nothing tells a rebuilt cluster from a stray server. So until a backup is restored there, the agent remembers the cluster that it
 * has left, and returns as soon as a majority of its servers does.
 */
export class OwnCluster {
  private readonly byName = new Map<string, Known>();
  /** These clusters were alive when the agent last heard from its own. */
  private neighbours: ReadonlySet<string> = new Set();

  /** The clusters that the agent has left, the latest first. */
  private former: readonly string[];
  private restored: string | undefined;

  constructor(
    private own?: string,
    ...former: readonly string[]
  ) {
    this.former = former;
  }

  /** The arguments with which the agent continues after a restart. */
  get ids(): readonly string[] {
    return this.own === undefined ? [] : [this.own, ...this.former];
  }

  /** The cluster in use stands in for another one. */
  get isReplacement(): boolean {
    return this.former.length > 0;
  }

  /** The cluster that the agent uses without having settled on it. */
  get candidate(): string | undefined {
    const chosen = this.chosen();
    return chosen === this.own || chosen === UNNAMED ? undefined : chosen;
  }

  names(): readonly string[] {
    return [...this.byName.keys()];
  }

  /** A server keeps its cluster while it announces none, as at each start and after a rollback. */
  put(server: ListedServer): void {
    const known = this.byName.get(server.name);
    const before = known?.id === server.id ? known : undefined;
    const cluster = server.cluster ?? before?.cluster ?? UNNAMED;
    this.byName.set(server.name, {
      ...server,
      cluster,
      wasUnnamed: cluster === UNNAMED || before?.wasUnnamed === true,
    });
  }

  /** Returns whether it was a server. */
  delete(name: string): boolean {
    return this.byName.delete(name);
  }

  settle(cluster: string): void {
    assert(cluster !== UNNAMED && cluster !== this.own, 'an agent settles on another cluster that has an ID');
    const { ids } = this;
    const former = ids.slice(ids.findIndex((one) => originOf(one) === originOf(cluster)) + 1);
    this.former = originOf(cluster) === this.restored ? [] : former.slice(1 - CLUSTERS_MAX);
    this.own = cluster;
    this.neighbours = new Set();
  }

  /** Takes the history of a feed. A cluster into which a backup has been restored replaces the others for good. */
  meet(history: string): void {
    const { id, isRestored } = lineageOf(history);
    this.restored = isRestored ? id : undefined;
    if (this.own !== undefined && originOf(this.own) === this.restored) this.former = [];
  }

  /** The server at this address has responded, and has a leader. */
  heardFrom(address: string): void {
    const alive = this.alive();
    if (!alive.some(({ rpcAddress, cluster }) => rpcAddress === address && cluster === this.own)) return;
    // A server without a cluster ID may be one of the agent's own that has not been upgraded.
    this.neighbours = new Set(alive.map(({ cluster }) => cluster).filter((one) => one !== this.own && one !== UNNAMED));
  }

  servers(): readonly ListedServer[] {
    const chosen = this.chosen();
    // The servers of a new cluster announce its ID one after the other, and the agent keeps its connections meanwhile.
    return [...this.byName.values()].filter(({ cluster, wasUnnamed }) =>
      chosen === UNNAMED ? wasUnnamed : cluster === chosen || (cluster === UNNAMED && chosen !== this.own),
    );
  }

  private chosen(): string {
    const { own, neighbours } = this;
    const alive = this.alive().map(({ cluster }) => cluster);
    const returned = this.former.map((one) => alive.find((live) => originOf(live) === originOf(one)));
    const senior = returned.findLast((one) => one !== undefined && this.hasMajority(one));
    if (senior !== undefined) return senior;
    if (own !== undefined && alive.includes(own)) return own;
    const listed = [...this.byName.values()].map(({ cluster }) => cluster);
    const successor = largest(alive.filter((cluster) => !neighbours.has(cluster)));
    if (own !== undefined && listed.includes(own)) return successor ?? own;
    return successor ?? largest(alive) ?? largest(listed) ?? UNNAMED;
  }

  /** A single server that is switched on long after a rebuild must not attract the agents. */
  private hasMajority(cluster: string): boolean {
    const listed = [...this.byName.values()].filter((server) => server.cluster === cluster);
    const size = Math.max(...listed.map(({ bootstrapExpect = 0 }) => bootstrapExpect)) || listed.length;
    return listed.filter(({ isAlive }) => isAlive).length > size / 2;
  }

  private alive(): readonly Known[] {
    return [...this.byName.values()].filter(({ isAlive }) => isAlive);
  }
}

/** Returns the most frequent cluster, and the first of equally frequent ones. */
function largest(clusters: readonly string[]): string | undefined {
  const sizeOf = (cluster: string): number => clusters.filter((one) => one === cluster).length;
  return clusters.toSorted((a, b) => sizeOf(b) - sizeOf(a))[0];
}
