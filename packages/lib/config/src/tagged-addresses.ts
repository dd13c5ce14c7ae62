import { isIPv4 } from 'node:net';
import type { AgentConfig } from './agent-config';

/** `lan`, `wan`, `lan_ipv4` and so on, as in Consul; configured addresses override them. */
export function taggedAddressesOf(config: AgentConfig): Readonly<Record<string, string>> {
  const family = (address: string): string => (isIPv4(address) ? 'ipv4' : 'ipv6');
  const { advertiseHost: lan, advertiseWanHost: wan } = config;
  return { lan, [`lan_${family(lan)}`]: lan, wan, [`wan_${family(wan)}`]: wan, ...config.taggedAddresses };
}
