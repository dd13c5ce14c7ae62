import type { ReplicationRule } from '../replication/kv/rule';

/** One way, from dc1, to the same prefix. */
export const keyRule = (given: Partial<ReplicationRule>): ReplicationRule => ({
  source: 'dc1',
  prefix: '',
  destination: given.prefix ?? '',
  exclude: [],
  bothWays: false,
  conflict: 'newest',
  dryRun: false,
  token: '',
  ...given,
});
