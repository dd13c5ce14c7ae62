/**
 * Entries that become durable together are stored in runs: one value of LevelDB contains several records. One value per
 * entry (a place in the table in memory, a deletion later, a share of each compaction) cost LevelDB more than the entry
 * itself (docs/storage.md). Logs of version 1 have one record per value, which is read as a run of one.
 */
import { declareSize } from '@tribune/platform';
import type { Entry, LogIndex } from '../core/message';
import {
  type Link,
  type LinkedEntry,
  missing,
  readRecord,
  recordBytes,
  recordEnd,
  type StoredEntry,
  writeRecord,
} from './log-record';

/** Longer runs save nothing, and increase what is read, and written again after a truncation. */
const RUN_BYTES_MAX = declareSize({ name: 'raft-core.entryRunBytes', default: 64 * 1024, min: 128 });

export interface Run {
  /** Index of its first entry. */
  readonly first: LogIndex;
  readonly bytes: Buffer;
}

/** Combines contiguous entries to runs. */
export class RunWriter {
  write(entries: readonly StoredEntry[], previous: Link, put: (run: Run) => void): Link {
    let link = previous;
    for (let next = 0; next < entries.length;) {
      const run = { first: entries[next]!.index, bytes: Buffer.allocUnsafe(runBytes(entries, next)) };
      for (let at = 0; at < run.bytes.length; at += recordBytes(entries[next++]!.data.byteLength))
        link = writeRecord(entries[next]!, link, run.bytes, at);
      put(run);
    }
    return link;
  }
}

/** Of the run that begins with this entry. A large entry is stored alone. */
function runBytes(entries: readonly Entry[], first: number): number {
  let bytes = 0;
  for (let next = first; next < entries.length; next++) {
    const more = bytes + recordBytes(entries[next]!.data.byteLength);
    if (bytes > 0 && RUN_BYTES_MAX.isExceededBy(more)) break;
    bytes = more;
  }
  return bytes;
}

/**
 * The entries of a run from `from` on, each verified by itself and against its predecessor; none when the run ends
 * before. `previous`: the link of the entry before `from`, if known.
 */
export function* entriesOf(run: Run, from: LogIndex, previous?: Link): Generator<LinkedEntry> {
  const { first, bytes } = run;
  if (from < first) throw missing(from);
  let at = offsetOf(run, from);
  for (let index = from, link = previous; at < bytes.byteLength; index++) {
    const record = readRecord(bytes, at, { index, previous: link });
    yield record;
    link = record.link;
    at = recordEnd(bytes, at, index);
  }
}

/** The part of a run up to `last`. */
export function runUpTo(run: Run, last: LogIndex): Run {
  return { first: run.first, bytes: run.bytes.subarray(0, offsetOf(run, last + 1)) };
}

/** Uses only the lengths: a wrong one leads to a record with an invalid checksum. */
function offsetOf({ first, bytes }: Run, index: LogIndex): number {
  let at = 0;
  for (let passed = first; passed < index && at < bytes.byteLength; passed++) at = recordEnd(bytes, at, passed);
  return at;
}
