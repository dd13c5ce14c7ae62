import type { CheckServiceNode } from '@tribune/model';
import type { InstancesQuery } from '@tribune/protocol';
import { serviceHealth, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

type Chosen = Pick<InstancesQuery, 'tags' | 'passingOnly' | 'connect' | 'address'>;

/** The instances of a service that `catalog.v1` gives. */
export function instancesOf(tables: ReadTables, service: StoredName, query: Chosen): readonly CheckServiceNode[] {
  const { tags = [], passingOnly = false, connect = false, address } = query;
  const { value } = serviceHealth(tables, service, { tags, passingOnly, connect });
  return address === undefined ? value : value.filter((instance) => instance.service.address === address);
}
