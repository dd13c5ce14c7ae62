// Made by bin/proto-types.mjs from the files in proto/.

import type { CallOptions, Given } from '../call';

export interface Catalog {
  /** Writes a node, and optionally an instance and checks. They stay until they are deregistered; applications use `lease.v1` instead. */
  register(request: Given<RegisterRequest>, options?: CallOptions): Promise<RegisterResponse>;
  /** Removes a check, an instance, or a node with everything on it. */
  deregister(request: Given<DeregisterRequest>, options?: CallOptions): Promise<DeregisterResponse>;
  /** Names of all services with the union of their tags. */
  listServices(request: Given<ListServicesRequest>, options?: CallOptions): Promise<ListServicesResponse>;
  /** Lists the nodes, or reads one by its name. */
  listNodes(request: Given<ListNodesRequest>, options?: CallOptions): Promise<ListNodesResponse>;
  /** Instances of one service with their node and checks. */
  instances(request: Given<InstancesRequest>, options?: CallOptions): Promise<InstancesResponse>;
  /** Runs a prepared query: the healthy instances that it selects, in random order unless it sorts them. */
  executeQuery(request: Given<ExecuteQueryRequest>, options?: CallOptions): Promise<ExecuteQueryResponse>;
  /** The address at which transparent proxies accept connections to a service. */
  virtualAddress(request: Given<VirtualAddressRequest>, options?: CallOptions): Promise<VirtualAddressResponse>;
  /** Names of all datacenters: the own one first, then the nearest. */
  listDatacenters(request: Given<ListDatacentersRequest>, options?: CallOptions): Promise<ListDatacentersResponse>;
  /**
   * One service with all its instances, healthy or not: a snapshot, then deltas. After an interruption either start
   * anew, or resume on any server with the last revision and history seen; if the deltas since then are gone, the watch starts with
   * a snapshot. The first message is sent at once: on a resume without changes it is an empty delta.
   */
  watch(request: Given<WatchRequest>, options?: CallOptions): AsyncIterable<WatchEvent>;
  /** Names of added and removed services, for gateways. */
  watchServices(request: Given<WatchServicesRequest>, options?: CallOptions): AsyncIterable<WatchServicesEvent>;
  /** Added, changed and removed nodes, for gateways. */
  watchNodes(request: Given<WatchNodesRequest>, options?: CallOptions): AsyncIterable<WatchNodesEvent>;
}

export type Consistency = 'LINEARIZABLE' | 'STALE';

export interface Node {
  readonly id: string;
  readonly node: string;
  readonly address: string;
  readonly datacenter: string;
  readonly taggedAddresses: Readonly<Record<string, string>>;
  readonly meta: Readonly<Record<string, string>>;
  readonly createIndex: string;
  readonly modifyIndex: string;
  readonly locality: Locality | null;
  /** In a registration it takes precedence over the metadata. */
  readonly partition: string;
}

export interface Locality {
  readonly region: string;
  readonly zone: string;
}

export interface ServiceAddress {
  readonly address: string;
  readonly port: number;
}

export interface ServicePort {
  readonly name: string;
  readonly port: number;
  /** True for exactly one port, which is also the instance's `port`. */
  readonly default: boolean;
}

export interface Weights {
  readonly passing: number;
  readonly warning: number;
}

export interface Service {
  readonly id: string;
  readonly service: string;
  readonly kind: string;
  readonly tags: readonly string[];
  /** Empty: use the node's address. */
  readonly address: string;
  readonly port: number;
  readonly taggedAddresses: Readonly<Record<string, ServiceAddress>>;
  readonly meta: Readonly<Record<string, string>>;
  readonly weights: Weights | null;
  readonly enableTagOverride: boolean;
  /** JSON of Consul's Proxy object; empty when the service is not a proxy. */
  readonly proxyJson: string;
  readonly connectNative: boolean;
  readonly createIndex: string;
  readonly modifyIndex: string;
  /** Several named ports; `port` is then left out when registering. */
  readonly ports: readonly ServicePort[];
  /** Unix socket that the instance listens on. */
  readonly socketPath: string;
  readonly locality: Locality | null;
  /** Unhealthy, as are too many of the service: use it all the same. Ignored when registering. */
  readonly protected: boolean;
  /** In a registration they take precedence over the metadata. */
  readonly namespace: string;
  readonly partition: string;
}

export interface Check {
  readonly node: string;
  readonly checkId: string;
  readonly name: string;
  /** passing, warning, critical */
  readonly status: string;
  readonly notes: string;
  readonly output: string;
  /** Empty: a check of the node itself. */
  readonly serviceId: string;
  readonly serviceName: string;
  readonly serviceTags: readonly string[];
  readonly type: string;
  readonly createIndex: string;
  readonly modifyIndex: string;
  /** JSON of Consul's Definition object; empty when there is none. */
  readonly definitionJson: string;
  /** Go durations (`10s`) of the check that an agent runs; empty when unknown. */
  readonly interval: string;
  readonly timeout: string;
  /** Port of the proxy listener through which the check reaches its instance. */
  readonly exposedPort: number;
}

export interface Instance {
  readonly node: Node | null;
  readonly service: Service | null;
  /** The node's own checks and the instance's. */
  readonly checks: readonly Check[];
  /** Worst of the checks: passing, warning or critical. */
  readonly status: string;
}

export interface RegisterRequest {
  /** create_index and modify_index are ignored. Its datacenter is that of the request. */
  readonly node: Node | null;
  readonly skipNodeUpdate: boolean;
  readonly service: Service | null;
  readonly checks: readonly Check[];
  /** The reason for the change, for its history: at most 512 bytes. */
  readonly message: string;
}

export interface RegisterResponse {
  readonly revision: string;
}

export interface DeregisterRequest {
  readonly node: string;
  /** At most one of the two. If both are empty, the node is deregistered. */
  readonly serviceId: string;
  readonly checkId: string;
  readonly datacenter: string;
  /** As in RegisterRequest. */
  readonly message: string;
}

export interface DeregisterResponse {
  readonly revision: string;
}

export interface ListServicesRequest {
  readonly consistency: Consistency;
  readonly datacenter: string;
  /** The maximum number of items in the response. 0: the whole list. */
  readonly pageSize: number;
  /** The `next_page_token` of the previous page. */
  readonly pageToken: string;
}

export interface ServiceSummary {
  readonly service: string;
  readonly tags: readonly string[];
}

export interface ListServicesResponse {
  readonly revision: string;
  readonly services: readonly ServiceSummary[];
  /** ACLs have removed items from the result. */
  readonly filteredByAcls: boolean;
  /** Empty on the last page. */
  readonly nextPageToken: string;
  /** The number of items on all pages. It is set only with a `page_size`. */
  readonly totalSize: number;
  /** The token lacks this permission for some possible items, such as `node:read`. With `; all`, it can see none. */
  readonly missingPermission?: string;
}

export interface ListNodesRequest {
  readonly consistency: Consistency;
  readonly datacenter: string;
  /** The maximum number of items in the response. 0: the whole list. */
  readonly pageSize: number;
  /** The `next_page_token` of the previous page. */
  readonly pageToken: string;
  /** Selects only the node of this name, in any letter case; the page fields are then ignored. Empty: all nodes. */
  readonly node: string;
}

export interface ListNodesResponse {
  readonly revision: string;
  readonly nodes: readonly Node[];
  /** ACLs have removed items from the result. */
  readonly filteredByAcls: boolean;
  /** Empty on the last page. */
  readonly nextPageToken: string;
  /** The number of items on all pages. It is set only with a `page_size`. */
  readonly totalSize: number;
  /** The token lacks this permission for some possible items, such as `node:read`. With `; all`, it can see none. */
  readonly missingPermission?: string;
}

export interface InstancesRequest {
  readonly service: string;
  /** All must be present on the instance. */
  readonly tags: readonly string[];
  /** Leaves out instances with a check that is not passing, unless they are `protected`. */
  readonly passingOnly: boolean;
  readonly consistency: Consistency;
  /** Returns the proxies and Connect-native instances of the service instead of its instances. */
  readonly connect: boolean;
  /** Only instances with this address of their own. `service` may then be empty: instances of any service. */
  readonly address: string;
  /** Returns the instances of the ingress gateways that lead to the service instead of its instances. */
  readonly ingress: boolean;
  readonly datacenter: string;
  /** Instances that a peered cluster with this name exports. `address`, `ingress` and `api_gateway` are ignored. */
  readonly peer: string;
  /** Returns the instances of the API gateways that lead to the service instead of its instances. */
  readonly apiGateway: boolean;
  /** Instances of this zone come first, then those of its region, then the others. */
  readonly locality: Locality | null;
  /**
   * Returns the instances of the first member of this sameness group that has healthy ones. NOT_FOUND if the group is missing, or is not the
   * default for failover.
   */
  readonly samenessGroup: string;
  /** Returns no instances unless the service is exported to this partition, or belongs to it. */
  readonly exportedTo: string;
  /** The maximum number of items in the response. 0: the whole list. */
  readonly pageSize: number;
  /** The `next_page_token` of the previous page. */
  readonly pageToken: string;
}

export interface InstancesResponse {
  readonly revision: string;
  readonly instances: readonly Instance[];
  /** ACLs have removed items from the result. */
  readonly filteredByAcls: boolean;
  /** Empty on the last page. */
  readonly nextPageToken: string;
  /** The number of items on all pages. It is set only with a `page_size`. */
  readonly totalSize: number;
  /** The token lacks this permission for some possible items, such as `node:read`. With `; all`, it can see none. */
  readonly missingPermission?: string;
}

export interface ExecuteQueryRequest {
  /** Its id or name, or a name that a query template matches. */
  readonly query: string;
  /** At most so many instances. 0: all. */
  readonly limit: number;
  readonly consistency: Consistency;
  /** Where the query is stored. */
  readonly datacenter: string;
  /** Proxies and Connect-native instances, whatever the query says. */
  readonly connect: boolean;
  /** Instead of `query`: JSON of the `Service` object of a query that is not stored there. It is executed without failover. */
  readonly serviceJson: string;
  /** A query whose `Near` is `_ip` sorts by the distance from the node with this IP address. */
  readonly clientAddress: string;
}

export interface ExecuteQueryResponse {
  readonly revision: string;
  /** False: there is no such query. */
  readonly found: boolean;
  /** Name of the service that the query selects from. */
  readonly service: string;
  readonly instances: readonly Instance[];
  /** The instances are sorted by network distance. */
  readonly sorted: boolean;
  /** For DNS records, as a Go duration (`10s`). Empty: the service's own. */
  readonly dnsTtl: string;
  /** Where the instances are, after a failover possibly elsewhere. */
  readonly datacenter: string;
  /** Other datacenters and peers that were asked, because there was no healthy instance. */
  readonly failovers: number;
  /** There is no instance, but the name of another query ends with a dot and this name. */
  readonly hasNamesBelow: boolean;
  /** The query's `Near` is `_ip`, so the order depends on `client_address`. */
  readonly nearClient?: boolean;
  /** ACLs have removed items from the result. */
  readonly filteredByAcls: boolean;
  /**
   * The same instances are selected until the prepared queries or the service change after this index, and any order is by the distance
   * from the agent. It is absent if the result also depends on something else.
   */
  readonly selectionIndex?: string;
  /** Only a client agent gets it. It tells which changes of these instances its stored result outlasts. */
  readonly conditions?: string;
}

export interface VirtualAddressRequest {
  readonly service: string;
  /** The peered cluster that exports it; empty: the service of this cluster. */
  readonly peer: string;
}

export interface VirtualAddressResponse {
  /** Empty: it has none. */
  readonly address: string;
}

export interface ListDatacentersRequest {}

export interface ListDatacentersResponse {
  readonly datacenters: readonly string[];
  /** True if the call has named a tenant. */
  readonly hasTenants: boolean;
}

export interface WatchRequest {
  /** Case-insensitive: services whose names differ only in case are watched together. */
  readonly service: string;
  /** 0: start with a snapshot. */
  readonly fromRevision: string;
  readonly connect: boolean;
  /**
   * From the last event. All servers of a cluster have the same one. If it has changed (restored from a backup,
   * other permissions), the watch starts with a snapshot.
   * Empty: resume by revision only, which is safe as long as the cluster keeps its data.
   */
  readonly history: string;
  readonly datacenter: string;
  /** Instead of `service`: all instances of this kind, such as `mesh-gateway`. */
  readonly kind: string;
  /** The maximum number of items in one message. 0: as many as fit into about 64 KiB. */
  readonly pageSize: number;
}

export interface WatchEvent {
  readonly snapshot?: WatchEventSnapshot;
  readonly delta?: WatchEventDelta;
  /** Pass it in the request to resume. */
  readonly history: string;
  /** The token lacks this permission for some possible items, such as `node:read`. With `; all`, it can see none. */
  readonly missingPermission?: string;
}

export interface WatchEventSnapshot {
  readonly revision: string;
  readonly instances: readonly Instance[];
  /** A large snapshot is sent in parts; true for all but the last. Use the state and its revision after the last part. */
  readonly more: boolean;
}

export interface WatchEventDelta {
  readonly revision: string;
  /** New and changed instances, with all fields. */
  readonly upserts: readonly Instance[];
  readonly removals: readonly InstanceKey[];
  /** As in Snapshot. */
  readonly more: boolean;
}

export interface InstanceKey {
  readonly node: string;
  readonly serviceId: string;
  readonly namespace: string;
  readonly partition: string;
}

export interface WatchServicesRequest {
  /** 0: start with a snapshot. */
  readonly fromRevision: string;
  /** As in WatchRequest. */
  readonly history: string;
  readonly datacenter: string;
  /** The maximum number of items in one message. 0: as many as fit into about 64 KiB. */
  readonly pageSize: number;
}

export interface WatchServicesEvent {
  readonly revision: string;
  /** True: `upserts` is the whole list. */
  readonly snapshot: boolean;
  readonly upserts: readonly string[];
  readonly removals: readonly string[];
  /** As in WatchEvent.Snapshot. */
  readonly more: boolean;
  readonly history: string;
  /** The token lacks this permission for some possible items, such as `node:read`. With `; all`, it can see none. */
  readonly missingPermission?: string;
}

export interface WatchNodesRequest {
  /** 0: start with a snapshot. */
  readonly fromRevision: string;
  /** As in WatchRequest. */
  readonly history: string;
  /** Only the node of this name. Empty: all. */
  readonly node: string;
  readonly datacenter: string;
  /** The maximum number of items in one message. 0: as many as fit into about 64 KiB. */
  readonly pageSize: number;
}

export interface WatchNodesEvent {
  readonly revision: string;
  /** True: `upserts` is the whole list. */
  readonly snapshot: boolean;
  readonly upserts: readonly Node[];
  readonly removals: readonly string[];
  /** As in WatchEvent.Snapshot. */
  readonly more: boolean;
  readonly history: string;
  /** The token lacks this permission for some possible items, such as `node:read`. With `; all`, it can see none. */
  readonly missingPermission?: string;
}
