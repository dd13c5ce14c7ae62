import { isIPv6 } from 'node:net';
import { type JsonObject } from '@tribune/http-api';
import { localName, qualifyLike, unscoped, type StoredName } from '@tribune/tenancy';
import type { Lease } from './lease';

/**
 * Catalog records. `null` and the empty list are different answers in Consul's JSON, so records keep the difference.
 * `createIndex` and `modifyIndex` are Raft indexes (safe integers); 0 in a record that has not been applied yet.
 */
export interface Node {
  /** UUID text, or '' for a node registered without one. */
  readonly id: string;
  readonly node: StoredName;
  readonly address: string;
  readonly datacenter: string;
  readonly taggedAddresses: Readonly<Record<string, string>> | null;
  readonly meta: Readonly<Record<string, string>> | null;
  readonly locality: Locality | null;
  readonly createIndex: number;
  readonly modifyIndex: number;
}

/** Cloud region and zone of a node or an instance. */
export interface Locality {
  readonly region: string;
  readonly zone: string;
}

export interface ServiceAddress {
  readonly address: string;
  readonly port: number;
}

export interface Weights {
  readonly passing: number;
  readonly warning: number;
}

/** One of several named ports of an instance. */
export interface ServicePort {
  readonly name: string;
  readonly port: number;
  /** Exactly one is; it is also the instance's `port`. */
  readonly isDefault: boolean;
}

/** JSON kept as the user sent it (proxy configuration, Connect settings), with Consul's PascalCase keys. */
export type { JsonObject, JsonValue } from '@tribune/http-api';

/** One instance of a service on one node. `id` is unique on its node only. */
export interface ServiceInstance {
  readonly node: StoredName;
  readonly id: StoredName;
  readonly service: StoredName;
  /** '' typical, or connect-proxy, mesh-gateway, terminating-gateway, ingress-gateway. */
  readonly kind: string;
  readonly tags: readonly string[] | null;
  /** '' means: use the node's address. */
  readonly address: string;
  readonly port: number;
  readonly ports: readonly ServicePort[] | null;
  /** Unix socket that the instance listens on, or ''. */
  readonly socketPath: string;
  readonly taggedAddresses: Readonly<Record<string, ServiceAddress>> | null;
  readonly meta: Readonly<Record<string, string>> | null;
  readonly weights: Weights;
  /** What was registered, while another weight is set at a server (see {@link Override}). */
  readonly ownWeights?: Weights;
  readonly enableTagOverride: boolean;
  /** Consul's `Proxy` object, or null for a service that is not a proxy. `DestinationServiceName` is indexed. */
  readonly proxy: JsonObject | null;
  /** `Connect.Native`. */
  readonly connectNative: boolean;
  readonly locality: Locality | null;
  /** The instance belongs to a lease instead of an agent. */
  readonly lease?: Lease;
  /** Unhealthy, but so are most others: answers without unhealthy instances keep it. Only the state store sets this. */
  readonly isProtected?: boolean;
  readonly createIndex: number;
  readonly modifyIndex: number;
}

/** `passing | warning | critical`; the catalog stores any string that was registered, as Consul does. */
export type CheckStatus = string;

export interface HealthCheck {
  readonly node: StoredName;
  readonly checkId: StoredName;
  readonly name: string;
  readonly status: CheckStatus;
  readonly notes: string;
  readonly output: string;
  /** '' for a check of the node itself. */
  readonly serviceId: StoredName;
  readonly serviceName: StoredName;
  readonly serviceTags: readonly string[] | null;
  /** http, tcp, ttl …, or ''. */
  readonly type: string;
  /** Go duration texts of the check that an agent runs; '' when unknown. */
  readonly interval: string;
  readonly timeout: string;
  /** Port of the proxy listener through which the check reaches its instance; 0 for none. */
  readonly exposedPort: number;
  /** Consul's `Definition` object with its PascalCase keys; {} when there is none. */
  readonly definition: JsonObject;
  readonly createIndex: number;
  readonly modifyIndex: number;
}

/** Fields that commands, stored registrations and clients of earlier versions do not have. */
type AddedField = 'locality' | 'ports' | 'socketPath' | 'interval' | 'timeout' | 'exposedPort';

/** A record before it is in the catalog. */
export type Unindexed<T> = Omit<T, 'createIndex' | 'modifyIndex' | AddedField> &
  Partial<Pick<T, Extract<keyof T, AddedField>>>;

/** A node, one instance on it, and the checks that decide about the instance: the node's own and the instance's. */
export interface CheckServiceNode {
  readonly node: Node;
  readonly service: ServiceInstance;
  readonly checks: readonly HealthCheck[];
}

/** Worst of the checks' states; `passing` when there are none. Maintenance counts as critical. */
export function aggregatedStatus(checks: readonly HealthCheck[]): 'passing' | 'warning' | 'critical' {
  let worst: 'passing' | 'warning' = 'passing';
  for (const check of checks) {
    if (check.status === 'critical') return 'critical';
    if (check.status !== 'passing') worst = 'warning';
  }
  return worst;
}

export const SERF_HEALTH_CHECK_ID = unscoped('serfHealth');
export const NODE_MAINTENANCE_CHECK_ID = unscoped('_node_maintenance');
export const SERVICE_MAINTENANCE_CHECK_PREFIX = '_service_maintenance:';

/** Whether a check stands for the maintenance mode of its node or instance. */
export const isMaintenance = ({ checkId }: { readonly checkId: string }): boolean =>
  checkId === NODE_MAINTENANCE_CHECK_ID || localName(checkId).startsWith(SERVICE_MAINTENANCE_CHECK_PREFIX);

/** Returns the ID of a check that is made from the ID of its instance, in the same tenant. */
export const derivedCheckId = (prefix: string, serviceId: StoredName, suffix = ''): StoredName =>
  qualifyLike(serviceId, prefix + localName(serviceId) + suffix);

export const CONSUL_SERVICE_NAME = unscoped('consul');

/** A node has this metadata if `connect.address_family` chooses the family of its mesh addresses. */
export const MESH_FAMILY_META = 'consul-mesh-family';

/** Returns whether the proxies of a node use IPv6 for their loopback and wildcard addresses. */
export const hasIpv6Mesh = ({ address, meta }: Pick<Node, 'address' | 'meta'>): boolean =>
  meta?.[MESH_FAMILY_META] ? meta[MESH_FAMILY_META] === 'ipv6' : isIPv6(address);
