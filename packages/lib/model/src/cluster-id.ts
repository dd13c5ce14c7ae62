import { unscoped } from '@tribune/tenancy';

/**
 * The entry that tells clusters apart, as JSON text: a random UUID that the first leader stores. Revisions can be compared only
 * within the same cluster. Each server also keeps the ID beside its log, and the leader stores it again after a restore.
 */
export const CLUSTER_ID = { kind: 'cluster-id', name: unscoped('cluster-id') } as const;

/** The part of an ID that no recovery changes. */
export const foundingIdOf = (id: string): string => id.split('+')[0]!;

/** The gossip tag with a server's cluster ID. Servers lack it until they have learned their ID. */
export const CLUSTER_TAG = 'cluster';

/** The file in which an agent keeps the ID of its cluster. */
export const CLUSTER_ID_FILE = 'cluster-id';

/** Reads the text of that file. Anything but an ID counts as none, so that a damaged file does not make an agent foreign. */
export const clusterIdIn = (text: string): string | undefined =>
  /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}(\+\d+)?$/.exec(text.trim())?.[0];
