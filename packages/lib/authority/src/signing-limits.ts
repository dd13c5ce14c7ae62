import { sleep, type Clock } from '@tribune/platform';
import type { SigningRates } from '@tribune/model';
import { ApiError } from '@tribune/protocol';

/** A request waits this long for those of its tenant, so that small batches succeed, and is refused otherwise. Milliseconds. */
const WAIT_MAX_MS = 500;
/** It waits at most this long for those of all tenants. */
const SHARED_WAIT_MAX_MS = 5_000;
/** This applies where the configuration sets no limit. */
const CONCURRENT_MAX = 1_000;

/** The time that a request takes of the rate. */
interface Slot {
  readonly tenant: string;
  readonly fromMs: number;
  readonly untilMs: number;
}

/**
 * Consul's `csr_max_per_second` and `csr_max_concurrent`: after a new root, all services ask for new certificates. Tenants that ask at
 * the same time get equal parts.
 */
export class SigningLimits {
  private slots: Slot[] = [];
  private running = 0;
  /** The tenant that was served last is at the end. */
  private readonly waiting = new Map<string, Set<() => void>>();

  constructor(private readonly clock: Clock) {}

  /** Rejects with `RESOURCE_EXHAUSTED`. `tenant` is any text that tells tenants apart. */
  async run<T>({ perSecond, concurrent }: SigningRates, sign: () => Promise<T>, tenant = ''): Promise<T> {
    if (perSecond > 0) await this.pace(perSecond, tenant);
    await this.enter(perSecond <= 0 && concurrent > 0 ? concurrent : CONCURRENT_MAX, tenant);
    try {
      return await sign();
    } finally {
      this.running--;
      this.wakeNext();
    }
  }

  private async pace(perSecond: number, tenant: string): Promise<void> {
    const nowMs = this.clock.monotonicMs();
    this.slots = this.slots.filter(({ untilMs }) => untilMs > nowMs);
    const fromMs = this.slots.at(-1)?.untilMs ?? nowMs;
    const own = this.slots.filter((slot) => slot.tenant === tenant);
    const ownMs = own.reduce((sum, slot) => sum + slot.untilMs - Math.max(slot.fromMs, nowMs), 0);
    if (ownMs > WAIT_MAX_MS || fromMs - nowMs > SHARED_WAIT_MAX_MS) throw limitReached();
    this.slots.push({ tenant, fromMs, untilMs: fromMs + 1000 / perSecond });
    if (fromMs > nowMs) await sleep(this.clock, fromMs - nowMs);
  }

  private async enter(concurrent: number, tenant: string): Promise<void> {
    const untilMs = this.clock.monotonicMs() + WAIT_MAX_MS;
    while (this.running >= concurrent) {
      const leftMs = untilMs - this.clock.monotonicMs();
      if (leftMs <= 0 || this.waiting.get(tenant)?.size === CONCURRENT_MAX) throw limitReached();
      await this.turn(leftMs, tenant);
    }
    this.running++;
  }

  private turn(waitMs: number, tenant: string): Promise<void> {
    const queue = this.waiting.get(tenant) ?? new Set();
    this.waiting.set(tenant, queue);
    return new Promise((resolve) => {
      const done = (): void => {
        timer.cancel();
        queue.delete(done);
        if (queue.size === 0) this.waiting.delete(tenant);
        resolve();
      };
      const timer = this.clock.setTimer(waitMs, done);
      queue.add(done);
    });
  }

  private wakeNext(): void {
    const [next] = this.waiting;
    if (!next) return;
    const [tenant, queue] = next;
    this.waiting.delete(tenant);
    this.waiting.set(tenant, queue);
    const [wake] = queue;
    wake!();
  }
}

/** Consul's sentence, which its clients compare. */
const limitReached = (): ApiError =>
  new ApiError({ code: 'RESOURCE_EXHAUSTED' }, 'Rate limit reached, try again later');
