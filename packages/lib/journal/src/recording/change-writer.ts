import { declareSize } from '@tribune/platform';
import { kindOf, subjectsOf, type Change } from '@tribune/state-store';
import type { Batch } from '../database/database';
import { BlockWriter, type Line } from '../format/block';
import { ByteWriter } from '../format/bytes';
import { blockKey, recordKey, entityOf, type Entity } from '../format/keys';
import type { Place } from '../format/place';
import { writeRecord } from '../format/record';
import { indexKeysOf } from '../store/store';

/** Changes per batch: about two milliseconds of the event loop. */
export const CHANGES_MAX = declareSize({ name: 'journal.batchChanges', default: 512, min: 4 });
const BYTES_MAX = declareSize({ name: 'journal.batchBytes', default: 1 << 20, min: 1_024 });
const NO_SERVICES: readonly string[] = [];

/** What all changes of a command have in common. */
export interface Origin {
  readonly timeMs: number;
  readonly stamp: Uint8Array;
  /** See `authorText`. */
  readonly author: string;
}

/** Encodes changes into one batch: a record for each, and a block that lists them. */
export class ChangeWriter {
  private readonly record = new ByteWriter();
  private readonly block = new BlockWriter();
  private first: Place | undefined;
  /** Size of the records. */
  private bytes = 0;

  /** Number of changes. */
  get length(): number {
    return this.block.count;
  }

  get isFull(): boolean {
    return CHANGES_MAX.isReachedBy(this.block.count) || BYTES_MAX.isReachedBy(this.bytes);
  }

  /** Returns what has changed. */
  add(batch: Batch, place: Place, { timeMs, stamp, author }: Origin, change: Change): Entity {
    const entity = entityOf(change);
    const key = recordKey(entity, place);
    this.record.clear();
    const savedBytes = writeRecord(this.record, { timeMs, stamp, change });
    batch.put(key, this.record.bytes);
    const size = key.length + this.record.length + savedBytes;
    const isKey = change.table === 'kv';
    const line: Line = {
      revision: place.revision,
      position: place.position,
      ...{ entity, size, author },
      kind: isKey ? 'kv' : kindOf(change),
      services: isKey ? NO_SERVICES : servicesOf(change),
    };
    if (!isKey) for (const other of indexKeysOf(line)) batch.put(other, Buffer.from(entity));
    this.block.add(line, timeMs);
    this.first ??= place;
    this.bytes += size;
    return entity;
  }

  /** Adds the block and returns the size of the records. Then this writer is empty again. */
  finish(batch: Batch): number {
    const { bytes, first } = this;
    this.bytes = 0;
    this.first = undefined;
    if (!first) return 0;
    this.record.clear();
    this.block.finish(this.record);
    batch.put(blockKey(first), this.record.bytes);
    return bytes;
  }
}

const servicesOf = (change: Change): readonly string[] =>
  subjectsOf(change).flatMap((subject) => (subject.of === 'service' ? [subject.name] : []));
