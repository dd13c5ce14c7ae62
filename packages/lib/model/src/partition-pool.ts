import { DEFAULT_NAME, inPartition, type StoredName } from '@tribune/tenancy';
import type { Member } from './member';

/** A client agent outside the default partition has its partition in this gossip tag. */
export const PARTITION_TAG = 'ap';

const POOL_PREFIX = 'ap:';

/** Returns the gossip label of a partition's pool. On a server it also stands for that pool where a network segment is asked for. */
export const partitionPool = (partition: string): string => POOL_PREFIX + partition;

/** Returns undefined for a network segment, whose name cannot have a colon. */
export const partitionOfPool = (pool: string): string | undefined =>
  pool.startsWith(POOL_PREFIX) ? pool.slice(POOL_PREFIX.length) : undefined;

export const partitionOfMember = ({ tags }: Pick<Member, 'tags'>): string => tags[PARTITION_TAG] || DEFAULT_NAME;

/** Returns the stored name of a member's node. */
export const nodeOfMember = (member: Pick<Member, 'name' | 'tags'>): StoredName =>
  inPartition(partitionOfMember(member), member.name);
