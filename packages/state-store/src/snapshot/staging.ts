import { messageOf } from '@tribune/platform';
import type { RestoreCommand } from '../commands/command';
import type { Outcome } from '../commands/outcome';
import { decodeDeltas } from '../encoding/delta-codec';
import { Tables } from '../tables/tables';
import { RESTORED_INDEX } from '../tables/indexes';
import type { StagingMark } from '../encoding/staging-codec';

/**
 * An unfinished restore: the rows of another state, collected beside the current tables. So no command takes long, and
 * the last one only swaps the tables. It is part of the replicated state: a server that starts from a snapshot in the
 * middle of a restore continues it.
 */
export class Staging implements StagingMark {
  constructor(
    readonly id: string,
    /** The index at which the restore began; no row gets a higher one. */
    readonly indexMax: number,
    /** Sequence number of the next chunk. */
    public next: number,
    readonly tables = new Tables(),
  ) {}

  clone(): Staging {
    return new Staging(this.id, this.indexMax, this.next, this.tables.clone());
  }

  add(chunk: Uint8Array): void {
    for (const { table, row } of decodeDeltas(chunk)) {
      this.tables.table(table).put(withIndexesUpTo(this.indexMax, row));
    }
    this.next++;
  }
}

/** The result of a restore command: the unfinished restore, or tables that replace the current ones. */
export interface RestoreStep {
  readonly outcome: Outcome;
  readonly staging?: Staging;
  readonly replacement?: Tables;
}

const DONE: Outcome = { kind: 'done', ok: true };

export function restoreStep(index: number, command: RestoreCommand, staging: Staging | undefined): RestoreStep {
  // A new restore replaces an earlier one, whose next chunk is refused.
  if (command.type === 'restore-begin') return { outcome: DONE, staging: new Staging(command.id, index, 0) };
  if (staging?.id !== command.id) return failed('the restore was aborted or replaced by another one', staging);
  switch (command.type) {
    case 'restore-abort':
      return { outcome: DONE };
    case 'restore-chunk':
      return addChunk(command.sequence, command.rows, staging);
    case 'restore-commit':
      if (staging.next !== command.chunks) return failed(`chunk ${staging.next} of ${command.chunks} is missing`);
      staging.tables.indexes.put({ name: RESTORED_INDEX, index });
      return { outcome: DONE, replacement: staging.tables };
  }
}

function addChunk(sequence: number, rows: Uint8Array, staging: Staging): RestoreStep {
  // Sent again because the answer was lost.
  if (sequence < staging.next) return { outcome: DONE, staging };
  if (sequence !== staging.next) return failed(`received chunk ${sequence} instead of chunk ${staging.next}`);
  try {
    staging.add(rows);
  } catch (error) {
    // Whatever the error is: the current tables are unchanged, and the result is the same on every server.
    return failed(`chunk ${sequence} cannot be read: ${messageOf(error)}`);
  }
  return { outcome: DONE, staging };
}

/** Without `staging` the restore is aborted. */
const failed = (message: string, staging?: Staging): RestoreStep => ({
  outcome: { kind: 'error', message },
  staging,
});

const INDEX_FIELDS = ['createIndex', 'modifyIndex', 'index'] as const;
type Indexes = { [F in (typeof INDEX_FIELDS)[number]]?: number };

/**
 * The row with all indexes limited to `max`. Unless the revisions have skipped ahead, a state from another cluster has indexes that
 * this one has not reached: unchanged, the index of an answer would decrease with the next write.
 */
function withIndexesUpTo<Row extends object>(max: number, row: Row): Row {
  const given = row as Indexes;
  if (INDEX_FIELDS.every((field) => given[field] === undefined || given[field] <= max)) return row;
  const bounded: Indexes = {};
  for (const field of INDEX_FIELDS) {
    const index = given[field];
    if (index !== undefined) bounded[field] = Math.min(index, max);
  }
  return { ...row, ...bounded };
}
