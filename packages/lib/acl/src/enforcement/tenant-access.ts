import type { Namespace } from '@tribune/model';
import { ANY_NAMESPACE, DEFAULT_TENANT, qualify, type Tenant } from '@tribune/tenancy';
import { denied } from '../access-error';
import { UNLIMITED, type Authorizer, type Permission, type Resource } from '../authorizer';
import { enforce, type Grant } from '../grant';
import { ANONYMOUS_ACCESSOR } from '../kinds';
import { toWrite, requirementOf } from './requirement';

const IN_NAMESPACE: readonly Resource[] = ['namespace', 'acl', 'key', 'service', 'intention', 'session'];

/** Operators see all namespaces, and other tokens those in which they may read anything. */
export const canReadNamespace = (authorizer: Authorizer, namespace: Tenant): boolean =>
  authorizer.allows('operator', 'read') ||
  IN_NAMESPACE.some((resource) => authorizer.allowsAny(resource, 'read', namespace));

/** Every token but the anonymous one may read its own partition. */
export const canReadPartition = (
  { authorizer, accessor, tenant = DEFAULT_TENANT }: Grant,
  partition: string,
): boolean =>
  authorizer.allows('operator', 'read') || (accessor !== ANONYMOUS_ACCESSOR && tenant.partition === partition);

/** Whether a token may read all services and nodes of a tenant. Without a tenant, the question is about all tenants. */
export const canReadCatalog = (authorizer: Authorizer, tenant?: Tenant): boolean =>
  authorizer.allowsAll('service', 'read', tenant) && authorizer.allowsAll('node', 'read', tenant);

/** Throws an `AccessError` unless the token has this permission for every possible name of the tenant. */
export function enforceAll(grant: Grant, resource: Resource, permission: Permission, tenant: Tenant): void {
  if (!grant.authorizer.allowsAll(resource, permission, tenant))
    throw denied(grant, requirementOf(resource, permission, qualify(tenant, '')));
}

/** Whether a token may read the services that a partition imports from peers and from other partitions. */
export function canReadImports(
  authorizer: Authorizer,
  partition: string,
  namespace = DEFAULT_TENANT.namespace,
): boolean {
  if (authorizer.allowsAny('service', 'write', { partition, namespace: ANY_NAMESPACE })) return true;
  return canReadCatalog(authorizer, { partition, namespace });
}

/** Returns the rules for the rows of an imported service: the token may read all of them, but write no more than before. */
export const importerOf = (own: Authorizer): Authorizer => ({
  ...UNLIMITED,
  id: `importer ${own.id}`,
  isUnlimited: false,
  allows: (resource, permission, name) => permission === 'read' || own.allows(resource, permission, name),
});

/** Throws an `AccessError` unless the token may replace `before` by `after`. An absent `after` deletes the namespace. */
export function enforceNamespace(
  grant: Grant,
  namespace: Tenant,
  before: Namespace | undefined,
  after: Namespace | undefined,
): void {
  if (!grant.authorizer.allows('operator', 'write')) enforce(grant, toWrite.namespace(namespace));
  // Defaults give the namespace's tokens the policies of the namespace `default`, which can reach other tenants.
  if (after && defaultsOf(before) !== defaultsOf(after))
    enforce(grant, toWrite.acl({ ...DEFAULT_TENANT, partition: namespace.partition }));
  // A deletion sets `DeletedAt`, and the leader removes the entry when the namespace is empty.
  if (!after) return enforce(grant, toWrite.operator());
  // The quota ends with the namespace, and a new namespace of the same name has none.
  const quotaAfter = after.DeletedAt ? '' : quotaOf(after);
  const isForOperators = quotaOf(before) !== quotaAfter || (before && identityOf(before) !== identityOf(after));
  if (isForOperators) enforce(grant, toWrite.operator());
}

const defaultsOf = ({ ACLs }: Namespace = {}): string =>
  JSON.stringify([ACLs?.PolicyDefaults ?? [], ACLs?.RoleDefaults ?? []]);

/** These members separate a namespace from an earlier one of the same name. */
const identityOf = ({ ID, HistoryAfter }: Namespace): string => JSON.stringify([ID, HistoryAfter]);

const quotaOf = ({ Quota }: Namespace = {}): string =>
  Object.entries(Quota ?? {})
    .flatMap(([name, limit]) => (limit ? `${name}=${limit}` : []))
    .sort()
    .join();
