import type { IncomingMessage } from 'node:http';
import type { Fence, TenancySwitch } from '@tribune/replica';
import type { Call } from './call';

const NAMES_TENANT = /^\/v1\/(?:namespace|partition)|[?&](?:ns|namespace|partition|ap|sg|sameness-group)=[^&]/;

/**
 * Whether a request must wait for the servers to confirm that the switch is off, because this agent may be behind. That holds if
 * the request names a tenant, and for a write whose token may belong to one.
 */
export function needsConfirmation(
  { url = '', method, headers }: IncomingMessage,
  { isKnown }: Pick<TenancySwitch, 'isKnown'>,
  hasTokens: boolean,
): boolean {
  if (headers['x-consul-namespace'] || headers['x-consul-partition'] || NAMES_TENANT.test(url)) return true;
  return !isKnown && hasTokens && method !== 'GET';
}

/**
 * Enables tenants for a call if the cluster has them, although this agent has not seen that yet. Handlers need this if they would
 * otherwise ignore the tenant that a body names, instead of refusing it.
 */
export async function confirmTenancy(call: Call, fence: Fence): Promise<void> {
  if (!(await fence.hasTenantsAt(await fence.confirm()))) return;
  call.decodeWithTenants();
  await call.caller.findTenant();
}
