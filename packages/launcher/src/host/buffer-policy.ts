/** From this volume of large buffers per second on, they cause most collections. */
const FLOW_BYTES = 1 << 20;
/** Such traffic often comes in bursts, so the policy outlasts it by this many checks. */
const LASTS_CHECKS = 3;
/** V8 lets a heap grow by a tenth anyway. */
const PERCENT_MIN = 25;
/** After this volume, memory is released when the flow has ended for so many checks, and again when the caches have expired. */
const RELEASED_BYTES_MIN = 32 << 20;
const RELEASE_CHECKS = [12, 70];

/**
 * Decides how much garbage may pile up while large values pass through the process. V8 counts their buffers as growth of the heap,
 * and would collect a small heap every 8 MiB, which is every few writes. It is asked once per second.
 */
export class BufferPolicy {
  private quietChecks = Infinity;
  private lastTotal = 0;
  /** The total when the latest flows began. */
  private firstTotal = 0;

  /** @param roomBytes the garbage that the process can afford */
  constructor(private readonly roomBytes: number) {}

  /**
   * Returns by how many percent the heap and the buffers may grow before they are collected, or undefined to leave that to V8.
   *
   * @param totalBytes the volume of large buffers since the start
   * @param heapBytes the size of the heap
   * @param bufferBytes the size of the buffers that exist now
   */
  growth(totalBytes: number, heapBytes: number, bufferBytes: number): number | undefined {
    if (this.quietChecks >= RELEASE_CHECKS.at(-1)!) this.firstTotal = this.lastTotal;
    this.quietChecks = totalBytes - this.lastTotal >= FLOW_BYTES ? 0 : this.quietChecks + 1;
    this.lastTotal = totalBytes;
    const percent = Math.floor((100 * this.roomBytes) / (heapBytes + bufferBytes));
    // V8 takes its steps from the heap alone, so they stay small however many buffers a server stores.
    const isRoomy = percent >= PERCENT_MIN || this.roomBytes >= heapBytes;
    return this.quietChecks < LASTS_CHECKS && isRoomy ? Math.max(1, percent) : undefined;
  }

  /** Whether the memory that the buffers have taken should be returned to the system at this check. */
  get releases(): boolean {
    return RELEASE_CHECKS.includes(this.quietChecks) && this.lastTotal - this.firstTotal >= RELEASED_BYTES_MIN;
  }
}
