import { sleep, type Clock } from '@tribune/platform';
import { ApiError, type AuthorityApi } from '@tribune/protocol';

/** So few requests fit into the time that a server lets them wait for its rate limit, and into their deadline on a busy machine. */
const CONCURRENT_MAX = 8;
const WAITING_MAX = 20_000;
const RETRY_MS = 500;
const ATTEMPTS_MAX = 120;

type SignLeaf = AuthorityApi['signLeaf'];

/** Has certificates signed a few at a time. When thousands of proxies connect at once, they wait here instead of being refused. */
export class SigningQueue {
  private readonly waiting = new Set<() => void>();
  private running = 0;

  constructor(
    private readonly authority: Pick<AuthorityApi, 'signLeaf'>,
    private readonly clock: Clock,
  ) {}

  readonly signLeaf: SignLeaf = async (...request) => {
    await this.enter();
    try {
      return await this.sign(request);
    } finally {
      this.leave();
    }
  };

  private async enter(): Promise<void> {
    if (this.running < CONCURRENT_MAX) return void this.running++;
    if (this.waiting.size >= WAITING_MAX)
      throw new ApiError({ code: 'RESOURCE_EXHAUSTED' }, `${WAITING_MAX} certificates are waiting to be signed`);
    await new Promise<void>((resolve) => this.waiting.add(resolve));
  }

  /** The first waiting request takes over the place. */
  private leave(): void {
    const [next] = this.waiting;
    if (!next) return void this.running--;
    this.waiting.delete(next);
    next();
  }

  private async sign(request: Parameters<SignLeaf>): ReturnType<SignLeaf> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.authority.signLeaf(...request);
      } catch (thrown) {
        const isLimited = thrown instanceof ApiError && thrown.code === 'RESOURCE_EXHAUSTED';
        if (!isLimited || attempt === ATTEMPTS_MAX) throw thrown;
      }
      await sleep(this.clock, RETRY_MS);
    }
  }
}
