import type { Count, Metrics } from '@tribune/platform';

/** The ways of a request through a client agent. docs/maintainers/requests.md explains them. */
export const WAYS = ['cache', 'stored', 'message', 'tunnel', 'call', 'batch', 'leader', 'quorum', 'deferred'] as const;

export type Ways = Readonly<Record<(typeof WAYS)[number], Count>>;

/** Without metrics, the counts go nowhere. */
export function waysOf(metrics: Metrics | undefined): Ways {
  const counter = metrics?.fastCounterVec<'way'>(
    'tribune_link_requests_total',
    'Requests of a client agent by their way',
  );
  return Object.fromEntries(WAYS.map((way) => [way, counter?.of({ way }) ?? { count: 0 }])) as Ways;
}
