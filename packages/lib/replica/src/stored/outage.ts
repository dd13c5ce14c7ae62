import { sleep, type Clock } from '@tribune/platform';
import type { LinkState } from '@tribune/protocol';

const POLL_MS = 50;
/** A server that responds to requests also accepts a feed within this time, unless it has none for this agent. */
const FEED_MS_MAX = 2_000;

export interface Reconnection {
  /** Makes the feed reconnect before those of idle agents. */
  readonly hurry: () => void;
  /** Makes it reconnect now, even if it is dialing a server. */
  readonly reconnect: () => void;
}

/** Lets requests wait until the link is in an outage, or until that is over. */
export class Outage {
  /** The present feed has made progress, and so has said which cluster the servers belong to. */
  knowsCluster = false;
  private meeting: Promise<void> | undefined;
  private pause: Promise<void> | undefined;
  private readonly waiting = new Set<() => void>();

  constructor(
    private readonly link: LinkState,
    private readonly clock: Clock,
    private readonly feed: Reconnection,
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

  /** A request needs the feed. */
  hurry(): void {
    if (this.isSuspected) this.feed.hurry();
  }

  /** Resolves with false when the agent has a feed, and with true as soon as the caller should give its stored answer, or fail. */
  async confirm(hasAnswer: () => boolean): Promise<boolean> {
    this.hurry();
    while (this.isSuspected && !this.isCertain && !(this.hasBegun && hasAnswer()))
      await (this.pause ??= sleep(this.clock, POLL_MS).then(() => (this.pause = undefined)));
    return this.isSuspected;
  }

  /** Resolves when the agent has a feed again, but after `limitMs` at the latest. */
  async over(limitMs: number, signal?: AbortSignal): Promise<void> {
    if (this.isSuspected) await this.untilEnd(limitMs, signal);
  }

  /** A server has responded, so the feed should follow soon. If it does not, nothing else waits for it in this outage. */
  untilClusterIsKnown(): Promise<void> {
    if (!this.meeting && this.isSuspected) this.feed.reconnect();
    return (this.meeting ??= this.untilEnd(FEED_MS_MAX));
  }

  /** The feed is lost. */
  begin(): void {
    this.knowsCluster = false;
  }

  /** The feed is back. */
  end(): void {
    this.knowsCluster = true;
    this.meeting = undefined;
    for (const wake of this.waiting) wake();
  }

  private async untilEnd(limitMs: number, signal?: AbortSignal): Promise<void> {
    await sleep(this.clock, limitMs, signal, (wake) => {
      this.waiting.add(wake);
      return () => void this.waiting.delete(wake);
    });
  }
}
