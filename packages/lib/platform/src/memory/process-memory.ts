import { systemClock } from '../clock/clock';
import { collectGarbage } from './collect-garbage';
import { heapLimitBytes, memoryLimitBytes } from './memory-limit';

/** Half of the limit, less in a small container: the program, the database and what is sent need the rest. */
const FULL_SHARE = 0.5;
const FULL_SHARE_OF_SMALL = 0.6;
const PROGRAM_BYTES = 48 * 1_048_576;
const HEAP_FULL_SHARE = 0.7;
/** Requests in progress need this much of the heap, or half of a small one. */
const HEAP_WORK_BYTES = 128 * 1_048_576;
/** After growth by this part of what counts as full, the next measurement does not wait for its time. */
const MEASURED_GROWTH = 0.02;
/** Growth that may have reached this point makes the next collection begin before its time. */
const OVERFULL = 1.1;
/** Above this many times what counts as full, nothing large is made either. */
const EXHAUSTED = 1.3;
/** Below this part of what counts as full, nothing needs to ask for room. */
const ROOMY = 0.3;
/** The shortest time between two measurements. Milliseconds. */
const MEASURE_MS = 100;
/** The process takes no more than this per millisecond. While it has much room, it can thus measure less often. */
const GROWTH_BYTES_PER_MS = 1_048_576;
/** After a garbage collection the process runs for this many times as long before the next one. */
const COLLECTION_PAUSE_FACTOR = 20;

export interface MemoryAmount {
  readonly heapBytes: number;
  readonly bufferBytes: number;
}

export interface MemorySources {
  nowMs(): number;
  /** Memory in use, where 1 is full, if `added` came on top of it. Unused objects count until they are collected. */
  used(added?: MemoryAmount): number;
  collect(): void;
  /** The part of the full heap that so many bytes are. */
  shareOf?(bytes: number): number;
  /** The same for the heap or for all memory, whichever they fill sooner. */
  largestShareOf?(bytes: number): number;
}

export interface MemoryLimits {
  readonly heapBytes: number;
  readonly totalBytes: number;
}

export const ownMemoryLimits = (): MemoryLimits => ({ heapBytes: heapLimitBytes(), totalBytes: memoryLimitBytes() });

/**
 * Whether this process is close to its memory limit, where the kernel or V8 would end it. Measured when asked. Unused objects are
 * collected first, so that only what is really in use counts.
 */
export class ProcessMemory {
  private measuredMs = -Infinity;
  private collectAgainMs = -Infinity;
  private used = 0;
  /** What may have been added since `used` was certain, and since the last measurement. */
  private growth = 0;
  private unmeasured = 0;

  constructor(private readonly sources: MemorySources = processSources()) {}

  /** What stays in memory must not grow any more. */
  get isFull(): boolean {
    return this.measure() > 1;
  }

  /** Nothing large may be made either. */
  get isExhausted(): boolean {
    return this.measure() > EXHAUSTED;
  }

  /** How much of the heap can be taken for a moment. It is `Infinity` while even several copies of everything would fit. */
  get roomBytes(): number {
    const used = this.measure();
    return used < ROOMY ? Infinity : (EXHAUSTED - used) / (this.sources.shareOf?.(1) ?? 1);
  }

  /** Objects of about this size were made, and may stay. Large writes can fill a small heap between two measurements. */
  noteGrowth(bytes: number): void {
    const share = this.sources.shareOf?.(bytes) ?? 0;
    this.growth += share;
    this.unmeasured += share;
  }

  /** Much has become unused, so the next measurement must not rely on the last one. */
  noteRelease(): void {
    this.measuredMs = this.collectAgainMs = -Infinity;
  }

  private measure(): number {
    const { sources } = this;
    const nowMs = sources.nowMs();
    const roomyMs = (ROOMY - this.used) / (sources.largestShareOf?.(GROWTH_BYTES_PER_MS) ?? Infinity);
    if (nowMs - this.measuredMs < Math.max(MEASURE_MS, roomyMs) && this.unmeasured < MEASURED_GROWTH) return this.used;
    this.measuredMs = nowMs;
    this.unmeasured = 0;
    const used = sources.used();
    if (used <= 1) return this.settle(used);
    const mayBeOverfull = this.used <= 1 && Math.min(used, this.used + this.growth) > OVERFULL;
    if (nowMs < this.collectAgainMs && used <= EXHAUSTED && !mayBeOverfull)
      return (this.used = Math.min(this.used, used));
    sources.collect();
    this.collectAgainMs = sources.nowMs() + COLLECTION_PAUSE_FACTOR * (sources.nowMs() - nowMs);
    return this.settle(sources.used());
  }

  private settle(used: number): number {
    this.growth = 0;
    return (this.used = used);
  }
}

const fullBytesOf = ({ totalBytes }: MemoryLimits): number =>
  Math.min(FULL_SHARE * totalBytes, FULL_SHARE_OF_SMALL * totalBytes - PROGRAM_BYTES);

const heapFullBytesOf = ({ heapBytes }: MemoryLimits): number =>
  Math.min(HEAP_FULL_SHARE * heapBytes, Math.max(heapBytes / 2, heapBytes - HEAP_WORK_BYTES));

export interface MemoryDemands {
  /** So much of the heap counts as used although it is not yet. */
  readonly reservedBytes?: () => number;
  /** What is in use here must also fit into these limits of other processes. */
  readonly others?: () => readonly MemoryLimits[];
}

/** Measures this process. */
export function processSources({ reservedBytes = () => 0, others = () => [] }: MemoryDemands = {}): MemorySources {
  const own = ownMemoryLimits();
  let heapFullBytes = heapFullBytesOf(own);
  let fullBytes = fullBytesOf(own);
  return {
    nowMs: () => systemClock.monotonicMs(),
    used(added = { heapBytes: 0, bufferBytes: 0 }) {
      const limits = [own, ...others()];
      const { heapUsed, arrayBuffers } = process.memoryUsage();
      const heapBytes = heapUsed + reservedBytes() + added.heapBytes;
      heapFullBytes = Math.min(...limits.map(heapFullBytesOf));
      fullBytes = Math.min(...limits.map(fullBytesOf));
      return Math.max((heapBytes + arrayBuffers + added.bufferBytes) / fullBytes, heapBytes / heapFullBytes);
    },
    shareOf: (bytes) => bytes / heapFullBytes,
    largestShareOf: (bytes) => bytes / Math.min(heapFullBytes, fullBytes),
    collect() {
      collectGarbage();
      // Buffers are released when the next collection begins.
      collectGarbage({ type: 'minor' });
    },
  };
}

/** Shared by everything in this process that holds much memory. */
export const processMemory = new ProcessMemory();
