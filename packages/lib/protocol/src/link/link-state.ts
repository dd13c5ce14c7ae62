/**
 * What a process knows about its servers: which cluster is its own, which server it uses, and whether it is in an outage.
 *
 *                   feed lost                 no feed for 2 s, or 1 s if all servers have failed
 *    connected ─────────────────▶ switching ────────────────────────────────────────────────────▶ outage
 *      ▲   ▲                          │                                                             │
 *      │   └──── feed of own cluster ─┴─────────────────────────────────────────────────────────────┤
 *      │                                                                                            │
 *      └──── a restore, or the own cluster returns ──── replaced ◀──── feed of another cluster ─────┘
 *
 * A link starts in `switching`, and `replaced` loses its feed as `connected` does.
 *
 * Invariants: the current server is a listed one; it changes only after it has failed or is no longer listed; time never goes back.
 */
import { assert } from '@tribune/platform';
import { OwnCluster } from './own-cluster';

export type LinkPhase = 'connected' | 'switching' | 'outage' | 'replaced';

/** An outage begins after this time without a feed: if gossip knows no live server, and if it does. */
const ALONE_MS = 1_000;
const UNREACHED_MS = 2_000;
/** A server that has just joined gets this long to accept the feed. */
const JOINING_MS = 7_000;
/** A shorter time without a leader may be an election. */
export const LEADERLESS_MS = 3_000;
/** A working feed moves to the current server once that has been in use for this long. */
const PROVEN_MS = 5_000;

export class LinkState {
  readonly cluster: OwnCluster;
  /** When a live server has last joined the gossip pool. It is undefined if none is alive. */
  joinedMs: number | undefined;
  private current: { readonly address: string; readonly sinceMs: number; hasResponded: boolean } | undefined;
  /** The listed servers whose last request has failed, in the order of those failures. */
  private readonly failures = new Set<string>();
  /** The feed has left these servers because they had no leader. */
  private readonly leaderless = new Set<string>();
  private feedLostMs: number | undefined;

  /** @param clusters the IDs that {@link OwnCluster} had before the process started */
  constructor(nowMs: number, clusters: readonly string[] = []) {
    this.feedLostMs = nowMs;
    this.cluster = new OwnCluster(...clusters);
  }

  phaseAt(nowMs: number): LinkPhase {
    if (this.hasFeed) return this.cluster.isReplacement ? 'replaced' : 'connected';
    return this.disconnectedAt(nowMs) > (this.joinedMs === undefined ? ALONE_MS : UNREACHED_MS)
      ? 'outage'
      : 'switching';
  }

  /** Returns whether a request should still wait for a server. */
  expectsServerAt(nowMs: number): boolean {
    return this.phaseAt(nowMs) !== 'outage' || nowMs - (this.joinedMs ?? -Infinity) <= JOINING_MS;
  }

  /** Returns how long the link has had no feed. */
  disconnectedAt(nowMs: number): number {
    const { feedLostMs = nowMs } = this;
    assert(nowMs >= feedLostMs, 'the time of a link never goes back');
    return nowMs - feedLostMs;
  }

  get hasFeed(): boolean {
    return this.feedLostMs === undefined;
  }

  feedReceived(): void {
    this.feedLostMs = undefined;
  }

  feedLost(nowMs: number): void {
    this.feedLostMs ??= nowMs;
  }

  /** Returns the current server, or chooses one. */
  choose(servers: readonly string[], nowMs: number): string | undefined {
    if (this.current && servers.includes(this.current.address)) return this.current.address;
    for (const address of this.failures) if (!servers.includes(address)) this.failures.delete(address);
    const address = this.bestOf(servers);
    assert((address === undefined) === (servers.length === 0), 'a link with servers has a current one');
    this.current = address === undefined ? undefined : { address, sinceMs: nowMs, hasResponded: false };
    return address;
  }

  /** Returns the first server that has not failed, or else the one whose failure is the oldest. */
  bestOf(servers: readonly string[]): string | undefined {
    return servers.find((one) => !this.failures.has(one)) ?? [...this.failures].find((one) => servers.includes(one));
  }

  succeeded(address: string): void {
    this.failures.delete(address);
    if (this.current?.address === address) this.current.hasResponded = true;
  }

  failed(address: string): void {
    this.failures.delete(address);
    this.failures.add(address);
    if (this.current?.address === address) this.current = undefined;
  }

  lacksLeader(address: string): void {
    this.leaderless.add(address);
    this.failed(address);
  }

  /** Returns the servers that waiting requests must leave, now that this one has a leader. Nothing leaves while none has one. */
  hasLeader(address: string): readonly string[] {
    this.cluster.heardFrom(address);
    const others = [...this.leaderless].filter((one) => one !== address);
    this.leaderless.clear();
    return others;
  }

  /** Returns whether a feed from this server should move. Only a feed notices that a server has lost its quorum. */
  hasMovedFrom(address: string, nowMs: number): boolean {
    const { current } = this;
    return current?.hasResponded === true && current.address !== address && nowMs - current.sinceMs >= PROVEN_MS;
  }
}
