import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32c } from '@tribune/platform/crc32c';
import { BoltFile } from './bolt-file';
import { ConsulFolderError } from './consul-folder-error';
import { entryFromWal, type LogEntry } from './log-entry';

/**
 * Reads the log of Consul 1.22 (hashicorp/raft-wal): `wal-meta.db` lists the segments, each a file of frames. Little-endian:
 *
 *   file     header of 32 bytes · frames · zeros
 *   frame    type u8 · 0 u24 · length u32 · data · padding to 8 bytes
 *   commit   type u8 · 0 u24 · CRC-32C of everything since the last commit
 */
interface Segment {
  readonly ID: number;
  readonly BaseIndex: number;
  /** The entries that count: those around them were removed. */
  readonly MinIndex: number;
  /** 0 for the last segment, which is still written. */
  readonly MaxIndex: number;
}

const HEADER_BYTES = 32;
const FRAME_HEADER_BYTES = 8;
const ENTRY = 1;
const INDEX = 2;
const COMMIT = 3;
/** A segment ends soon after 64 MiB, and an entry has at most as much. */
const SEGMENT_BYTES_MAX = 512 << 20;

/** The entries from index `from` on. */
export async function* walEntries(folder: string, from: number): AsyncGenerator<LogEntry> {
  for (const segment of await segmentsOf(join(folder, 'wal-meta.db'))) {
    const { BaseIndex: base, MinIndex: min, MaxIndex: max } = segment;
    if (max !== 0 && max < from) continue;
    const path = join(folder, `${String(base).padStart(20, '0')}-${segment.ID.toString(16).padStart(16, '0')}.wal`);
    for (const frame of framesOf(path, await readSegment(path), max !== 0)) {
      const entry = entryFromWal(frame);
      if (entry.index >= Math.max(from, min) && (max === 0 || entry.index <= max)) yield entry;
    }
  }
}

async function segmentsOf(path: string): Promise<readonly Segment[]> {
  const file = await BoltFile.open(path);
  try {
    for await (const { value } of file.pairs('wal-meta')) {
      const { Segments } = JSON.parse(value.toString()) as { readonly Segments: readonly Segment[] | null };
      return Segments ?? [];
    }
    return [];
  } finally {
    await file.close();
  }
}

async function readSegment(path: string): Promise<Buffer> {
  const { size } = await stat(path);
  if (size > SEGMENT_BYTES_MAX) throw new ConsulFolderError(`${path} has ${size} bytes, which is too much`);
  return readFile(path);
}

/** The data of entries up to the last commit. What follows it was never acknowledged. */
function* framesOf(path: string, file: Buffer, isSealed: boolean): Generator<Buffer> {
  const damaged = (): ConsulFolderError => new ConsulFolderError(`${path} is damaged: a checksum does not match`);
  let pending: Buffer[] = [];
  let checkedFrom = 0;
  for (let at = HEADER_BYTES; !isBlank(file, at);) {
    const type = file[at]!;
    const number = file.readUInt32LE(at + 4);
    at += FRAME_HEADER_BYTES;
    if (type === ENTRY) pending.push(file.subarray(at, at + number));
    if (type === ENTRY || type === INDEX) at += Math.ceil(number / 8) * 8;
    else if (type === COMMIT && crc32c(file.subarray(checkedFrom, at - FRAME_HEADER_BYTES)) === number) {
      yield* pending;
      pending = [];
      checkedFrom = at;
      // The last write can be incomplete.
    } else if (isSealed || !isBlank(file, at)) throw damaged();
  }
  if (isSealed && pending.length > 0) throw damaged();
}

/** Zeros, or the end of the file, where the next frame would start. */
const isBlank = (file: Buffer, at: number): boolean =>
  at + FRAME_HEADER_BYTES > file.length || file.readBigUInt64LE(at) === 0n;
