import { NO_NAME, type StoredName } from '@tribune/tenancy';
import type { ReadTables } from '../tables/tables';

/** How many instances of a service have a critical check. Those of the node count, because a bad value can take a machine down. */
export const failingInstances = ({ services, checks }: ReadTables, service: StoredName): number =>
  services
    .named(service)
    .filter(({ node, id }) =>
      [NO_NAME, id].some((owner) => checks.ofInstance(node, owner).some(({ status }) => status === 'critical')),
    ).length;
