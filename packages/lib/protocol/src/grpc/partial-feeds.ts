import type { FeedStream, FenceResult } from '../api/state';

/** The feed of a partial replica, which gets progress events only for its own topics and on request. */
export interface PartialFeed {
  readonly stream: FeedStream;
  /** The highest revision that was sent or asked for. */
  revision: number;
}

/**
 * Sends the progress that a read needs together with its fence. An agent would otherwise ask for it after most writes anywhere
 * in the cluster, in a second round trip.
 */
export class PartialFeeds {
  /** An agent's feed and fences share a connection. A wrong guess only causes a needless event. */
  private readonly byPeer = new Map<string, PartialFeed>();

  add(peer: string, feed: PartialFeed): void {
    this.byPeer.set(peer, feed);
  }

  remove(peer: string, feed: PartialFeed): void {
    if (this.byPeer.get(peer) === feed) this.byPeer.delete(peer);
  }

  advance(peer: string, fence: FenceResult): void {
    const feed = this.byPeer.get(peer);
    if (!feed || fence.kind !== 'confirmed' || fence.revision <= feed.revision) return;
    feed.revision = fence.revision;
    feed.stream.send({ kind: 'await', revision: fence.revision });
  }
}
