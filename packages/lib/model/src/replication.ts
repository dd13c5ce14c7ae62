import { unscoped } from '@tribune/tenancy';

/**
 * While this entry exists, changed keys and tombstones store the leader's time. Its value is the time in milliseconds after which
 * none is missing, so it rises when tombstones are reaped.
 */
export const CHANGE_TIMES = { kind: 'change-times', name: unscoped('since') } as const;

/** The entry of this kind and name tells which keys this datacenter copies from others, so that loops are noticed. */
export const COPIED_KEYS = { kind: 'copied-keys', name: unscoped('kv') } as const;

/** Entries of this kind hold what keys were when this datacenter and another one were last the same. */
export const SYNCED_KEYS = 'synced-keys';

/** Entries of this kind tell how far something has been copied from another datacenter. Their value is JSON. */
export const REPLICATION_STATUS = 'replication-status';

/** A secondary datacenter keeps writing this entry about its primary. It remains after a promotion. */
export const PRIMARY_STATUS = { kind: REPLICATION_STATUS, name: unscoped('primary') } as const;

/** In a secondary datacenter, this entry holds the time at which the primary last confirmed the copies of its ACL objects. */
export const ACL_CONFIRMATION = { kind: REPLICATION_STATUS, name: unscoped('acl/confirmation') } as const;

/** This entry exists only while some of these copies must not be used. */
export const ACL_DISTRUST = { kind: REPLICATION_STATUS, name: unscoped('acl/distrust') } as const;

/** Which of a datacenter's shared objects are its own, and not copies. */
export interface Ownership {
  /** The objects that were last changed up to this index are. Without it, all are. */
  readonly ownUntil?: number;
  /** It has been a primary since its last replication. */
  readonly wasPrimary?: boolean;
  /** Replication is paused, because it would delete or overwrite these. */
  readonly lost?: { readonly count: number; readonly first: readonly string[] };
}

export const OWNERSHIP = { kind: REPLICATION_STATUS, name: unscoped('ownership') } as const;
