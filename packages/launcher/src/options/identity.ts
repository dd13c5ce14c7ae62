import { isIPv4 } from 'node:net';
import type { AgentConfig } from '@tribune/config';
import type { LocalNode } from '@tribune/protocol';

/** Known once the data folder is open. */
export interface AgentIdentity {
  readonly nodeId: string;
  readonly dataPath: string;
  /** How long the agent was away, if it had stopped for a restart. */
  readonly restartMs?: number | undefined;
}

/** This node as the catalog shows it. */
export function localNodeOf(config: AgentConfig, { nodeId }: AgentIdentity): LocalNode {
  return {
    id: nodeId,
    node: config.nodeName,
    address: config.advertiseHost,
    datacenter: config.datacenter,
    taggedAddresses: taggedAddressesOf(config),
    meta: config.nodeMeta,
    ...(config.locality && { locality: config.locality }),
  };
}

/** `lan`, `wan`, `lan_ipv4` and so on, as in Consul; configured addresses override them. */
export function taggedAddressesOf(config: AgentConfig): Readonly<Record<string, string>> {
  const family = (address: string): string => (isIPv4(address) ? 'ipv4' : 'ipv6');
  const { advertiseHost: lan, advertiseWanHost: wan } = config;
  return { lan, [`lan_${family(lan)}`]: lan, wan, [`wan_${family(wan)}`]: wan, ...config.taggedAddresses };
}
