import { badRequest } from '@tribune/platform/http-error';
import { checkIn, instanceIn, markedNameOf, nodeIn } from '@tribune/model';
import type { Fence } from '@tribune/replica';
import type { RegisterCommand, Registration } from '@tribune/state-store';
import {
  DEFAULT_TENANT,
  isQualified,
  localName,
  unscoped,
  type Local,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import type { Call } from '../../call';

/** Throws 400 if a name in these records would pose as a name of another tenant. */
export function refuseMarkedNames({ hasTenants }: Call, ...records: readonly (object | null | undefined)[]): void {
  if (hasTenants && markedNameOf(...records) !== undefined)
    throw badRequest('A name must not begin with the control character U+001F');
}

/** Qualifies the command that was made from a request. The service and each check can name their own namespace. */
export function qualifiedRegistration(
  call: Call,
  request: Registration,
  command: Local<RegisterCommand>,
): RegisterCommand {
  if (!call.hasTenants) return registrationIn(DEFAULT_TENANT, command);
  refuseMarkedNames(call, command.node, command.service, ...command.checks);
  const checks = [...(request.checks ?? []), request.check].filter((check) => check !== null);
  const named = [request, request.service, ...checks].map((record) => record?.partition?.toLowerCase());
  const [partition, other] = new Set(named.filter(Boolean));
  if (other !== undefined) throw badRequest('A node, its service and its checks must be in the same partition');
  const tenant = call.tenantWith({ partition, namespace: request.service?.namespace || request.namespace });
  const tenantOfCheck = (at: number): Tenant =>
    call.tenantWith({ partition, namespace: checks[at]!.namespace || tenant.namespace });
  return registrationIn(tenant, command, tenantOfCheck);
}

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
