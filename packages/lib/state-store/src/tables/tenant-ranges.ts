import {
  ANY_NAMESPACE,
  DEFAULT_NAME,
  isDefaultTenant,
  partitionPrefix,
  QUALIFIED_RANGE,
  qualify,
  type Tenant,
} from '@tribune/tenancy';
import { KEY_MAX, type KeyRange } from './row-tree';

const [QUALIFIED_FROM, QUALIFIED_TO] = QUALIFIED_RANGE;

/**
 * Returns, in ascending order, the ranges of a tree that hold the rows of a tenant, if the keys of the tree are `start` followed by a
 * stored name. Names of the default tenant lie on both sides of the qualified ones.
 */
export function tenantRanges(scope: Tenant, start = ''): readonly KeyRange[] {
  const under = (prefix: string): KeyRange => [start + prefix, start + prefix + KEY_MAX];
  const around = (...between: KeyRange[]): readonly KeyRange[] => [
    [start, start + QUALIFIED_FROM],
    ...between,
    [start + QUALIFIED_TO, start + KEY_MAX],
  ];
  if (scope.namespace !== ANY_NAMESPACE) return isDefaultTenant(scope) ? around() : [under(qualify(scope, ''))];
  const partition = under(partitionPrefix(scope.partition));
  return scope.partition === DEFAULT_NAME ? around(partition) : [partition];
}
