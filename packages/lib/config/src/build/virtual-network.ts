import { IpAddress } from '@tribune/platform';
import { DEFAULT_VIRTUAL_NETWORK } from '@tribune/model';
import type { AgentConfig } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';
import type { Report } from './addresses';

const DEFAULTS = { virtual_ip_cidr_v4: DEFAULT_VIRTUAL_NETWORK, virtual_ip_cidr_v6: '2000::/3' } as const;
/** As in Consul. Smaller networks have no room for services. */
const HOST_BITS_MIN = 2;

/** From where services get virtual addresses. They are IPv6 addresses where servers use IPv6. */
export function buildVirtualNetwork(
  { connect }: DecodedAgent,
  advertiseHost: string,
  report: Report,
): Pick<AgentConfig, 'virtualNetwork'> {
  const networkOf = (key: keyof typeof DEFAULTS, family: 4 | 6): string => {
    const text = connect[key];
    if (text === '') return DEFAULTS[key];
    const network = text.includes('/') ? IpAddress.parse(text)?.network : undefined;
    if (network?.family === family && network.bits - network.prefixLength >= HOST_BITS_MIN) return network.toString();
    report(`connect.${key}`, `must be an IPv${family} network with at least four addresses, in CIDR notation`);
    return '';
  };
  const [v4, v6] = [networkOf('virtual_ip_cidr_v4', 4), networkOf('virtual_ip_cidr_v6', 6)];
  const family = connect.address_family || `ipv${IpAddress.parse(advertiseHost)?.family}`;
  return { virtualNetwork: family === 'ipv6' ? v6 : v4 };
}
