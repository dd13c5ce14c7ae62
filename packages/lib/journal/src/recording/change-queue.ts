import type { Delta } from '@tribune/state-store';
import type { Missing } from '../store/state';

/** The changes of one applied command. */
export interface AppliedChanges {
  readonly revision: number;
  /** They are read once, when they are written. Undefined stands for a row that a restore has not changed. */
  readonly deltas: Iterable<Delta | undefined>;
  /** As in the log; undefined for commands of earlier versions. */
  readonly stamp?: Uint8Array;
  /** When it was applied. Milliseconds since the Unix epoch. */
  readonly appliedMs: number;
  /** About the memory that the changes need until they are written. */
  readonly bytes: number;
}

/** The part of the Raft log that a start applies again needs less. */
export const BYTES_MAX = 96 << 20;

/** One command always fits, because a gap would end the history of all tenants. The rows of a huge deletion were in memory anyway. */
const weightOf = ({ bytes }: AppliedChanges): number => Math.min(bytes, BYTES_MAX / 2);

/** Changes that wait to be written, in their order. What does not fit leaves a gap. */
export class ChangeQueue {
  private arriving: (AppliedChanges | Missing)[] = [];
  private leaving: readonly (AppliedChanges | Missing)[] = [];
  private at = 0;
  bytes = 0;

  get length(): number {
    return this.arriving.length + this.leaving.length - this.at;
  }

  /** The next changes are missing. */
  get isAtGap(): boolean {
    const next = this.leaving[this.at] ?? this.arriving[0];
    return next !== undefined && !('revision' in next);
  }

  /** False if there is no room. */
  add(changes: AppliedChanges): boolean {
    if (this.bytes + weightOf(changes) > BYTES_MAX) return false;
    this.arriving.push(changes);
    this.bytes += weightOf(changes);
    return true;
  }

  /** True if it is a new gap, and not the rest of the last one. */
  addGap(gap: Missing): boolean {
    const last = this.arriving.at(-1);
    const isNew = last === undefined || 'revision' in last;
    if (!isNew) this.arriving.pop();
    this.arriving.push(isNew ? gap : { from: last.from, to: gap.to });
    return isNew;
  }

  /** Two lists, as removing the first element of a long one moves all others. */
  take(): AppliedChanges | Missing | undefined {
    if (this.at === this.leaving.length) {
      this.leaving = this.arriving;
      this.arriving = [];
      this.at = 0;
    }
    const next = this.leaving[this.at];
    if (next) this.at++;
    if (next && 'revision' in next) this.bytes -= weightOf(next);
    return next;
  }
}
