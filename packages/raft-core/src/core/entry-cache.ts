import { asSize, type Size } from '@tribune/platform';
import type { Entry, LogIndex } from './message';

/** The newest entries, contiguous up to the end of the log. Dropped entries are read from the log store. */
export class EntryCache {
  private entries: Entry[] = [];
  private bytes = 0;

  /** `next` is the index that the next appended entry will have. */
  constructor(
    private next: LogIndex,
    private readonly bytesMax: number | Size,
  ) {}

  get firstIndex(): LogIndex {
    return this.next - this.entries.length;
  }

  append(entry: Entry): void {
    this.entries.push(entry);
    this.bytes += sizeOf(entry);
    this.next++;
  }

  /** Drops everything at and after `index`, which becomes the next index. */
  truncate(index: LogIndex): void {
    const kept = Math.max(0, index - this.firstIndex);
    for (const entry of this.entries.splice(kept)) this.bytes -= sizeOf(entry);
    this.next = index;
  }

  reset(next: LogIndex): void {
    this.entries = [];
    this.bytes = 0;
    this.next = next;
  }

  /** Entries up to `to`, cut at `bytesMax` but at least one; undefined when `from` is no longer cached. */
  slice(from: LogIndex, to: LogIndex, bytesMax: number | Size): readonly Entry[] | undefined {
    if (from < this.firstIndex) return undefined;
    const start = from - this.firstIndex;
    const stop = Math.min(to - this.firstIndex + 1, this.entries.length);
    const limit = asSize(bytesMax);
    let end = start;
    for (let bytes = 0; end < stop; end++) {
      bytes += sizeOf(this.entries[end]!);
      if (end > start && limit.isExceededBy(bytes)) break;
    }
    return this.entries.slice(start, end);
  }

  /**
   * Drops old entries, none after `index`, when the cache is too large. A quarter at a time, so that the cost is
   * spread.
   */
  trim(index: LogIndex, bytesMax = this.bytesMax): void {
    const limit = asSize(bytesMax);
    if (!limit.isExceededBy(this.bytes)) return;
    const droppable = index - this.firstIndex + 1;
    let count = 0;
    for (; count < droppable && this.bytes > limit.value * 0.75; count++) this.bytes -= sizeOf(this.entries[count]!);
    if (count === this.entries.length) this.entries = [];
    else this.entries.splice(0, count);
  }
}

/** 64 bytes of overhead per entry. */
export const sizeOf = (entry: Entry): number => entry.data.byteLength + 64;
