import type { AgentConfig } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';
import { isConnectEnabled } from './certificate-authority';
import type { AddressReader, Report } from './addresses';

const SETTING = 'connect.enable_mesh_gateway_wan_federation';

/** Any server of the datacenter: its address is a placeholder of RFC 5737, because gateways go by the name. */
const anyServerOf = (datacenter: string): string => `*.${datacenter}/192.0.2.2`;

/** Servers that reach those of other datacenters through mesh gateways. The rules are Consul's. */
export function buildGatewayFederation(
  given: DecodedAgent,
  reader: AddressReader,
  report: Report,
): Pick<AgentConfig, 'gatewayFederation'> {
  const isEnabled = given.connect.enable_mesh_gateway_wan_federation;
  const primaryGateways = reader.list('primary_gateways', given.primary_gateways);
  const primaryDatacenter = (given.primary_datacenter || given.datacenter).toLowerCase();
  const isPrimary = primaryDatacenter === given.datacenter.toLowerCase();
  if (primaryGateways.length > 0 && !given.server) report('primary_gateways', "requires 'server = true'");
  if (primaryGateways.length > 0 && isPrimary)
    report('primary_gateways', 'should only be configured in a secondary datacenter');
  if (!isEnabled) return { gatewayFederation: undefined };
  if (!isConnectEnabled(given)) report(SETTING, "requires 'connect.enabled = true'");
  if (!given.server) report(SETTING, "requires 'server = true'");
  if (given.node_name.includes('/')) report(SETTING, "requires that 'node_name' not contain '/' characters");
  if (given.retry_join_wan.length > 0) report('retry_join_wan', `is incompatible with '${SETTING} = true'`);
  const join = primaryGateways.length > 0 && !isPrimary ? [anyServerOf(primaryDatacenter)] : [];
  return { gatewayFederation: { primaryGateways, join } };
}
