import { sleep, type Clock } from '@tribune/platform';
import type { LinkState } from '@tribune/protocol';

const POLL_MS = 50;

/** Lets requests wait until the link is in an outage, or until that is over. */
export class Outage {
  private pause: Promise<void> | undefined;
  private readonly waiting = new Set<() => void>();

  constructor(
    private readonly link: LinkState,
    private readonly clock: Clock,
    /** Makes the feed reconnect before those of idle agents. */
    private readonly hurry: () => void,
  ) {}

  /** The agent has no feed at this moment. */
  get isSuspected(): boolean {
    return !this.link.hasFeed;
  }

  /** It is pointless to wait for a server. */
  get isCertain(): boolean {
    return !this.link.expectsServerAt(this.clock.monotonicMs());
  }

  /** Stored answers are given now. They do not wait for a server that has just joined, which may have no state. */
  get hasBegun(): boolean {
    return this.link.phaseAt(this.clock.monotonicMs()) === 'outage';
  }

  /** Resolves with false when the agent has a feed, and with true as soon as the caller should give its stored answer, or fail. */
  async confirm(hasAnswer: () => boolean): Promise<boolean> {
    if (this.isSuspected) this.hurry();
    while (this.isSuspected && !this.isCertain && !(this.hasBegun && hasAnswer()))
      await (this.pause ??= sleep(this.clock, POLL_MS).then(() => (this.pause = undefined)));
    return this.isSuspected;
  }

  /** Resolves when the agent has a feed again, but after `limitMs` at the latest. */
  async over(limitMs: number, signal?: AbortSignal): Promise<void> {
    if (!this.isSuspected) return;
    await sleep(this.clock, limitMs, signal, (wake) => {
      this.waiting.add(wake);
      return () => void this.waiting.delete(wake);
    });
  }

  /** The feed is back. */
  end(): void {
    for (const wake of this.waiting) wake();
  }
}
