/** A prefix of keys is a stored name. If its namespace is `*`, it stands for the same prefix in every namespace of the partition. */
import {
  ANY_NAMESPACE,
  DEFAULT_NAME,
  DEFAULT_TENANT,
  isInTenant,
  isQualified,
  isUnder,
  localName,
  partitionPrefix,
  qualify,
  tenantOf,
  type StoredName,
} from '@tribune/tenancy';

export const spansNamespaces = (prefix: StoredName): boolean =>
  isQualified(prefix) && tenantOf(prefix).namespace === ANY_NAMESPACE;

export const coversKey = (prefix: StoredName, key: StoredName): boolean =>
  spansNamespaces(prefix)
    ? isInTenant(tenantOf(prefix), key) && localName(key).startsWith(localName(prefix))
    : isUnder(prefix, key);

/** Returns prefixes without `*` that together include all keys of this one, for topics and watches. */
export function plainPrefixes(prefix: StoredName): readonly StoredName[] {
  if (!spansNamespaces(prefix)) return [prefix];
  const { partition } = tenantOf(prefix);
  return [
    ...(partition === DEFAULT_NAME ? [qualify(DEFAULT_TENANT, localName(prefix))] : []),
    partitionPrefix(partition),
  ];
}
