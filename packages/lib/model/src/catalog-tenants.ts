import {
  DEFAULT_NAME,
  isQualified,
  NO_NAME,
  partitionScope,
  qualify,
  qualifyLike,
  tenant,
  tenantOf,
  unscoped,
  type Local,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import type { HealthCheck, JsonObject, JsonValue, Node, ServiceInstance } from './catalog';
import type { CheckDefinition, ServiceDefinition } from './service-definition';

/*
 * The stored names of catalog records. An instance and its checks belong to a namespace, and a node belongs to a partition. The IDs of a
 * node's own checks have no tenant, and neither have the names inside of a proxy's configuration.
 */

type Proxied = Pick<ServiceInstance, 'service' | 'proxy'>;
type InstanceNames = Pick<ServiceInstance, 'id' | 'service'>;
type CheckNames = Pick<HealthCheck, 'node' | 'checkId' | 'serviceId' | 'serviceName'>;

/** An empty name means that there is none, in every tenant. */
const nameIn = (of: Tenant, name: string): StoredName => (name === '' ? NO_NAME : qualify(of, name));
const nodeNameIn = (of: Tenant, name: string): StoredName => nameIn(partitionScope(of), name);
const nameLike = (other: StoredName, name: JsonValue | undefined): StoredName =>
  typeof name === 'string' && name !== '' ? qualifyLike(other, name) : NO_NAME;

/** Returns the stored name of the service that a proxy stands for, or '' if it names none. */
export const proxyDestination = ({ service, proxy }: Proxied): StoredName =>
  nameLike(service, proxy?.DestinationServiceName);

/** Returns the stored ID of the instance that a sidecar proxy stands for, or '' if it names none. */
export const proxyDestinationId = ({ service, proxy }: Proxied): StoredName =>
  nameLike(service, proxy?.DestinationServiceID);

/** Returns the stored name of an upstream's service. The parts of the tenant that it does not name are those of the proxy `owner`. */
export function upstreamService(owner: StoredName, upstream: JsonObject): StoredName {
  const { partition, namespace } = tenantOf(owner);
  const of = tenant(
    String(upstream.DestinationPartition || partition),
    String(upstream.DestinationNamespace || namespace),
  );
  return qualify(of, String(upstream.DestinationName ?? ''));
}

/** Returns the labels by which a DNS name says the tenant of a stored name. Those of `default` are left out. */
export function dnsTenantLabels(name: StoredName): readonly string[] {
  const { partition, namespace } = tenantOf(name);
  return [
    ...(namespace === DEFAULT_NAME ? [] : [namespace, 'ns']),
    ...(partition === DEFAULT_NAME ? [] : [partition, 'ap']),
  ];
}

export const nodeIn = <Given extends { readonly node: string }>(
  of: Tenant,
  given: Given,
): Given & Pick<Node, 'node'> => ({
  ...given,
  node: nodeNameIn(of, given.node),
});

export const instanceIn = <Instance extends Local<InstanceNames>>(
  of: Tenant,
  instance: Instance,
): Instance & InstanceNames => ({
  ...instance,
  id: nameIn(of, instance.id),
  service: nameIn(of, instance.service),
});

export const checkIn = <Check extends Local<CheckNames>>(of: Tenant, check: Check): Check & CheckNames => ({
  ...check,
  node: nodeNameIn(of, check.node),
  checkId: check.serviceId === '' ? unscoped(check.checkId) : nameIn(of, check.checkId),
  serviceId: nameIn(of, check.serviceId),
  serviceName: nameIn(of, check.serviceName),
});

export const serviceDefinitionIn = (
  of: Tenant,
  { sidecar, ...definition }: Local<ServiceDefinition>,
): ServiceDefinition => ({
  ...definition,
  service: instanceIn(of, definition.service),
  checks: definition.checks.map((check) => withNamesIn(of, check, nameIn(of, check.checkId))),
  ...(sidecar && { sidecar: serviceDefinitionIn(of, sidecar) }),
});

/** Qualifies a check that is not a part of a service definition. Its name is its ID if it has none. */
export function checkDefinitionIn(of: Tenant, check: Local<CheckDefinition>): CheckDefinition {
  const checkId = check.serviceId === '' ? unscoped(check.checkId) : nameIn(of, check.checkId || check.name);
  return withNamesIn(of, check, checkId);
}

const withNamesIn = (of: Tenant, check: Local<CheckDefinition>, checkId: StoredName): CheckDefinition => ({
  ...check,
  checkId,
  serviceId: nameIn(of, check.serviceId),
  aliasNode: nodeNameIn(of, check.aliasNode),
  aliasService: nameIn(of, check.aliasService),
});

/** Returns the instances and checks of a definition, for {@link markedNameOf}. */
export const recordsOf = ({ service, checks, sidecar }: Local<ServiceDefinition>): readonly object[] => [
  service,
  ...checks,
  ...(sidecar ? recordsOf(sidecar) : []),
];

const NAME_FIELDS = [
  'node',
  'id',
  'service',
  'checkId',
  'name',
  'serviceId',
  'serviceName',
  'aliasNode',
  'aliasService',
];

/** Finds a name in a client's nodes, instances or checks that would pose as a name of another tenant. */
export const markedNameOf = (...records: readonly (object | null | undefined)[]): string | undefined =>
  records
    .flatMap((record) => namesIn((record ?? {}) as JsonObject))
    .find((name): name is string => typeof name === 'string' && isQualified(name));

function namesIn(record: JsonObject): readonly (JsonValue | undefined)[] {
  const { DestinationServiceName, DestinationServiceID, Upstreams } = (record.proxy ?? {}) as JsonObject;
  const upstreams = Array.isArray(Upstreams) ? (Upstreams as readonly (JsonObject | null)[]) : [];
  return [
    ...NAME_FIELDS.map((field) => record[field]),
    DestinationServiceName,
    DestinationServiceID,
    ...upstreams.map((upstream) => upstream?.DestinationName),
  ];
}
