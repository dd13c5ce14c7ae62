import { declareSize, withinHeap, withinMemory } from '@tribune/platform';
import type { DeltaStep } from '@tribune/protocol';
import { encodeDeltas, type Delta } from '@tribune/state-store';
import { ALL } from './topic-registry';

/** The changes of one command. */
export interface Revision {
  readonly revision: number;
  readonly deltas: readonly Delta[];
  /** The deltas by topic; topics without deltas are absent. */
  readonly selected?: ReadonlyMap<string, readonly Delta[]>;
}

type Select = (deltas: readonly Delta[]) => readonly Delta[];

/** Revisions that were applied together. Encoded once per topic for all subscribers. */
export class Batch {
  private byTopic: Map<string, Revision[]> | undefined;
  private encoded: Map<string, Uint8Array | undefined> | undefined = new Map();

  constructor(
    /** All earlier revisions are in earlier batches. */
    readonly after: number,
    readonly last: number,
    readonly revisions: readonly Revision[],
    readonly weight: number,
  ) {}

  get count(): number {
    return this.revisions.length;
  }

  /**
   * The encoded deltas of a topic (by {@link topicKey}) after `position`; undefined when there are none. `select` chooses those that
   * the subscriber may read.
   */
  rows(topic: string, position: number, select?: Select): Uint8Array | undefined {
    if (select || position > this.after || !this.encoded) return this.encode(topic, position, select);
    if (!this.encoded.has(topic)) this.encoded.set(topic, this.encode(topic, this.after));
    return this.encoded.get(topic);
  }

  /** Divides the {@link rows} of the whole state among their revisions. */
  steps(position: number, select?: Select): readonly DeltaStep[] {
    return this.revisions
      .filter(({ revision }) => revision > position)
      .map(({ revision, deltas }) => ({ revision, count: (select?.(deltas) ?? deltas).length }))
      .filter(({ count }) => count > 0);
  }

  /** Frees the encodings. From now on, each subscriber that needs this batch has it encoded again. */
  retire(): void {
    this.encoded = undefined;
  }

  deltas(topic: string, position: number): readonly Delta[] {
    const part = (each: Revision): readonly Delta[] => (topic === ALL ? each.deltas : each.selected!.get(topic)!);
    const revisions = topic === ALL ? this.revisions : this.revisionsOf(topic);
    return revisions.filter(({ revision }) => revision > position).flatMap(part);
  }

  /** A large batch concerns many topics, and a search for each of them would take quadratic time. */
  private revisionsOf(topic: string): readonly Revision[] {
    if (!SEARCHED_MAX.isExceededBy(this.revisions.length))
      return this.revisions.filter(({ selected }) => selected?.has(topic));
    if (!this.byTopic) {
      this.byTopic = new Map();
      for (const each of this.revisions)
        for (const key of each.selected?.keys() ?? [])
          if (!this.byTopic.get(key)?.push(each)) this.byTopic.set(key, [each]);
    }
    return this.byTopic.get(topic) ?? [];
  }

  private encode(topic: string, position: number, select: Select = (deltas) => deltas): Uint8Array | undefined {
    const deltas = select(this.deltas(topic, position));
    return deltas.length > 0 ? encodeDeltas(deltas) : undefined;
  }
}

/** A batch with more revisions gets an index of its topics. */
const SEARCHED_MAX = declareSize({ name: 'raft-core.searchedRevisions', default: 32, min: 1 });

/** Only this many of the newest batches keep their encodings, which can be several times as large as the changes. */
const ENCODED_BATCHES = declareSize({ name: 'raft-core.encodedBatches', default: 1_024, min: 2 });

export interface HistoryLimits {
  readonly revisionsMax: number;
  readonly bytesMax: number;
}

/** Used without subscribers: enough for those that reconnect from another server. */
const IDLE_REVISIONS_MAX = 1_000;

const REVISIONS_MAX = declareSize({ name: 'raft-core.feedRevisions', default: 20_000, min: 32 });

/** Default limits for subscribers that reconnect or fall behind. */
export const historyDefaults: HistoryLimits = {
  revisionsMax: REVISIONS_MAX.value,
  bytesMax: withinHeap(withinMemory(32 << 20, 1 / 16), 1 / 16),
};

/** The newest batches, oldest first. Subscribers read at their own pace and have no queues. */
export class History {
  private batches: Batch[] = [];
  private start = 0;
  private revisions = 0;
  private bytes = 0;
  private revisionsMax: number;

  constructor(
    /** Subscribers with a lower position need a snapshot: the deltas are gone. */
    private floor: number,
    private readonly limits: HistoryLimits = historyDefaults,
  ) {
    this.revisionsMax = Math.min(IDLE_REVISIONS_MAX, limits.revisionsMax);
  }

  /** Initially there are no subscribers. */
  set hasSubscribers(hasSubscribers: boolean) {
    const { revisionsMax } = this.limits;
    this.revisionsMax = hasSubscribers ? revisionsMax : Math.min(IDLE_REVISIONS_MAX, revisionsMax);
  }

  push(batch: Batch): void {
    if (ENCODED_BATCHES.isReachedBy(this.batches.length)) this.batches.at(-ENCODED_BATCHES.value)?.retire();
    this.batches.push(batch);
    this.revisions += batch.count;
    this.bytes += batch.weight;
    while (this.revisions > this.revisionsMax || this.bytes > this.limits.bytesMax) this.dropOldest();
  }

  /** Drops everything: the whole state was replaced. */
  reset(floor: number): void {
    this.batches = [];
    this.start = this.revisions = this.bytes = 0;
    this.floor = floor;
  }

  /** Whether every delta after `position` is still here. */
  reaches(position: number): boolean {
    return position >= this.floor;
  }

  /** The first batch with changes after `position`, which must still be in the history. */
  next(position: number): Batch | undefined {
    let low = this.start;
    let high = this.batches.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.batches[middle]!.last > position) high = middle;
      else low = middle + 1;
    }
    return this.batches[low];
  }

  private dropOldest(): void {
    const oldest = this.batches[this.start]!;
    this.batches[this.start++] = undefined as never;
    this.revisions -= oldest.count;
    this.bytes -= oldest.weight;
    this.floor = oldest.last;
    // Shifting the array for each batch would cost as much as the batch.
    if (this.start > 1024 && this.start * 2 > this.batches.length) {
      this.batches = this.batches.slice(this.start);
      this.start = 0;
    }
  }
}
