/**
 * A second copy of the log's head, in a small file beside LevelDB.
 *
 * LevelDB drops a damaged record silently. If that record was the newest batch, the whole batch is lost unnoticed,
 * including a vote. This file is written after each batch is durable, so it is never newer than LevelDB. If LevelDB's
 * own head is older, something was lost. The file is synced when term or vote change, so those two are always stored
 * twice. Otherwise the page cache is enough, which survives kill -9 (after a power failure the file may be older, never
 * wrong).
 *
 * Two slots are written in turn, so that an incomplete write damages only one. A third has the last committed entry, which
 * changes after each batch, and so is newer than the heads (S9): index and term as doubles, and their checksum.
 */
import { closeSync, existsSync, fdatasyncSync, openSync, readSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import type { LogPosition } from '../core/message';
import { decodeHead, type LogHead } from './log-head';
import { asDamage } from './storage-error';

const SLOT_BYTES = 4096;
const COMMIT = { at: 2 * SLOT_BYTES, checksumAt: 16, bytes: 20 };

/** Reads a head file without keeping it open; undefined if it does not exist. */
export function readHeadFile(path: string): LogHead | undefined {
  if (!existsSync(path)) return undefined;
  const file = new HeadFile(path);
  try {
    return file.open();
  } finally {
    file.close();
  }
}

export const headFileIn = (directory: string): string => join(directory, 'raft-head');

/** Whether the stopped server with this `identityDir` was the only voter of its cluster. */
export const wasSoleVoter = (directory: string): boolean => readHeadFile(headFileIn(directory))?.isSoleVoter === true;

export function newerOf(a: LogHead | undefined, b: LogHead | undefined): LogHead | undefined {
  return a && b ? (a.sequence >= b.sequence ? a : b) : (a ?? b);
}

export class HeadFile {
  private descriptor: number | undefined;
  private readonly slot = Buffer.alloc(SLOT_BYTES);

  constructor(private readonly path: string) {}

  /** The newest readable head, if any. Throws RAFT_FORMAT_UNKNOWN. */
  open(): LogHead | undefined {
    this.descriptor = openSync(this.path, existsSync(this.path) ? 'r+' : 'w+');
    return newerOf(this.readSlot(0), this.readSlot(1));
  }

  /** Takes a few microseconds, and with `sync` the time of the disk. */
  write(encodedHead: Buffer, sequence: number, sync: boolean): void {
    this.slot.writeUInt32BE(encodedHead.byteLength, 0);
    this.slot.set(encodedHead, 4);
    writeSync(this.descriptor!, this.slot, 0, encodedHead.byteLength + 4, (sequence % 2) * SLOT_BYTES);
    if (sync) fdatasyncSync(this.descriptor!);
  }

  /** It is never synced. */
  writeCommitted({ index, term }: LogPosition): void {
    const { slot } = this;
    slot.writeDoubleBE(index, 0);
    slot.writeDoubleBE(term, 8);
    slot.writeUInt32BE(crc32(slot.subarray(0, COMMIT.checksumAt)), COMMIT.checksumAt);
    writeSync(this.descriptor!, slot, 0, COMMIT.bytes, COMMIT.at);
  }

  readCommitted(): LogPosition | undefined {
    const bytes = Buffer.alloc(COMMIT.bytes);
    readSync(this.descriptor!, bytes, 0, COMMIT.bytes, COMMIT.at);
    if (crc32(bytes.subarray(0, COMMIT.checksumAt)) !== bytes.readUInt32BE(COMMIT.checksumAt)) return undefined;
    return { index: bytes.readDoubleBE(0), term: bytes.readDoubleBE(8) };
  }

  close(): void {
    if (this.descriptor !== undefined) closeSync(this.descriptor);
    this.descriptor = undefined;
  }

  private readSlot(slot: number): LogHead | undefined {
    const bytes = Buffer.alloc(SLOT_BYTES);
    if (readSync(this.descriptor!, bytes, 0, SLOT_BYTES, slot * SLOT_BYTES) < 4) return undefined;
    const length = bytes.readUInt32BE(0);
    if (length === 0 || length > SLOT_BYTES - 4) return undefined;
    try {
      return decodeHead(bytes.subarray(4, 4 + length));
    } catch (error) {
      asDamage(error);
      return undefined;
    }
  }
}
