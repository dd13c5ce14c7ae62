import type { CommonState, InstanceSubset } from '@tribune/mesh';
import { serviceServerName } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';

/** The cluster of a service or of one of its subsets, and the server name by which callers ask for it. */
export const serviceCluster = (
  service: StoredName,
  { name }: Pick<InstanceSubset, 'name'>,
  { datacenter, trustDomain }: CommonState,
): string => serviceServerName({ service, subset: name, datacenter }, trustDomain);
