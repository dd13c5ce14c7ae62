import { declareSize } from '@tribune/platform';

const MARKS_MAX = declareSize({ name: 'raft-core.logTimeMarks', default: 1024, min: 8, changesResults: true });

/** Remembers when some entries of the Raft log were written, to tell the age of the oldest one without reading the log. */
export class LogTimes {
  private marks: { readonly index: number; readonly timeMs: number }[] = [];
  private spacingMs = 1000;

  /** Entries must be recorded in the order of the log. */
  record(index: number, timeMs: number): void {
    if (timeMs - (this.marks.at(-1)?.timeMs ?? -Infinity) < this.spacingMs) return;
    this.marks.push({ index, timeMs });
    if (!MARKS_MAX.isExceededBy(this.marks.length)) return;
    this.marks = this.marks.filter((_, at) => at % 2 === 0);
    this.spacingMs = (timeMs - this.marks[0]!.timeMs) / MARKS_MAX.value;
  }

  /** Returns the approximate time of the entry at `index`, or that of the oldest known entry. Earlier entries are forgotten. */
  timeMsOf(index: number): number | undefined {
    const at = this.marks.findLastIndex((mark) => mark.index <= index);
    if (at > 0) this.marks = this.marks.slice(at);
    return this.marks[0]?.timeMs;
  }
}
