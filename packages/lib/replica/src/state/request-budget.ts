import { TokenBucket, type Clock, type FastCounter, type Metrics, type Rate } from '@tribune/platform';
import { rateLimited } from '@tribune/protocol';

/** This is Consul's message. */
const EXCEEDED = 'RPC rate limit exceeded';

/** Counts a client agent's requests to its servers, and applies `limits.rpc_rate` to them. A new rate starts with a full burst. */
export class RequestBudget {
  private readonly sent: FastCounter;
  private readonly failed: FastCounter;
  private readonly refused: FastCounter;
  private rate: Rate | undefined;
  private bucket: TokenBucket | undefined;

  /** @param takeShared asks the process that keeps the rate for several workers whether a request may be sent */
  constructor(
    metrics: Metrics,
    private readonly clock: Clock,
    private readonly rateNow: () => Rate | undefined,
    private readonly takeShared?: () => Promise<boolean>,
  ) {
    this.sent = metrics.fastCounter(
      'tribune_catalog_api_server_requests_total',
      'Requests of this client agent to servers',
    );
    this.failed = metrics.fastCounter(
      'tribune_catalog_api_server_requests_failed_total',
      'Requests of this client agent to which no server responded',
    );
    this.refused = metrics.fastCounter(
      'tribune_catalog_api_server_requests_refused_total',
      'Requests of this client agent that were not sent because of rpc_rate',
    );
  }

  /** Counts a request. With a rate limit it returns a promise, which rejects if the request must not be sent. */
  take(): Promise<void> | undefined {
    if (this.rate !== this.rateNow())
      this.bucket = (this.rate = this.rateNow()) && new TokenBucket(this.rate, this.clock);
    if (this.bucket) return this.takeFrom(this.bucket);
    this.sent.count++;
    return undefined;
  }

  countFailure(): void {
    this.failed.count++;
  }

  private async takeFrom(bucket: TokenBucket): Promise<void> {
    const isAllowed = this.takeShared ? await this.takeShared() : bucket.take();
    (isAllowed ? this.sent : this.refused).count++;
    if (!isAllowed) throw rateLimited(EXCEEDED);
  }
}
