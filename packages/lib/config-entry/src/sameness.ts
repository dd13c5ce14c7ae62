import { partitionOfName } from '@tribune/model';
import { inPartition } from '@tribune/tenancy';
import type { Entries } from './entries';
import { samenessGroup, type SamenessGroup } from './kinds/sameness-group';

/** A partition of this cluster, or a peer by the name that the group's partition has for it. */
export type GroupMember =
  | { readonly partition: string; readonly peer?: undefined }
  | { readonly peer: string; readonly partition?: undefined };

export interface Group {
  readonly isDefaultForFailover: boolean;
  /** They are in the order of failover. */
  readonly members: readonly GroupMember[];
}

export function groupNamed(entries: Entries, partition: string, name: string): Group | undefined {
  const entry = entries.get(samenessGroup, inPartition(partition, name));
  return entry && groupOf(entry);
}

/** Services of the partition that have no resolver are redirected to this group. */
export function defaultGroup(entries: Entries, partition: string): Group | undefined {
  const isDefault = (one: SamenessGroup): boolean => one.DefaultForFailover && partitionOfName(one.Name) === partition;
  const entry = entries.ofKind(samenessGroup).find(isDefault);
  return entry && groupOf(entry);
}

function groupOf({ Name, DefaultForFailover, IncludeLocal, Members }: SamenessGroup): Group {
  const own = partitionOfName(Name);
  const listed = (Members ?? []).map(memberOf);
  const members = IncludeLocal ? [{ partition: own }, ...listed.filter(({ partition }) => partition !== own)] : listed;
  return { isDefaultForFailover: DefaultForFailover, members };
}

export const memberOf = ({ Partition, Peer }: { readonly Partition: string; readonly Peer: string }): GroupMember =>
  Peer === '' ? { partition: Partition.toLowerCase() } : { peer: Peer };
