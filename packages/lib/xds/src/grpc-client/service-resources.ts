import {
  ChainError,
  compileChain,
  entriesIn,
  isUsableIn,
  type DiscoveryChain,
  type ResolverNode,
} from '@tribune/config-entry';
import type { RemoteQuestion, Sources } from '@tribune/mesh';
import {
  CERTIFICATE_ROOT,
  CONFIG_ENTRY_KINDS,
  partitionOfName,
  resourceName,
  type CheckServiceNode,
  type Locality,
} from '@tribune/model';
import { serviceHealth, type WatchKey } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { clusterName, type NamedChain } from '../resources/cluster/chain-clusters';
import type { Message } from '../resources/message';
import type { Resources } from '../resources/resources';
import { virtualHost } from '../resources/route/chain-routes';
import { loadAssignment, type Target } from './load-assignment';

export interface ClientSources extends Sources {
  /** Where the client runs, if it says so: it then prefers instances nearby. */
  readonly locality: Locality | null;
}

export interface ServiceResources {
  readonly resources: Resources;
  /** What was read: the result stays the same until one of these changes. */
  readonly watch: readonly WatchKey[];
  readonly asked: readonly RemoteQuestion[];
  /** These clusters have no endpoints so far, and lead to a datacenter that has not answered. */
  readonly unknown: readonly string[];
  /** Why a part of the configuration has no effect. */
  readonly problems: readonly string[];
}

const ENTRIES: readonly WatchKey[] = [...CONFIG_ENTRY_KINDS, CERTIFICATE_ROOT].map((kind) => `entries/${kind}`);
const NOTHING: ReadonlyMap<string, Message> = new Map();
const ADS: Message = { ads: {}, resourceApiVersion: 'V3' };

/** A service as gRPC clients without a proxy reach it: its instances themselves, by the rules of its discovery chain. */
export function serviceResources(service: StoredName, sources: ClientSources): ServiceResources {
  const reads = new InstanceReads(sources);
  const { chain, problems } = chainOf(service, sources);
  const clusters = [...chain.nodes.values()]
    .filter((node) => node.type === 'resolver')
    .map((node) => ({ node, name: clusterName(named(chain), node.target) }));
  const unknown: string[] = [];
  const assignments = clusters.map(({ node, name }) => {
    const targets = [...(node.skipsTarget ? [] : [node.target]), ...node.failover].map((id) => reads.target(chain, id));
    const known = targets.filter((target) => target !== undefined);
    const assignment = loadAssignment(name, known, { locality: sources.locality, isHashed: isHashed(node) });
    if (known.length < targets.length && (assignment.endpoints as readonly Message[]).length === 0) unknown.push(name);
    return [name, assignment] as const;
  });
  const resources = {
    secrets: NOTHING,
    clusters: new Map(clusters.map(({ node, name }) => [name, cluster(name, node)])),
    endpoints: new Map(assignments),
    listeners: NOTHING,
    routes: new Map([[resourceName(service), routes(service, chain)]]),
  };
  return { resources, watch: [...ENTRIES, ...reads.watch], asked: reads.asked, unknown, problems };
}

/** Entries that do not fit together have no effect: clients still find the instances. */
function chainOf(
  service: StoredName,
  { tables, datacenter }: Sources,
): { readonly chain: DiscoveryChain; readonly problems: readonly string[] } {
  // Names of clusters have it, and nothing else here.
  const request = { service, datacenter, trustDomain: 'consul' };
  try {
    return { chain: compileChain(request, entriesIn(tables.entries)), problems: [] };
  } catch (error) {
    if (!(error instanceof ChainError)) throw error;
    const nothing = { get: () => undefined, ofKind: () => [] };
    return { chain: compileChain(request, nothing), problems: [error.message] };
  }
}

/** Services of peers have no other name than their id. */
const named = (chain: DiscoveryChain): NamedChain => ({
  chain,
  targets: new Map([...chain.targets].map(([id, { name }]) => [id, { name: name || id }])),
});

/** What a client asks for first, by the name in its `xds:///` target. */
export const listener = (name: string, service: string): Message => ({
  name,
  apiListener: {
    apiListener: {
      '@type': 'type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager',
      rds: { routeConfigName: resourceName(service), configSource: ADS },
      httpFilters: [
        {
          name: 'envoy.filters.http.router',
          typedConfig: { '@type': 'type.googleapis.com/envoy.extensions.filters.http.router.v3.Router' },
        },
      ],
    },
  },
});

const isHashed = ({ loadBalancer }: ResolverNode): boolean =>
  ['ring_hash', 'maglev'].includes(loadBalancer?.Policy ?? '');

/** Clients know two ways to choose an instance, and refuse a cluster with another one. */
const cluster = (name: string, node: ResolverNode): Message => ({
  name,
  type: 'EDS',
  edsClusterConfig: { edsConfig: ADS },
  lbPolicy: isHashed(node) ? 'RING_HASH' : 'ROUND_ROBIN',
});

/** The time limit of a call has another name for them. */
function routes(service: string, chain: DiscoveryChain): Message {
  const host = virtualHost({ id: resourceName(service), ...named(chain) }, ['*']);
  const withLimit = (one: Message): Message => {
    const route = one.route as Message;
    return route.timeout === undefined
      ? one
      : { ...one, route: { ...route, maxStreamDuration: { maxStreamDuration: route.timeout } } };
  };
  return {
    name: resourceName(service),
    virtualHosts: [{ ...host, routes: (host.routes as readonly Message[]).map(withLimit) }],
  };
}

/** Reads the instances of targets and remembers which. */
class InstanceReads {
  readonly watch: WatchKey[] = [];
  readonly asked: RemoteQuestion[] = [];

  constructor(private readonly sources: Sources) {}

  /** Returns undefined while the target's datacenter has not answered. */
  target(chain: DiscoveryChain, id: string): Target | undefined {
    const { service, datacenter, peer, filter } = chain.targets.get(id)!;
    // They can be reached through mesh gateways only, with a proxy.
    if (peer !== '') return { instances: [], onlyPassing: false, isRemote: true };
    const isRemote = datacenter !== this.sources.datacenter;
    const instances = isRemote ? this.remote(datacenter, service) : this.own(service, partitionOfName(chain.service));
    const fits = filter.Filter === '' ? () => true : this.sources.compileFilter(filter.Filter);
    return instances && { instances: instances.filter(fits), onlyPassing: filter.OnlyPassing, isRemote };
  }

  /** The client's partition sees a service of another one only if it is exported. */
  private own(service: StoredName, partition: string): readonly CheckServiceNode[] {
    const { tables, allTables = tables } = this.sources;
    if (!isUsableIn(entriesIn(tables.entries), service, partition)) return [];
    const { value, watch } = serviceHealth(partitionOfName(service) === partition ? tables : allTables, service);
    this.watch.push(...watch);
    return value;
  }

  private remote(datacenter: string, service: StoredName): readonly CheckServiceNode[] | undefined {
    const question = { datacenter, service, isDirect: true };
    this.asked.push(question);
    return this.sources.remote ? this.sources.remote.answer(question) : [];
  }
}
