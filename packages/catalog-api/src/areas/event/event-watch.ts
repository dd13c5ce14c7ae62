import { Inject, Injectable } from '@nestjs/common';
import { messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import type { MembershipApi } from '@tribune/protocol';
import { CLOCK, LOGGER, MEMBERSHIP } from '../../http/tokens';

/** Delay before a failed watch is restarted. Milliseconds. */
const RETRY_MS = 1_000;

/** Waits for the next user event. Watches the membership service only while there are waiters. */
@Injectable()
export class EventWatch {
  private readonly waiters = new Set<() => void>();
  private watching: AbortController | undefined;
  private readonly logger: Logger;

  constructor(
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(LOGGER) logger: Logger,
  ) {
    this.logger = logger.child('event');
  }

  /** Resolves at the next event, or when `signal` aborts. */
  next(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const done = (): void => {
        if (!this.waiters.delete(done)) return;
        signal.removeEventListener('abort', done);
        if (this.waiters.size === 0) this.stop();
        resolve();
      };
      this.waiters.add(done);
      signal.addEventListener('abort', done, { once: true });
      if (!this.watching) void this.watch();
    });
  }

  stop(): void {
    this.watching?.abort();
    this.watching = undefined;
  }

  private async watch(): Promise<void> {
    const aborter = new AbortController();
    this.watching = aborter;
    while (!aborter.signal.aborted) {
      try {
        for await (const event of this.membership.watch(aborter.signal)) {
          if (event.kind === 'userEvent') for (const wake of [...this.waiters]) wake();
        }
      } catch (error) {
        this.logger.warn('watch of user events failed, retrying', { error: messageOf(error) });
        await sleep(this.clock, RETRY_MS, aborter.signal);
      }
    }
  }
}
