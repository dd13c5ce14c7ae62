import type { Activity } from './activity';

/** How much the heap grows between two collections. */
const GROWTH = 1.25;
/** A collection stops the agent for about a millisecond per MiB. V8 collects larger heaps in small steps. */
export const COLLECTED_BYTES_MAX = 96 << 20;
/** The collections of a larger heap take too long to make them more frequent. */
const BOUNDED_BYTES_MAX = 128 << 20;
/** Under a light load, collections are rare even with the bound, so it applies to larger heaps. */
const SERVING_BOUNDED_BYTES_MAX = 512 << 20;
/** With less, an agent under an ordinary load spends over a tenth of its CPU time on collections. */
const GROWTH_PERCENT = 40;
/** At full load, that would mean a collection every half second, which costs a sixth of the writes. */
const BUSY_GROWTH_PERCENT = 80;
/** In a larger heap, the code that ran only at the start is too small a part to be worth a collection. */
const SMALL_BYTES = 32 << 20;
/** A compacting collection stops the agent for about three milliseconds per MiB. */
const COMPACTED_BYTES_MAX = 48 << 20;
/** The young generation grows to this size, and beyond it only while it is less than a fifth of the heap. V8 would take 128 MiB. */
const YOUNG_BYTES = 32 << 20;
const YOUNG_SHARE = 1 / 5;
/** Under a light load, this is enough for the objects of a request to die young. */
const SERVING_YOUNG_BYTES = 8 << 20;

export interface HeapDecision {
  readonly growsYoungGeneration: boolean;
  /** V8 never shrinks the young generation of a process that works, unless it is told to save memory. */
  readonly savesMemory: boolean;
  /** The old generation may grow by this much before it is collected. With 0, V8 chooses up to 300. */
  readonly growthPercent: number;
  readonly collects: boolean;
}

/** When the heap may grow, and when unused objects are collected earlier than V8 would. It is asked in regular intervals. */
export class HeapPolicy {
  private collectedBytes = 0;
  private lastBytes = 0;

  next(activity: Activity, heapBytes: number, youngBytes: number): HeapDecision {
    // V8 has shrunk the heap by itself, so another collection would gain little.
    if (heapBytes > SMALL_BYTES && GROWTH * heapBytes < this.lastBytes) this.collected(heapBytes);
    this.lastBytes = heapBytes;
    const isBounded = heapBytes <= BOUNDED_BYTES_MAX;
    const boundsGarbage = isBounded || (activity === 'serving' && heapBytes <= SERVING_BOUNDED_BYTES_MAX);
    const isIdle = activity === 'idle';
    const youngBytesMax = activity === 'busy' ? Math.max(YOUNG_BYTES, YOUNG_SHARE * heapBytes) : SERVING_YOUNG_BYTES;
    const growthPercent = activity === 'busy' ? BUSY_GROWTH_PERCENT : GROWTH_PERCENT;
    return {
      growsYoungGeneration: !isIdle && youngBytes < 0.75 * youngBytesMax,
      savesMemory: isBounded && activity === 'serving' && youngBytes > 1.5 * youngBytesMax,
      growthPercent: boundsGarbage && !isIdle ? growthPercent : 0,
      collects: isIdle && heapBytes > GROWTH * this.collectedBytes && heapBytes <= COLLECTED_BYTES_MAX,
    };
  }

  /** Until then the heap has the code that ran only at the start. */
  get hasCollected(): boolean {
    return this.collectedBytes > 0;
  }

  /** Whether the next collection is the first, and short enough to compact the heap, too. */
  mayCompact(heapBytes: number): boolean {
    return !this.hasCollected && heapBytes <= COMPACTED_BYTES_MAX;
  }

  /** @param heapBytes the size after a collection */
  collected(heapBytes: number): void {
    this.collectedBytes = heapBytes;
  }
}
