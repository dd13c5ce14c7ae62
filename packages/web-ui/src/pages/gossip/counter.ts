import type { Metric } from '../../live/agent-metrics';

type Reading = Pick<Metric, 'Count'>;

/** A counter of one pool: network segments are parts of the LAN. An agent omits one that has not counted anything yet. */
export function counterOf(counters: readonly Metric[], name: string, pool: 'lan' | 'wan'): Reading {
  const own = counters.filter(({ Name, Labels }) => Name === name && Labels?.pool?.split('_')[0] === pool);
  return { Count: own.reduce((sum, { Count }) => sum + Count, 0) };
}

/** Since the reading before. After a restart of the agent it begins anew. */
export const increase = (before: Reading | undefined, now: Reading): number | undefined =>
  before && Math.max(0, now.Count - before.Count);
