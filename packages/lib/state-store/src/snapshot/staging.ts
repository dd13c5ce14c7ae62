import { CHANGE_TIMES_LEVEL, INVITATION, KEPT_ACCESS_LEVEL } from '@tribune/model';
import { messageOf } from '@tribune/platform';
import type { RestoreCommand } from '../commands/command';
import type { Outcome } from '../commands/outcome';
import { decodeDeltas } from '../encoding/delta-codec';
import { Tables } from '../tables/tables';
import { RESTORED_INDEX } from '../tables/indexes';
import type { StagingMark } from '../encoding/staging-codec';
import type { Delta } from '../view/delta';
import { memoryOf } from '../view/memory';
import { keepPresent } from './keep-present';
import { isOwnBackup, type RestoreChoice } from './kept-records';
import { putShared } from './shared-row';

/**
 * An unfinished restore: the rows of another state, collected beside the current tables. So no command takes long, and
 * the last one only swaps the tables. It is part of the replicated state: a server that starts from a snapshot in the
 * middle of a restore continues it.
 */
export class Staging implements StagingMark {
  /** The chunks that this server has applied have added at most about this much to its memory. It is not part of the state. */
  addedBytes = 0;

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

  add(chunk: Uint8Array, current: Tables, level: number): void {
    for (const { table, row } of decodeDeltas(chunk)) {
      const delta = { table, op: 'put', row: withIndexesUpTo(this.indexMax, atLevel(level, row)) } as Delta;
      const isShared = putShared(this.tables, delta, current);
      this.addedBytes += (table === 'kv' ? KEY_PLACE_BYTES : PLACES_BYTES) + (isShared ? 0 : mostBytesOf(delta));
    }
    this.next++;
  }
}

/** A key has a place in one tree. Other rows are in several, under compound keys. */
const [KEY_PLACE_BYTES, PLACES_BYTES] = [32, 1_024];
const KEY_ROW_BYTES = 400;

/** A text can have two bytes per character. */
const mostBytesOf = (delta: Delta): number =>
  delta.table === 'kv' ? KEY_ROW_BYTES + 2 * delta.row.key.length + delta.row.value.length : 2 * memoryOf(delta.row);

/** The result of a restore command: the unfinished restore, or tables that replace the current ones. */
export interface RestoreStep {
  readonly outcome: Outcome;
  readonly staging?: Staging;
  readonly replacement?: Tables;
}

const DONE: Outcome = { kind: 'done', ok: true };

export function restoreStep(
  index: number,
  command: RestoreCommand,
  staging: Staging | undefined,
  current: Tables,
  level: number,
): RestoreStep {
  // A new restore replaces an earlier one, whose next chunk is refused.
  if (command.type === 'restore-begin') return { outcome: DONE, staging: new Staging(command.id, index, 0) };
  if (staging?.id !== command.id) return failed('the restore was aborted or replaced by another one', staging);
  switch (command.type) {
    case 'restore-abort':
      return { outcome: DONE };
    case 'restore-chunk':
      return addChunk(command, staging, current, level);
    case 'restore-commit':
      if (staging.next !== command.chunks) return failed(`chunk ${staging.next} of ${command.chunks} is missing`);
      return commit(staging.tables, current, { index, restoresAcls: command.restoresAcls ?? false }, level);
  }
}

function commit(staged: Tables, current: Tables, choice: RestoreChoice, level: number): RestoreStep {
  // A backup could bring back an invitation that was used or revoked since.
  for (const invitation of staged.entries.ofKind(INVITATION)) staged.entries.remove(invitation);
  if (level >= KEPT_ACCESS_LEVEL && isOwnBackup(current, staged)) {
    const obstacle = keepPresent(staged, current, choice, level);
    if (obstacle !== undefined) return failed(obstacle);
  }
  staged.indexes.put({ name: RESTORED_INDEX, index: choice.index });
  return { outcome: DONE, replacement: staged };
}

function addChunk(
  { sequence, rows }: Extract<RestoreCommand, { type: 'restore-chunk' }>,
  staging: Staging,
  current: Tables,
  level: number,
): RestoreStep {
  // Sent again because the answer was lost.
  if (sequence < staging.next) return { outcome: DONE, staging };
  if (sequence !== staging.next) return failed(`received chunk ${sequence} instead of chunk ${staging.next}`);
  try {
    staging.add(rows, current, level);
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

/** A server of a lower level would drop the time of a change, and so have other tables than the rest. */
function atLevel<Row extends object>(level: number, row: Row): Row {
  if (level >= CHANGE_TIMES_LEVEL || !('changedMs' in row)) return row;
  const { changedMs: _time, ...rest } = row;
  return rest as Row;
}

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
