import type { StoredName } from '@tribune/tenancy';
import type { ReadTables } from '../tables/tables';

/** How many instances of a service have a critical check of their own. */
export const failingInstances = ({ checks }: ReadTables, service: StoredName): number =>
  new Set(
    checks
      .ofService(service)
      .filter(({ status }) => status === 'critical')
      .map(({ node, serviceId }) => JSON.stringify([node.toLowerCase(), serviceId])),
  ).size;
