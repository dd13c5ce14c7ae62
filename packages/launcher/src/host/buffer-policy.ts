/** From this volume of large buffers per second on, they cause most collections. */
const FLOW_BYTES = 1 << 20;
/** Such traffic often comes in bursts, so the policy outlasts it by this many checks. */
const LASTS_CHECKS = 3;
/** V8 lets a heap grow by a tenth anyway. */
const PERCENT_MIN = 25;

/**
 * Decides how much garbage may pile up while large values pass through the process. V8 counts their buffers as growth of the heap,
 * and would collect a small heap every 8 MiB, which is every few writes. It is asked once per second.
 */
export class BufferPolicy {
  private checksLeft = 0;
  private lastTotal = 0;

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
    this.checksLeft = totalBytes - this.lastTotal >= FLOW_BYTES ? LASTS_CHECKS : Math.max(0, this.checksLeft - 1);
    this.lastTotal = totalBytes;
    const percent = Math.floor((100 * this.roomBytes) / (heapBytes + bufferBytes));
    return this.checksLeft > 0 && percent >= PERCENT_MIN ? percent : undefined;
  }
}
