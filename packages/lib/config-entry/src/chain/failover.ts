import { quoteGo } from '@tribune/http-api';
import { partitionOfName } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { Entries } from '../entries';
import { serviceResolver, type Failover, type ServiceResolver } from '../kinds/service-resolver';
import { defaultsOf } from '../named-ports';
import { defaultGroup, groupNamed, type GroupMember } from '../sameness';
import { ChainError } from './chain';
import type { Target } from './target';

export const failoverOf = ({ subset }: Target, { Failover }: ServiceResolver): Failover | undefined =>
  Failover?.[subset] ?? Failover?.['*'];

/** Requests for a target go to `service` in the members of a sameness group. */
export interface Sameness {
  readonly service: StoredName;
  readonly members: readonly GroupMember[];
  /** The target itself counts only if it is a member. Otherwise it comes first. */
  readonly isRedirect: boolean;
}

interface Caller {
  readonly service: StoredName;
  readonly datacenter: string;
  readonly partition?: string | undefined;
  readonly ignoresGroups?: boolean | undefined;
}

/** Returns undefined if no sameness group concerns the target. `entry` is its resolver, or the zero value. */
export function samenessOf(
  target: Target,
  entry: ServiceResolver,
  caller: Caller,
  entries: Entries,
): Sameness | undefined {
  if (caller.ignoresGroups || target.peer !== '' || target.datacenter !== caller.datacenter) return undefined;
  if (entry === serviceResolver.type.zero) return defaultSameness(target.service, caller, entries);
  const rule = entry.Redirect ?? failoverOf(target, entry);
  if (!rule?.SamenessGroup) return undefined;
  const group = groupNamed(entries, partitionOfName(target.service), rule.SamenessGroup);
  if (!group) throw new ChainError(`sameness group ${quoteGo(rule.SamenessGroup)} does not exist`);
  return { service: rule.Service || target.service, members: group.members, isRedirect: rule === entry.Redirect };
}

/** A caller that names another partition gets that partition's instances only. */
function defaultSameness(service: StoredName, caller: Caller, entries: Entries): Sameness | undefined {
  const partition = caller.partition ?? partitionOfName(caller.service);
  const group = partitionOfName(service) === partition ? defaultGroup(entries, partition) : undefined;
  if (!group || defaultsOf(entries, service)?.ExternalSNI) return undefined;
  return { service, members: group.members, isRedirect: true };
}
