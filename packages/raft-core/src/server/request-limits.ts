import { Metrics, TokenBucket, type Clock, type Counter, type Logger } from '@tribune/platform';

/** How many requests of clients a server handles (Consul's `limits.request_limits`). */
export interface RequestLimitOptions {
  /** `permissive` only logs. */
  readonly mode: 'permissive' | 'enforcing';
  /** Per second; undefined: no limit. */
  readonly readRate?: number;
  readonly writeRate?: number;
}

/** After a pause, this many seconds' worth of requests may come at once. */
const BURST_S = 10;

export class RequestLimits {
  private readonly exceeded: Counter<'op' | 'mode'>;
  private readonly buckets: { readonly read?: TokenBucket; readonly write?: TokenBucket };

  constructor(
    private readonly options: RequestLimitOptions,
    clock: Clock,
    private readonly logger: Logger,
    metrics: Metrics = new Metrics(),
  ) {
    this.exceeded = metrics.counter('tribune_raft_core_limited_total', 'Requests above the limit', ['op', 'mode']);
    const bucket = (rate: number | undefined): TokenBucket | undefined =>
      rate === undefined ? undefined : new TokenBucket({ perSecond: rate, burst: rate * BURST_S }, clock);
    this.buckets = { read: bucket(options.readRate), write: bucket(options.writeRate) };
  }

  get hasReadRate(): boolean {
    return this.buckets.read !== undefined;
  }

  /** Whether a request must be refused. */
  refuses(kind: 'read' | 'write'): boolean {
    if (this.buckets[kind]?.take() ?? true) return false;
    const isEnforced = this.options.mode === 'enforcing';
    this.exceeded.inc({ op: kind, mode: this.options.mode });
    this.logger.debug('request exceeded allowed rate limit', { kind, enforced: isEnforced });
    return isEnforced;
  }
}

/** Undefined: there are none. */
export function requestLimitsOf(
  { requestLimits }: { readonly requestLimits?: RequestLimitOptions },
  { clock, logger, metrics }: { readonly clock: Clock; readonly logger: Logger; readonly metrics: Metrics },
): RequestLimits | undefined {
  return requestLimits && new RequestLimits(requestLimits, clock, logger.child('rate-limit'), metrics);
}
