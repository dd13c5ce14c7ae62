import { assert, withinHeap } from '@tribune/platform';
import type { FeedEvent } from '@tribune/protocol';
import { encodeDeltas, topicSnapshot, type ReadTables, type Replica } from '@tribune/state-store';
import type { TopicLease } from './permit';

/** A topic is measured again when it has received this much more than its size in changes. */
const SLACK_BYTES = 4_096;

/** A row takes about this much memory for its objects, its indexes and its cached JSON, however short it is. */
const ROW_BYTES = 1_024;
/** This only protects the heap. It is generous, because the clients of a dropped topic have no rows during an outage. */
const ROWS_MAX = withinHeap(Infinity, 1 / 2) / ROW_BYTES;

interface Size {
  measured: number;
  /** A change mostly replaces rows, but counts as growth until the next measurement. */
  changed: number;
}

/** Bounds the encoded size and the rows of all cached topics, also of those that grow after their first read. */
export class TopicSizes {
  bytes = 0;
  private readonly sizes = new Map<TopicLease, Size>();
  private readonly outdated = new Set<TopicLease>();

  constructor(
    private readonly replica: Pick<Replica, 'rowCount'>,
    private readonly bytesMax: number = withinHeap(32 << 20, 1 / 32),
  ) {}

  add(lease: TopicLease, event: FeedEvent & { kind: 'snapshot' | 'deltas' }): void {
    if (event.kind === 'snapshot' && event.first) this.delete(lease);
    const size = this.sizes.get(lease) ?? { measured: 0, changed: 0 };
    this.sizes.set(lease, size);
    size[event.kind === 'snapshot' ? 'measured' : 'changed'] += event.rows.length;
    this.bytes += event.rows.length;
    if (size.changed > size.measured + SLACK_BYTES) this.outdated.add(lease);
  }

  delete(lease: TopicLease): void {
    this.bytes -= this.sizeOf(lease);
    assert(this.bytes >= 0, 'the cache is as large as the sum of its topics');
    this.sizes.delete(lease);
    this.outdated.delete(lease);
  }

  /** The tables must have all changes that were added. */
  measure(tables: ReadTables): void {
    for (const lease of this.outdated) {
      const measured = encodeDeltas([...topicSnapshot(tables, lease.topic)]).length;
      this.delete(lease);
      this.sizes.set(lease, { measured, changed: 0 });
      this.bytes += measured;
    }
  }

  /** Returns the topic that must leave a cache that is too large. The largest one costs the fewest clients their copies. */
  get surplus(): TopicLease | undefined {
    if (this.shareOf() <= 1 || this.sizes.size === 0) return undefined;
    return [...this.sizes.keys()].reduce((a, b) => (this.shareOf(b) > this.shareOf(a) ? b : a));
  }

  /** Returns the share of the nearer limit that a topic uses, or all of them together. */
  shareOf(lease?: TopicLease): number {
    const bytes = lease ? this.sizeOf(lease) : this.bytes;
    return Math.max(bytes / this.bytesMax, this.replica.rowCount(lease?.id) / ROWS_MAX);
  }

  private sizeOf(lease: TopicLease): number {
    const size = this.sizes.get(lease);
    return size ? size.measured + size.changed : 0;
  }
}
