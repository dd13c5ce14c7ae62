import { toRead } from '@tribune/acl';
import type { Session, Unindexed } from '@tribune/model';
import {
  isDefaultTenant,
  qualify,
  shownName,
  unscoped,
  type Local,
  type Tenant,
  type StoredName,
} from '@tribune/tenancy';
import type { Caller } from '@tribune/pipeline';
import type { NamedTenant } from '../calls/named-tenant';

/** What sessions need to know of a request, over HTTP or gRPC. */
export interface SessionCall {
  readonly caller: Caller;
  readonly agentNode: string;
  readonly hasTenants: boolean;
  readonly tenant: Tenant;
  tenantWith(body: NamedTenant): Tenant;
  qualify(name: string, tenant?: Tenant): StoredName;
  qualifyNode(name: string, tenant?: Tenant): StoredName;
}

/** Gives a new session its tenant and its stored names. The state machine finds out which of its `nodeChecks` are of services. */
export async function sessionIn(
  call: SessionCall,
  tenant: Tenant,
  given: Local<Unindexed<Session>>,
): Promise<Unindexed<Session>> {
  const serviceChecks = given.serviceChecks?.map(({ id, namespace }) => {
    const own = call.tenantWith({ partition: tenant.partition, namespace: namespace || tenant.namespace });
    return { id: call.qualify(id, own), namespace: call.hasTenants ? own.namespace : namespace, own };
  });
  // The result tells whether such a check exists, and whether it is critical.
  for (const namespace of new Set(serviceChecks?.map(({ own }) => own.namespace)))
    if (namespace !== tenant.namespace)
      await call.caller.require(toRead.service(qualify({ ...tenant, namespace }, '')));
  return {
    ...given,
    node: call.qualifyNode(given.node, tenant),
    nodeChecks: given.nodeChecks?.map((id) => unscoped(shownName(call.qualify(id, tenant), call.hasTenants))) ?? null,
    serviceChecks: serviceChecks?.map(({ id, namespace }) => ({ id, namespace })) ?? null,
    ...(!isDefaultTenant(tenant) && { tenant }),
  };
}
