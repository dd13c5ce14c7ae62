import { badRequest } from '@tribune/platform/http-error';
import { markedNameOf } from '@tribune/model';
import type { RegisterCommand, Registration } from '@tribune/state-store';
import { DEFAULT_TENANT, type Local, type Tenant } from '@tribune/tenancy';
import type { Call } from '../../call';
import { registrationIn } from '../../../core/catalog/registration';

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
