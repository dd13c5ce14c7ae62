import { isDefaultTenant, type Tenant } from '@tribune/model';
import { badRequest } from '@tribune/platform/http-error';
import type { TxnOperation } from '@tribune/state-store';
import type { Call } from '../../http/call';
import { namedTenant, type NamedTenant } from '../../http/request-tenant';

/** Gives an operation its stored names. What it does not say about its tenant comes from the request, and then from the token. */
export function operationIn(call: Call, named: NamedTenant, operation: TxnOperation): TxnOperation {
  if (!call.hasTenants) return operation;
  const ofRequest = namedTenant({ ...call.reach, tenancy: 'namespace' }, call.headers, call.query);
  const tenant = call.tenantWith({
    partition: named.partition || ofRequest.partition,
    namespace: named.namespace || ofRequest.namespace,
  });
  return qualified(call, tenant, operation);
}

function qualified(call: Call, tenant: Tenant, operation: TxnOperation): TxnOperation {
  if (operation.kind === 'kv')
    return { kind: 'kv', operation: { ...operation.operation, key: call.qualify(operation.operation.key, tenant) } };
  if (!isDefaultTenant(tenant)) throw badRequest('Only KV operations can be in a namespace');
  return operation;
}
