import { ACL_KINDS, builtinPolicy, tokenOf, type Token } from '@tribune/acl';
import type { AgentConfig } from '@tribune/config';
import type { ReadTables } from '@tribune/state-store';
import type { Running } from './running';

/** Finds a server of a secondary datacenter whose `down_policy` has had no effect so far. */
export function deniedCopies(config: AgentConfig | undefined): readonly string[] {
  if (!config?.keys.server || config.primaryDatacenter === config.datacenter) return [];
  if (!config.accessControl.isEnabled || config.accessControl.downPolicy !== 'deny') return [];
  return [
    'Without its primary, this datacenter will refuse global tokens after acl.token_ttl, because down_policy is "deny".',
  ];
}

const needsReplication = ({ Local, Roles, Policies }: Token): boolean =>
  Boolean(Local && (Roles?.length || Policies?.some(({ ID }) => !builtinPolicy(ID))));

export function unconfirmedLocalTokens({ entries }: ReadTables, { aclReplication }: Running): readonly string[] {
  const failure = aclReplication?.failure;
  if (failure === undefined || !entries.ofKind(ACL_KINDS.token).map(tokenOf).some(needsReplication)) return [];
  return [
    `Local tokens with roles or custom policies will be refused unless you first upgrade the primary or repair replication, which fails with: ${failure}`,
  ];
}
