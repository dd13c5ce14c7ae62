import { unscoped } from '@tribune/tenancy';

/**
 * The entry that tells clusters apart: a random UUID as JSON text, which the first leader stores. Revisions can be compared only
 * within the same cluster.
 */
export const CLUSTER_ID = { kind: 'cluster-id', name: unscoped('cluster-id') } as const;
