import {
  ANY_NAMESPACE,
  DEFAULT_NAME,
  DEFAULT_TENANT,
  inPartition,
  isInTenant,
  isQualified,
  localName,
  qualify,
  qualifyLike,
  tenant,
  tenantOf,
  unscoped,
  type LocalName,
  type StoredName,
} from '@tribune/tenancy';

/** The tenant that a reference names. An empty part is that of the object which contains the reference. */
export interface ReferredTenant {
  readonly Partition?: string | undefined;
  readonly Namespace?: string | undefined;
}

/** Returns the stored name that a reference means. `owner` is the stored name of the object that contains it. */
export function referredName(owner: StoredName, name: string, { Partition, Namespace }: ReferredTenant): StoredName {
  const own = tenantOf(owner);
  const namespace = Namespace || (own.namespace === ANY_NAMESPACE ? DEFAULT_NAME : own.namespace);
  return qualify(tenant(Partition || own.partition, namespace), name);
}

export const partitionOfName = (name: StoredName): string => tenantOf(name).partition;

/** Returns the stored name of an object that holds for the whole partition of `other`, such as `proxy-defaults`. */
export const inPartitionOf = (other: StoredName, name: LocalName): StoredName =>
  isQualified(other) ? inPartition(partitionOfName(other), name) : unscoped(name);

/** Returns the name with the same namespace in another partition. */
export const movedTo = (partition: string, name: StoredName): StoredName =>
  qualify({ partition, namespace: tenantOf(name).namespace }, localName(name));

const WILDCARD = '*';

/** A wildcard stands for all services of its namespace, or of all namespaces if that is `*`, too. */
export const isWildcard = (name: string): boolean => localName(name) === WILDCARD;

export const isCoveredBy = (pattern: StoredName, name: StoredName): boolean =>
  isWildcard(pattern) && isInTenant(tenantOf(pattern), name);

export const partitionWildcard = (partition: string): StoredName =>
  qualify({ partition, namespace: ANY_NAMESPACE }, WILDCARD);

const DEFAULT_WILDCARDS = [qualify(DEFAULT_TENANT, WILDCARD), partitionWildcard(DEFAULT_NAME)];

/** Returns the wildcards that cover a name, the more exact one first. */
export const wildcardsOf = (name: StoredName): readonly StoredName[] =>
  isQualified(name) ? [qualifyLike(name, WILDCARD), partitionWildcard(partitionOfName(name))] : DEFAULT_WILDCARDS;
