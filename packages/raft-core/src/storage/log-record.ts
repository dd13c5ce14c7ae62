/**
 * How one entry lies on disk. Big-endian.
 *
 *   0  version u8         1, or 2 if the data is compressed with Brotli
 *   1  kind u8            0 command, 1 noop, 2 configuration
 *   2  reserved u16 = 0
 *   4  index u64
 *  12  term u64
 *  20  data length u32
 *  24  link u32          checksum of the predecessor
 *  28  checksum u32      crc32 over bytes 0–27 and the data
 *  32  data
 *
 * As each checksum covers the link before it, the links form a chain: a record can only follow the one it was written
 * after, and a lost, stale or moved record breaks it. CRC-32 as zlib computes it in native code, 4 GiB/s; CRC-32C in
 * JavaScript makes 0.2 and would hold the event loop for 20 ms per batch (measured).
 */
import { crc32 } from 'node:zlib';
import { compressed, decompressed } from '@tribune/platform';
import type { Entry, EntryKind, LogIndex } from '../core/message';
import { StorageError } from './storage-error';

const PLAIN = 1;
const COMPRESSED = 2;
export const HEADER_BYTES = 32;
const LENGTH_OFFSET = 20;
const LINK_OFFSET = 24;
const CHECKSUM_OFFSET = 28;
const KINDS: readonly EntryKind[] = ['command', 'noop', 'configuration'];

/** Identifies the predecessor of a record; `noLink` begins a chain. */
export type Link = number;
export const noLink: Link = 0;

export interface LinkedEntry {
  readonly entry: Entry;
  readonly link: Link;
}

/** An entry with its data as it is written. */
export interface StoredEntry extends Entry {
  readonly isCompressed?: true;
}

/** LevelDB writes each byte of the log about three times, which makes large entries wait for the disk. */
export function compressedEntry(entry: Entry): StoredEntry {
  const data = compressed(entry.data);
  return data ? { ...entry, data, isCompressed: true } : entry;
}

/** The header fields that the checksum covers. */
const covered = Buffer.alloc(CHECKSUM_OFFSET);
const fields = new DataView(covered.buffer, covered.byteOffset);

export const recordBytes = (dataBytes: number): number => HEADER_BYTES + dataBytes;

/** Writes the record at `at`, where there must be enough space. */
export function writeRecord(entry: StoredEntry, previous: Link, into: Buffer, at: number): Link {
  const { index, term, kind, data } = entry;
  fields.setUint8(0, entry.isCompressed ? COMPRESSED : PLAIN);
  fields.setUint8(1, KINDS.indexOf(kind));
  fields.setUint32(4, index / 2 ** 32);
  fields.setUint32(8, index);
  fields.setUint32(12, term / 2 ** 32);
  fields.setUint32(16, term);
  fields.setUint32(LENGTH_OFFSET, data.byteLength);
  fields.setUint32(LINK_OFFSET, previous);
  const link = crc32(data, crc32(covered));
  into.set(covered, at);
  into.writeUInt32BE(link, at + CHECKSUM_OFFSET);
  into.set(data, at + HEADER_BYTES);
  return link;
}

/** Verifies the record at `at`; `previous` is undefined when the predecessor is not available. */
export function readRecord(
  bytes: Buffer,
  at: number,
  expected: { readonly index: LogIndex; readonly previous?: Link },
): LinkedEntry {
  const fail = (reason: string): never => damaged(expected.index, reason);
  const end = recordEnd(bytes, at, expected.index);
  const link = bytes.readUInt32BE(at + CHECKSUM_OFFSET);
  const stored = bytes.subarray(at + HEADER_BYTES, end);
  if (crc32(stored, crc32(bytes.subarray(at, at + CHECKSUM_OFFSET))) !== link) fail('its checksum does not match');
  const version = bytes[at]!;
  if (version !== PLAIN && version !== COMPRESSED) {
    throw new StorageError({ code: 'RAFT_FORMAT_UNKNOWN', version }, `log entry has unknown version ${version}`);
  }
  const kind = KINDS[bytes[at + 1]!] ?? fail(`its kind ${bytes[at + 1]} is unknown`);
  const index = readSafeInteger(bytes, at + 4);
  if (index !== expected.index) fail(`its index is ${index}`);
  if (expected.previous !== undefined && expected.previous !== bytes.readUInt32BE(at + LINK_OFFSET)) {
    fail('it follows another predecessor');
  }
  const data = version === COMPRESSED ? decompressed(stored) : stored;
  return { entry: { index, term: readSafeInteger(bytes, at + 12), kind, data }, link };
}

/** The end of the record at `at`, according to its length field; `index` is for the error. */
export function recordEnd(bytes: Buffer, at: number, index: LogIndex): number {
  if (bytes.byteLength - at < HEADER_BYTES) damaged(index, 'it is shorter than its header');
  const end = at + recordBytes(bytes.readUInt32BE(at + LENGTH_OFFSET));
  if (end > bytes.byteLength) damaged(index, 'its length does not match');
  return end;
}

export function missing(index: LogIndex): StorageError {
  const detail = { code: 'RAFT_RECORD_CORRUPT', key: `entry ${index}`, reason: 'missing' } as const;
  return new StorageError(detail, `log entry ${index} is missing`);
}

function damaged(index: LogIndex, reason: string): never {
  const detail = { code: 'RAFT_RECORD_CORRUPT', key: `entry ${index}`, reason } as const;
  throw new StorageError(detail, `log entry ${index} is damaged: ${reason}`);
}

export function writeSafeInteger(bytes: Buffer, value: number, offset: number): void {
  bytes.writeUInt32BE(Math.floor(value / 2 ** 32), offset);
  bytes.writeUInt32BE(value >>> 0, offset + 4);
}

export function readSafeInteger(bytes: Buffer, offset: number): number {
  return bytes.readUInt32BE(offset) * 2 ** 32 + bytes.readUInt32BE(offset + 4);
}
