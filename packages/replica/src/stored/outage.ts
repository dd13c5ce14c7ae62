import { sleep, type Clock } from '@tribune/platform';
import type { View } from '@tribune/state-store';

/** What gossip says about the servers. */
export interface ServerPresence {
  /** How long ago one of those that are alive has last joined, or undefined if none is alive. */
  readonly joinedMsAgo: number | undefined;
}

/** Without a feed for this long, the agent is cut off: if gossip knows no live server, and if it does. */
const ALONE_MS = 1_000;
const UNREACHED_MS = 2_000;
/** A server that has just joined gets this long to accept the feed. */
const JOINING_MS = 7_000;
const POLL_MS = 50;

/** Tells an outage from the short time that a start or a change of servers takes. */
export class Outage {
  private pause: Promise<void> | undefined;
  private readonly waiting = new Set<() => void>();

  constructor(
    private readonly view: Pick<View, 'disconnectedMs'>,
    private readonly servers: ServerPresence,
    private readonly clock: Clock,
    /** Makes the feed reconnect before those of idle agents. */
    private readonly hurry: () => void,
  ) {}

  /** The agent has no feed at this moment. */
  get isSuspected(): boolean {
    return this.view.disconnectedMs > 0;
  }

  /** No server responds. */
  get isCertain(): boolean {
    const { disconnectedMs } = this.view;
    if (disconnectedMs <= ALONE_MS) return false;
    const { joinedMsAgo } = this.servers;
    return joinedMsAgo === undefined || (disconnectedMs > UNREACHED_MS && joinedMsAgo > JOINING_MS);
  }

  /** Stored answers are given now. They do not wait for a server that has just joined, which may have no state. */
  get hasBegun(): boolean {
    return this.view.disconnectedMs > UNREACHED_MS || this.isCertain;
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
