import type { CheckServiceNode, HealthCheck, Locality, Node, ServiceInstance, Unindexed } from '@tribune/model';
import type { Local, StoredName, Tenant } from '@tribune/tenancy';
import type { Reasoned } from './origin';

/** `linearizable`: contains every write acknowledged before the call. `stale`: the local copy; needs no leader. */
export type ReadConsistency = 'linearizable' | 'stale';

export interface ReadOptions {
  /** @default 'linearizable' */
  readonly consistency?: ReadConsistency;
}

/** Where a request is answered. */
export interface InDatacenter {
  /** Servers of another datacenter answer; NOT_FOUND if there is none with this name. @default the own one */
  readonly datacenter?: string;
}

/** Selects the tenant of a request that has no stored name in it. */
export interface InTenant {
  /** The namespace can be `*` where instances are found by their address or their kind. @default the default tenant */
  readonly tenant?: Tenant;
}

/** A result, and a revision that it includes. */
export interface Revisioned<T> {
  readonly revision: number;
  readonly value: T;
  /** ACLs have removed rows, and the token may know that. */
  readonly isFiltered?: true;
  /** The token lacks this permission for some rows that the list could have. */
  readonly missingPermission?: string;
  /** The value is one page of a list. The token is empty on the last page. */
  readonly page?: { readonly nextToken: string; readonly totalSize: number };
}

export interface PageOptions {
  /** The token is empty for the first page. @default the whole list */
  readonly page?: { readonly size: number; readonly token: string };
}

export interface ListOptions extends ReadOptions, InDatacenter, InTenant, PageOptions {}

export interface NodesQuery extends ListOptions {
  /** Selects only the node of this name, in any letter case. It excludes `page`. @default all nodes */
  readonly node?: StoredName;
}

/** A node, with at most one service and any checks, written at one revision. */
export interface CatalogRegistration extends Reasoned {
  /** Its datacenter is that of the request. */
  readonly node: Unindexed<Node>;
  /** Does not change an existing node. */
  readonly skipNodeUpdate?: boolean;
  readonly service?: Omit<Unindexed<ServiceInstance>, 'node'>;
  readonly checks?: readonly Unindexed<HealthCheck>[];
}

/** A check, a service with its checks, or the node with everything on it. Missing ones are not an error. */
export interface CatalogDeregistration extends InDatacenter, Reasoned {
  readonly node: StoredName;
  readonly serviceId?: StoredName;
  readonly checkId?: StoredName;
}

export interface ServiceSummary {
  readonly service: StoredName;
  /** The union over the instances. */
  readonly tags: readonly string[];
}

export interface InstancesQuery extends ListOptions {
  /** May be '' together with `address`. */
  readonly service: StoredName;
  /** All must be on the instance. */
  readonly tags?: readonly string[];
  /** Excludes instances with a check that is not passing, but not protected ones. */
  readonly passingOnly?: boolean;
  /** Proxies and Connect-native instances of the service, instead of its other instances. */
  readonly connect?: boolean;
  /** Instances of the ingress gateways that lead to the service, instead of its own. */
  readonly ingress?: boolean;
  /** The same with API gateways. */
  readonly apiGateway?: boolean;
  /** Only instances with this service address. */
  readonly address?: string;
  /** Instances that a peered cluster exports; `address`, `ingress` and `apiGateway` are ignored. */
  readonly peer?: string;
  /** Instances of this zone come first, then those of its region, then the others. */
  readonly locality?: Locality;
  /** Selects the instances of the first member of this sameness group that has healthy ones. NOT_FOUND: the group cannot be used. */
  readonly samenessGroup?: string;
  /** There are no instances unless the service is exported to this partition, or belongs to it. */
  readonly exportedTo?: string;
}

export interface QueryExecution extends ReadOptions, InDatacenter, InTenant {
  /** Its id or name, or a name that a query template matches. */
  readonly query: string;
  /** @default 0: all */
  readonly limit?: number;
  /** Proxies and Connect-native instances, whatever the query says. */
  readonly connect?: boolean;
  /** Instead of `query`: JSON of the `Service` object of a query that is not stored there. It is executed without failover. */
  readonly serviceJson?: string;
  /** A query whose `Near` is `_ip` sorts by the distance from the node with this IP address. */
  readonly clientAddress?: string;
}

/** The result of a prepared query. */
export interface QueryResult {
  readonly service: string;
  readonly instances: readonly CheckServiceNode[];
  /** By network distance; otherwise they are in random order. */
  readonly isSorted: boolean;
  /** The order depends on {@link QueryExecution.clientAddress}. */
  readonly isNearClient?: true;
  /** A Go duration; '' for the service's own. */
  readonly dnsTtl: string;
  /** Where the instances are; '' for those of a peer. */
  readonly datacenter: string;
  /** Other datacenters and peers that were asked, because there was no healthy instance. */
  readonly failovers: number;
  /** The same instances are selected until the prepared queries or the service change after this index. */
  readonly selectionIndex?: number;
  /** It tells a client agent which changes of these instances its stored result outlasts. */
  readonly conditions?: string;
}

export interface QueryResponse extends Revisioned<QueryResult | undefined> {
  /** There is no instance, but the name of another query ends with a dot and this name. */
  readonly hasNamesBelow?: true;
}

/** Identifies an instance: a service id is only unique on its node. */
export interface InstanceKey {
  readonly node: StoredName;
  readonly serviceId: StoredName;
}

/**
 * The events of a watch. A snapshot replaces everything seen before and may come at any time (at the start, after a
 * resume that came too late, to a consumer that is too slow); a delta changes what was seen. Revisions only rise. The
 * first event comes at once: on a resume without changes it is an empty delta.
 */
export type WatchEvent<Item, Key> = WatchChange<Item, Key> & {
  /** Needed to resume; see {@link WatchOptions}. */
  readonly history: string;
  /** As in {@link Revisioned}. It is the same in all events of one watch. */
  readonly missingPermission?: string | undefined;
  /** The next event continues this one. Only a watch with a {@link WatchOptions.relay} gets such parts. */
  readonly more?: boolean;
};

export type WatchChange<Item, Key> =
  | { readonly kind: 'snapshot'; readonly revision: number; readonly items: readonly Item[] }
  /** New and changed items, and the keys of removed ones. */
  | {
      readonly kind: 'delta';
      readonly revision: number;
      readonly upserts: readonly Item[];
      readonly removals: readonly Key[];
    };

export type ServiceWatchEvent = WatchEvent<CheckServiceNode, InstanceKey>;
export type ServiceNamesWatchEvent = WatchEvent<StoredName, StoredName>;
export type NodesWatchEvent = WatchEvent<Node, StoredName>;

export interface WatchOptions {
  /** The last revision received. The watch resumes with the missing deltas, or with a snapshot if they are gone. 0: snapshot. */
  readonly fromRevision?: number;
  /**
   * From the last event. If it has changed (the cluster was restored from a backup, or the permissions are others), the watch starts
   * with a snapshot. Absent: resume by revision only.
   */
  readonly history?: string;
  /** The watch stays open when its agent loses the leader. This option is not sent to other processes. @default false */
  readonly isStale?: boolean;
  /** The caller only passes the events on, so those of another process need not be assembled. @default events are whole */
  readonly relay?: WatchRelay | undefined;
}

/** A watch that reads from another process sets this, so that a slow client is charged for what waits at that end. */
export interface WatchRelay {
  countUnread?: (count: (bytes: number, shared?: object) => void) => void;
}

/** Which instances a watch gives. @default those of the service */
export interface WatchedInstances extends InTenant {
  /** Proxies and Connect-native instances of the service, instead of its other instances. */
  readonly connect?: boolean;
  /** All instances of this kind, such as `mesh-gateway`; `service` is ''. */
  readonly kind?: string;
}

/** A watch ends when `signal` aborts and throws {@link ApiError} when the server goes away. */
export type Watch<Event> = AsyncIterable<Event>;

/** An API as applications call it: the names in requests are local, and the tenant is that of the call. */
export type LocalCalls<Api> = {
  [Method in keyof Api]: Api[Method] extends (...given: infer Given) => infer Result
    ? (...given: Local<Given>) => Result
    : never;
};

/** `catalog.v1`: service discovery for applications. Names are the stored ones. In-process object or {@link connectCatalog}. */
export interface CatalogApi {
  register(registration: CatalogRegistration): Promise<{ readonly revision: number }>;
  deregister(deregistration: CatalogDeregistration): Promise<{ readonly revision: number }>;
  listServices(options?: ListOptions): Promise<Revisioned<readonly ServiceSummary[]>>;
  listNodes(query?: NodesQuery): Promise<Revisioned<readonly Node[]>>;
  instances(query: InstancesQuery): Promise<Revisioned<readonly CheckServiceNode[]>>;
  /** Undefined: there is no such query. */
  executeQuery(execution: QueryExecution): Promise<QueryResponse>;
  /** Where transparent proxies accept connections to a service, also to one that a peered cluster exports; '' if it has no address. */
  virtualAddress(service: StoredName, peer?: string): Promise<string>;
  /** Names of all datacenters: the own one first, then the nearest. */
  listDatacenters(): Promise<readonly string[]>;
  /** The instances of a service, regardless of health. Names are case-insensitive, here and below. */
  watch(
    service: StoredName,
    options: WatchOptions & InDatacenter & WatchedInstances,
    signal: AbortSignal,
  ): Watch<ServiceWatchEvent>;
  watchServices(options: WatchOptions & InDatacenter & InTenant, signal: AbortSignal): Watch<ServiceNamesWatchEvent>;
  /** All nodes, or the one with this name. */
  watchNodes(
    options: WatchOptions & InDatacenter & InTenant & { readonly node?: StoredName },
    signal: AbortSignal,
  ): Watch<NodesWatchEvent>;
}
