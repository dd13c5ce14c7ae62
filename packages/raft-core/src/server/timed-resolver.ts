import { TokenResolver, type Grant } from '@tribune/acl';
import type { Latency, Metrics } from '@tribune/platform';

/** Reading the clock takes longer than finding a token that is known. */
const TIMED_EVERY = 64;

/** Counts how often a token was resolved, and times a part of it. */
export class TimedResolver extends TokenResolver {
  private count = 0;
  private readonly seconds: Latency;

  constructor(metrics: Metrics, ...resolver: ConstructorParameters<typeof TokenResolver>) {
    super(...resolver);
    this.seconds = tokenMetrics(metrics, () => ({ known: this.count - this.searches, found: this.searches }));
  }

  override resolve(secret: string, isUse?: boolean): Grant {
    if (this.count++ % TIMED_EVERY !== 0) return super.resolve(secret, isUse);
    return this.seconds.duringCall(() => super.resolve(secret, isUse));
  }

  override resolveInOutage(secret: string, isUse?: boolean): Grant {
    this.count++;
    return super.resolveInOutage(secret, isUse);
  }
}

/** The rights of a token were known, or had to be found. */
export function tokenMetrics(metrics: Metrics, read: () => Readonly<Record<'known' | 'found', number>>): Latency {
  metrics.totals(
    'tribune_raft_core_tokens_total',
    'Tokens of requests: their rights were known, or had to be found',
    () => Object.entries(read()).map(([result, count]) => [{ result }, count]),
    ['result'],
  );
  return metrics.latency('tribune_raft_core_token_seconds', 'Time to find out what a token may do; one of 64 is timed');
}
