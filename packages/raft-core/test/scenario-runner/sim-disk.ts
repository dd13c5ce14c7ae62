import type { TermStart } from '../../src/core/config';
import { sizeOf } from '../../src/core/entry-cache';
import { decodeConfiguration } from '../../src/core/configuration-codec';
import { emptyState, type PersistentState } from '../../src/core/config';
import type { Entry, HardState, LogPosition, SnapshotMeta } from '../../src/core/message';
import type { Persist } from '../../src/core/ready';

interface SimSnapshot {
  readonly meta: SnapshotMeta;
  readonly state: readonly string[];
}

/** The disk after a crash: complete batches, and nothing of an unfinished one. */
export class SimDisk {
  hardState: HardState = emptyState.hardState;
  base: LogPosition = emptyState.base;
  entries: Entry[] = [];
  snapshot: SimSnapshot | undefined;
  /** Whether a leader has to restore the log. Initially not: these servers are known to be new. */
  isRecovering = false;

  get lastIndex(): number {
    return this.base.index + this.entries.length;
  }

  write({ hardState, reset, entries, isRecovering = this.isRecovering }: Persist): void {
    this.isRecovering = isRecovering;
    if (reset) {
      this.base = { index: reset.index, term: reset.term };
      this.entries = [];
    }
    const first = entries[0];
    if (first) {
      const keep = first.index - this.base.index - 1;
      this.entries = [...this.entries.slice(0, keep), ...entries];
    }
    if (hardState) this.hardState = hardState;
  }

  compact(index: number): void {
    if (index <= this.base.index) return;
    const term = this.entries[index - this.base.index - 1]!.term;
    this.entries = this.entries.slice(index - this.base.index);
    this.base = { index, term };
  }

  read(from: number, to: number, bytesMax: number): readonly Entry[] {
    if (from <= this.base.index) return [];
    const entries: Entry[] = [];
    let bytes = 0;
    for (const entry of this.entries.slice(from - this.base.index - 1, to - this.base.index)) {
      bytes += sizeOf(entry);
      if (entries.length > 0 && bytes > bytesMax) break;
      entries.push(entry);
    }
    return entries;
  }

  /** The volume is lost. Term and vote have a copy elsewhere. */
  lose(): void {
    this.base = emptyState.base;
    this.entries = [];
    this.snapshot = undefined;
    this.isRecovering = true;
  }

  /** The same as `recover` for real stores. */
  restore(): PersistentState {
    const { snapshot, hardState } = this;
    const meta = snapshot?.meta;
    if (meta && this.termAt(meta.index) !== meta.term) {
      this.base = { index: meta.index, term: meta.term };
      this.entries = [];
    }
    const termStarts: TermStart[] = [];
    for (const { index, term } of this.entries) {
      if (termStarts.at(-1)?.term !== term) termStarts.push({ index, term });
    }
    const configurations = this.entries
      .filter((entry) => entry.kind === 'configuration')
      .map((entry) => ({ index: entry.index, configuration: decodeConfiguration(entry.data) }));
    const missingUpTo = this.isRecovering ? 1 : undefined;
    const { base, lastIndex } = this;
    return { hardState, base, lastIndex, termStarts, configurations, snapshot: meta, missingUpTo };
  }

  private termAt(index: number): number | undefined {
    return index === this.base.index ? this.base.term : this.entries[index - this.base.index - 1]?.term;
  }
}
