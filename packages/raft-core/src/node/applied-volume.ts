import type { LogIndex } from '../core/message';

const STEP_ENTRIES = 128;

/**
 * Approximate number of bytes of commands after an index: one mark per {@link STEP_ENTRIES}. With it snapshots and
 * compaction depend on volume as well as on count, since 10,000 entries can have 1 MiB or 5 GiB.
 */
export class AppliedVolume {
  private readonly marks: { readonly index: LogIndex; readonly bytes: number }[] = [];
  /** Applied since the start. */
  total = 0;

  applied(index: LogIndex, bytes: number): void {
    this.total += bytes;
    const last = this.marks.at(-1);
    if (!last || index - last.index >= STEP_ENTRIES || this.total - last.bytes > 1024 * 1024) {
      this.marks.push({ index, bytes: this.total });
    }
  }

  /** Bytes applied after `index`, as far as marks exist. */
  since(index: LogIndex): number {
    return this.total - this.upTo(index);
  }

  /** The part of {@link total} up to `index`. */
  upTo(index: LogIndex): number {
    const count = this.countMarks(index);
    // V8 looks up the index -1 as a name, which is slow.
    return count === 0 ? 0 : this.marks[count - 1]!.bytes;
  }

  /** The number of marks at or before `index`. */
  private countMarks(index: LogIndex): number {
    let low = 0;
    let high = this.marks.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.marks[middle]!.index <= index) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The smallest marked index after which at most `bytes` follow; 0 when all marked volume fits. */
  indexBehind(bytes: number): LogIndex {
    const fitting = this.marks.find((mark) => this.total - mark.bytes <= bytes);
    return this.total <= bytes ? 0 : (fitting?.index ?? this.marks.at(-1)?.index ?? 0);
  }

  /**
   * Keeps the last mark at or before `upTo`: without it, the total since the start would be counted after that index.
   */
  forget(upTo: LogIndex): void {
    const forgotten = this.countMarks(upTo) - 1;
    if (forgotten > 0) this.marks.splice(0, forgotten);
  }
}
