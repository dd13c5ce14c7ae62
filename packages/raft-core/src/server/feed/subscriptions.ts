import type { Topic } from '@tribune/protocol';

export interface Subscription {
  readonly id: number;
  readonly topic: Topic;
  readonly key: string;
  /** Everything of the topic up to here has been sent. */
  position: number;
  /** A snapshot is due once this server has caught up with the subscriber. */
  needsSnapshot: boolean;
  /** The history of the rows that the subscriber has from an earlier stream. */
  resumes: string | undefined;
  /** The token of a client for which it is; undefined for the token of the stream. */
  readonly tokenId: number | undefined;
  /** The rows are for the cache of an agent that can forward the reads which count for a rate limit. */
  readonly forCache: boolean;
}

/** The subscriptions of one stream. An agent can have thousands, so the work for a change visits only the active ones. */
export class Subscriptions {
  /** Those that may have something to send, or wait for this server to catch up. */
  readonly active = new Set<Subscription>();
  private readonly byId = new Map<number, Subscription>();
  private readonly byKey = new Map<string, readonly Subscription[]>();

  all(): readonly Subscription[] {
    return [...this.byId.values()];
  }

  has(key: string): boolean {
    return this.byKey.has(key);
  }

  add(subscription: Subscription): void {
    const { id, key } = subscription;
    this.byId.set(id, subscription);
    this.byKey.set(key, [...(this.byKey.get(key) ?? []), subscription]);
    this.active.add(subscription);
  }

  /** Returns the subscription, if there was one. */
  remove(id: number): Subscription | undefined {
    const subscription = this.byId.get(id);
    if (!subscription) return undefined;
    this.byId.delete(id);
    this.active.delete(subscription);
    const others = this.byKey.get(subscription.key)!.filter((other) => other !== subscription);
    if (others.length > 0) this.byKey.set(subscription.key, others);
    else this.byKey.delete(subscription.key);
    return subscription;
  }

  /** The topic with this key has changed. */
  activate(key: string): void {
    for (const subscription of this.byKey.get(key) ?? []) this.active.add(subscription);
  }
}
