/** Share of the time in which the event loop works. A single writer reaches it, a mesh with ten changes a second does not. */
const BUSY = 0.25;
/** After so many calls without load an agent is idle. Requests that come in bursts need the young generation that they had before. */
const IDLE_CHECKS = 10;
/** How much the heap grows between two collections. */
const GROWTH = 1.25;
/** A collection stops the agent for about a millisecond per MiB. V8 collects larger heaps in small steps. */
const COLLECTED_BYTES_MAX = 96 << 20;
/** In a larger heap, the code that ran only at the start is too small a part to be worth a collection. */
const SMALL_BYTES = 32 << 20;
/** A compacting collection stops the agent for about three milliseconds per MiB. */
const COMPACTED_BYTES_MAX = 48 << 20;
/** The young generation grows to this size, and beyond it only while it is less than a fifth of the heap. Node 24 would take 128 MiB. */
const YOUNG_BYTES = 32 << 20;
const YOUNG_SHARE = 1 / 5;

/** When the heap may grow, and when unused objects are collected earlier than V8 would. It is asked in regular intervals. */
export class HeapPolicy {
  private idleChecks = 0;
  private collectedBytes = 0;
  private lastBytes = 0;

  /** @param utilization of the event loop since the last call */
  next(
    utilization: number,
    heapBytes: number,
    youngBytes: number,
  ): { readonly growsYoungGeneration: boolean; readonly collects: boolean } {
    // V8 has shrunk the heap by itself, so another collection would gain little.
    if (heapBytes > SMALL_BYTES && GROWTH * heapBytes < this.lastBytes) this.collected(heapBytes);
    this.lastBytes = heapBytes;
    this.idleChecks = utilization > BUSY ? 0 : this.idleChecks + 1;
    const isIdle = this.idleChecks >= IDLE_CHECKS;
    return {
      growsYoungGeneration: !isIdle && youngBytes < Math.max(YOUNG_BYTES, YOUNG_SHARE * heapBytes),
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
