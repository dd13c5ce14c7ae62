import type { AgentConfig } from '@tribune/config';

/** Finds a server of a secondary datacenter whose `down_policy` has had no effect so far. */
export function deniedCopies(config: AgentConfig | undefined): readonly string[] {
  if (!config?.keys.server || config.primaryDatacenter === config.datacenter) return [];
  if (!config.accessControl.isEnabled || config.accessControl.downPolicy !== 'deny') return [];
  return [
    'Without its primary, this datacenter will refuse global tokens after acl.token_ttl, because down_policy is "deny".',
  ];
}
