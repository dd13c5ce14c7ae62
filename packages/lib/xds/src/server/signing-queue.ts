import { sleep, type Clock } from '@tribune/platform';
import { ApiError, type AuthorityApi } from '@tribune/protocol';
import { qualify, tenantOf } from '@tribune/tenancy';

/** So few requests fit into the time that a server lets them wait for its rate limit, and into their deadline on a busy machine. */
const CONCURRENT_MAX = 8;
/** This many certificates may wait per worker and namespace. Further proxies are refused, and reconnect. */
const WAITING_MAX = 20_000;
const RETRY_MS = 500;
const ATTEMPTS_MAX = 120;

type SignLeaf = AuthorityApi['signLeaf'];

interface Queue {
  readonly waiting: Set<() => void>;
  running: number;
}

/**
 * Has certificates signed a few at a time. When thousands of proxies connect at once, they wait here instead of being refused. Each tenant
 * has its own queue, so that one that is above its request rate delays no other.
 */
export class SigningQueue {
  private readonly queues = new Map<string, Queue>();

  constructor(
    private readonly authority: Pick<AuthorityApi, 'signLeaf'>,
    private readonly clock: Clock,
  ) {}

  readonly signLeaf: SignLeaf = async (...request) => {
    const tenant = qualify(tenantOf(request[0].service), '');
    const queue = this.queues.get(tenant) ?? { waiting: new Set(), running: 0 };
    this.queues.set(tenant, queue);
    await enter(queue);
    try {
      return await this.sign(request);
    } finally {
      leave(queue);
      if (queue.running === 0) this.queues.delete(tenant);
    }
  };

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

async function enter(queue: Queue): Promise<void> {
  if (queue.running < CONCURRENT_MAX) return void queue.running++;
  if (queue.waiting.size >= WAITING_MAX)
    throw new ApiError({ code: 'RESOURCE_EXHAUSTED' }, `${WAITING_MAX} certificates are waiting to be signed`);
  await new Promise<void>((resolve) => queue.waiting.add(resolve));
}

/** The first waiting request takes over the place. */
function leave(queue: Queue): void {
  const [next] = queue.waiting;
  if (!next) return void queue.running--;
  queue.waiting.delete(next);
  next();
}
