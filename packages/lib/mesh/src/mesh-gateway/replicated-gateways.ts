import { FEDERATION_STATE, type CheckServiceNode, type FederationState } from '@tribune/model';
import { unscoped } from '@tribune/tenancy';
import type { Sources } from '../sources';

/** Returns the readable mesh gateways that a datacenter has last reported to the primary, or undefined if it has not. */
export function replicatedGateways(
  datacenter: string,
  { tables, access }: Pick<Sources, 'tables' | 'access'>,
): readonly CheckServiceNode[] | undefined {
  const row = tables.entries.get(FEDERATION_STATE, unscoped(datacenter));
  const mayRead = ({ node, service }: CheckServiceNode): boolean =>
    !access || (access.readsCatalog('service', service.service) && access.readsCatalog('node', node.node));
  return row && (JSON.parse(row.value) as FederationState).gateways.filter(mayRead);
}
