import { isOverrideCheck, type HealthCheck } from '@tribune/model';
import { NO_NAME, type StoredName } from '@tribune/tenancy';
import type { ReadTables } from '../tables/tables';

/** A drain or maintenance is somebody's decision, and says nothing about a value. */
const fails = (check: HealthCheck): boolean => check.status === 'critical' && !isOverrideCheck(check);

/** How many instances of a service have a failing check. Those of the node count, because a bad value can take a machine down. */
export const failingInstances = ({ services, checks }: ReadTables, service: StoredName): number =>
  services
    .named(service)
    .filter(({ node, id }) => [NO_NAME, id].some((owner) => checks.ofInstance(node, owner).some(fails))).length;
