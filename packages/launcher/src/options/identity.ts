import { taggedAddressesOf, type AgentConfig } from '@tribune/config';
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
