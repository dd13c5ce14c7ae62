import { checkIn, instanceIn } from '@tribune/model';
import type { Fence } from '@tribune/replica';
import type { TxnOperation } from '@tribune/state-store';
import { localName, NO_NAME, type Local, type StoredName, type Tenant } from '@tribune/tenancy';
import type { Call } from '../../call';
import { namedTenant } from '../../request-tenant';
import { isOtherTenant, type NamedTenant } from '../../../core/calls/named-tenant';
import { refuseMarkedNames } from '../catalog/registration-tenant';
import { meantCheckId } from '../../../core/catalog/registration';
import { tenantNamedIn, type TxnRequest } from './txn.json';

export const tenantOfRequest = ({ reach, headers, query }: Call): NamedTenant =>
  namedTenant({ ...reach, tenancy: 'namespace' }, headers, query);

/** Returns whether a transaction names a tenant other than the default one, which is ignored while tenancy is disabled. */
export const namesTenant = (call: Call, request: TxnRequest): boolean =>
  request.some((operation) => operation && isOtherTenant(tenantNamedIn(operation))) ||
  isOtherTenant(tenantOfRequest(call));

/** Gives an operation its stored names. What it does not say about its tenant comes from the request, and then from the token. */
export async function storedOperation(
  call: Call,
  fence: Fence,
  operation: Local<TxnOperation>,
  named: NamedTenant,
): Promise<TxnOperation> {
  const ofRequest = tenantOfRequest(call);
  const tenant = call.tenantWith({
    partition: named.partition || ofRequest.partition,
    namespace: named.namespace || ofRequest.namespace,
  });
  const stored = qualifiedOperation(call, tenant, operation);
  if (stored.kind !== 'check' || stored.check.serviceId !== '' || ['set', 'cas'].includes(stored.verb)) return stored;
  // An operation on an existing check need not say whether it is of a service or of the node.
  const { check } = stored;
  const checkId = await meantCheckId(fence, check.node, call.qualify(localName(check.checkId), tenant));
  return { ...stored, check: { ...check, checkId } };
}

export function qualifiedOperation(call: Call, tenant: Tenant, operation: Local<TxnOperation>): TxnOperation {
  const nodeIn = (name: string): StoredName => (name === '' ? NO_NAME : call.qualifyNode(name, tenant));
  switch (operation.kind) {
    case 'kv':
      return { kind: 'kv', operation: { ...operation.operation, key: call.qualify(operation.operation.key, tenant) } };
    case 'node':
      return { ...operation, node: { ...operation.node, node: nodeIn(operation.node.node) } };
    case 'service': {
      refuseMarkedNames(call, operation.service);
      const node = nodeIn(operation.node);
      return { ...operation, node, service: { ...instanceIn(tenant, operation.service), node } };
    }
    case 'check':
      refuseMarkedNames(call, operation.check);
      return { ...operation, check: checkIn(tenant, operation.check) };
    case 'session':
      return operation;
  }
}
