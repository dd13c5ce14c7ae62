import type { Clock, Logger, Timer } from '@tribune/platform';
import type { FairShare } from './fair-share';

/** A server keeps this much more than its share, and at least this many streams: so few are no load. */
const MARGIN = 1.1;
const KEPT_MIN = 100;
const CHECK_MS = 1_000;
/** This part of the share moves in one second. */
const MOVED_PART = 0.02;
/** A proxy that comes back cannot choose another server, and is left alone for this time. */
const RETURNED_MS = 3_600_000;

export interface BalancedStream {
  /** It is the same each time the proxy connects. */
  readonly proxy: string;
  /** Ends the stream in a way that asks the proxy to use another server. */
  move(): void;
}

/**
 * Moves streams away from a server that has more than its share, for example after another server has returned. It never refuses
 * a new stream: the other servers may be out of that proxy's reach.
 */
export class StreamBalance {
  private readonly streams = new Set<BalancedStream>();
  /** This map says when each proxy was asked to move, the oldest first. */
  private readonly moved = new Map<string, number>();
  private timer: Timer | undefined;

  constructor(
    private readonly share: Pick<FairShare, 'streams' | 'healthyServers'>,
    private readonly collaborators: { readonly clock: Clock; readonly logger: Logger },
  ) {}

  private get idealMax(): number {
    if (this.share.healthyServers < 2) return this.streams.size;
    return Math.max(KEPT_MIN, Math.ceil(this.share.streams * MARGIN));
  }

  /** Returns what to call when the stream has ended. */
  add(stream: BalancedStream): () => void {
    this.streams.add(stream);
    this.checkLater();
    return () => void this.streams.delete(stream);
  }

  close(): void {
    this.timer?.cancel();
  }

  private checkLater(): void {
    if (this.streams.size > KEPT_MIN) this.timer ??= this.collaborators.clock.setTimer(CHECK_MS, () => this.check());
  }

  private check(): void {
    const { clock, logger } = this.collaborators;
    const nowMs = clock.monotonicMs();
    for (const [proxy, atMs] of this.moved) {
      if (nowMs - atMs < RETURNED_MS) break;
      this.moved.delete(proxy);
    }
    const { idealMax } = this;
    const moving = this.movable(Math.min(this.streams.size - idealMax, Math.ceil(idealMax * MOVED_PART)));
    if (moving.length > 0)
      logger.debug('proxies are moved to other servers', {
        count: moving.length,
        streams: this.streams.size,
        idealMax,
      });
    for (const stream of moving) {
      this.moved.set(stream.proxy, nowMs);
      this.streams.delete(stream);
      stream.move();
    }
    this.timer = undefined;
    this.checkLater();
  }

  private movable(count: number): readonly BalancedStream[] {
    const found: BalancedStream[] = [];
    for (const stream of this.streams) {
      if (found.length >= count) break;
      if (!this.moved.has(stream.proxy)) found.push(stream);
    }
    return found;
  }
}
