import { partitionOfMember } from '@tribune/model';
import type { Networks } from '@tribune/platform';
import type { Pool } from '@tribune/protocol';
import { DEFAULT_NAME } from '@tribune/tenancy';
import type { Alive } from '../core/messages';
import { decodeTags, type Tags } from '../serf/tags-codec';

export interface AdmissionRule {
  readonly pool: Pool;
  readonly name: string;
  readonly datacenter: string;
  /** The network segment of a LAN pool; '' is the default one. */
  readonly segment: string;
  /** The admin partition of a LAN pool. @default `default` */
  readonly partition?: string | undefined;
  /** This agent's own node id tag; empty: none. */
  readonly id: string;
  /** Where members may be; undefined: anywhere. */
  readonly networks?: Networks;
}

/**
 * Consul's error for a member that must not be in the pool; undefined accepts it. Members without Consul's tags (plain
 * serf agents) are accepted.
 */
export function refusal(
  { pool, name, datacenter, segment, partition = DEFAULT_NAME, id, networks }: AdmissionRule,
  { node, meta, host }: Alive,
): string | undefined {
  if (networks && node !== name && !networks.has(host))
    return `Member '${node}' at ${host} is not in an allowed network`;
  const tags = decodeTags(meta);
  if (pool === 'wan') return refusalOfServer(node, tags);
  if (tags.dc !== undefined && tags.dc !== datacenter) return `Member '${node}' part of wrong datacenter '${tags.dc}'`;
  if (tags.segment !== undefined && tags.segment !== segment)
    return `Member '${node}' part of wrong segment '${tags.segment}', this one is '${segment}'`;
  // Servers are in the pools of all partitions, and belong to the default one.
  if (partitionOfMember({ tags }) !== (tags.role === 'consul' ? DEFAULT_NAME : partition))
    return `Member '${node}' part of wrong partition '${partitionOfMember({ tags })}', this one is '${partition}'`;
  if (id !== '' && tags.id === id && node !== name) {
    return `Member '${node}' has conflicting node ID '${id}' with this agent's ID`;
  }
  return undefined;
}

/** Requests to a datacenter go to the servers that say they are there. So the name must say the same. */
function refusalOfServer(node: string, { role, dc }: Tags): string | undefined {
  if (role === 'node') return `Member '${node}' is not a server`;
  return dc === undefined || node.endsWith(`.${dc}`) ? undefined : `Member '${node}' part of wrong datacenter '${dc}'`;
}
