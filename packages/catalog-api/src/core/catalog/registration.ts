import { checkIn, instanceIn, nodeIn } from '@tribune/model';
import type { Fence } from '@tribune/replica';
import type { RegisterCommand } from '@tribune/state-store';
import { isQualified, localName, unscoped, type Local, type StoredName, type Tenant } from '@tribune/tenancy';

type Registered = Pick<RegisterCommand, 'node' | 'service' | 'checks'>;

export const registrationIn = <Given extends Local<Registered>>(
  tenant: Tenant,
  given: Given,
  tenantOfCheck: (at: number) => Tenant = () => tenant,
): Given & Registered => ({
  ...given,
  node: nodeIn(tenant, given.node),
  ...((given.service && { service: instanceIn(tenant, given.service) }) as Pick<Registered, 'service'>),
  checks: given.checks.map((check, at) => checkIn(tenantOfCheck(at), check)),
});

/** In a namespace, the ID of a check means one of that namespace, or else one of the node itself. */
export async function meantCheckId(
  fence: Pick<Fence, 'read'>,
  node: StoredName,
  checkId: StoredName,
): Promise<StoredName> {
  if (!isQualified(checkId)) return checkId;
  const { value: isOfNode } = await fence.read([{ kind: 'node', node }], false, ({ checks }) => {
    return !checks.get(node, checkId) && checks.get(node, unscoped(localName(checkId)))?.serviceId === '';
  });
  return isOfNode ? unscoped(localName(checkId)) : checkId;
}

export const REASON_MAX = 1_024;
