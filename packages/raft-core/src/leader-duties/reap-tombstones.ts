import { declareSize, type Timer } from '@tribune/platform';
import type { Duty, DutyCollaborators } from './duty';

/** Consul's `TombstoneTTL` and `TombstoneTTLGranularity`. */
const TOMBSTONE_TTL_MS = declareSize({
  name: 'raft-core.tombstoneTtlMs',
  default: 15 * 60_000,
  min: 1_000,
  changesResults: true,
});
const GRANULARITY_MS = declareSize({
  name: 'raft-core.tombstoneGranularityMs',
  default: 30_000,
  min: 500,
  changesResults: true,
});
/** When the long names among the tombstones exceed this length together, they are kept only until the next round. */
const LONG_NAMES_MAX = 8 << 20;
const LONG_NAME_LENGTH = 256;
/** The servers apply a command in one turn of the event loop, and the deletion of a namespace leaves a tombstone for each key. */
const TOMBSTONES_PER_STEP = declareSize({ name: 'raft-core.reapedTombstonesPerStep', default: 32_768, min: 2 });

/**
 * Deletes KV tombstones after blocking queries had time to see the deletion. Every 30 s the current revision is
 * recorded; after 15 minutes tombstones up to that revision are deleted. A new leader starts without records, so no
 * tombstone is deleted early, unless their names would keep a full server full.
 */
export class ReapTombstones implements Duty {
  readonly name = 'reap-tombstones';
  private notes: { readonly atMs: number; readonly revision: number }[] = [];
  private timer: Timer | undefined;

  constructor(private readonly collaborators: DutyCollaborators) {}

  begin(): void {
    this.note();
  }

  end(): void {
    this.timer?.cancel();
    this.notes = [];
  }

  private note(): void {
    const { clock, view } = this.collaborators;
    const nowMs = clock.monotonicMs();
    this.timer = clock.setTimer(GRANULARITY_MS.value, () => this.note());
    void this.reap(areTooLarge(view.tables.tombstones.rows()) ? nowMs : nowMs - TOMBSTONE_TTL_MS.value);
    if (this.notes.at(-1)?.revision !== view.revision) this.notes.push({ atMs: nowMs, revision: view.revision });
  }

  private async reap(untilMs: number): Promise<void> {
    const { logger, propose, view } = this.collaborators;
    const old = this.notes.filter(({ atMs }) => atMs <= untilMs);
    const last = old.at(-1)?.revision;
    if (last === undefined) return;
    for (const throughIndex of stepsThrough(last, view.tables.tombstones.rows())) {
      const result = await propose({ type: 'tombstone-reap', throughIndex, keepsIndexes: true });
      if (result.kind !== 'applied')
        return logger.warn('tombstones could not be reaped, retrying', { reason: result.reason });
    }
    this.forget(last);
  }

  private forget(throughIndex: number): void {
    this.notes = this.notes.filter(({ revision }) => revision > throughIndex);
  }
}

/** Returns the ascending indexes through which the steps reap, and none if no tombstone is that old. */
function stepsThrough(last: number, rows: Iterable<{ readonly index: number }>): ReadonlySet<number> {
  const old: number[] = [];
  for (const { index } of rows) if (index <= last) old.push(index);
  const sorted = Float64Array.from(old).sort();
  const steps = new Set<number>();
  for (let count = 0; TOMBSTONES_PER_STEP.isExceededBy(old.length - count);)
    steps.add(sorted[(count += TOMBSTONES_PER_STEP.value) - 1]!);
  return old.length > 0 ? steps.add(last) : steps;
}

function areTooLarge(rows: Iterable<{ readonly key: string }>): boolean {
  let length = 0;
  for (const { key } of rows) if (key.length > LONG_NAME_LENGTH && (length += key.length) > LONG_NAMES_MAX) return true;
  return false;
}
