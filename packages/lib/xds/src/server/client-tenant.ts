import { type Grant } from '@tribune/acl';
import { tenantProblem } from '@tribune/config-entry';
import { invalidArgument, unmarked } from '@tribune/protocol';
import { hasTenants, type View } from '@tribune/state-store';
import {
  DEFAULT_TENANT,
  inDefaultTenant,
  inPartition,
  qualify,
  tenant,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';

/** Turns the names that a client gives into stored names. */
export interface ClientTenant {
  name(given: string): StoredName;
  node(given: string): StoredName;
}

const WITHOUT_TENANTS: ClientTenant = { name: inDefaultTenant, node: inDefaultTenant };

/** The parts that a client leaves empty are those of its token. Throws if it names no valid tenant. */
export function clientTenant(named: Tenant, { tenant: own = DEFAULT_TENANT }: Grant, view: View): ClientTenant {
  if (!hasTenants(view.tables)) return WITHOUT_TENANTS;
  const problem = tenantProblem({ Partition: named.partition, Namespace: named.namespace }, false);
  if (problem !== undefined) throw invalidArgument('tenant', problem);
  const chosen = tenant(named.partition || own.partition, named.namespace || own.namespace);
  return {
    name: (given) => qualify(chosen, unmarked('name', given)),
    node: (given) => inPartition(chosen.partition, unmarked('name', given)),
  };
}
