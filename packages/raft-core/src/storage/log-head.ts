/**
 * The one record beside the entries. It is rewritten in every batch, so it always describes the newest durable batch:
 * term and vote, where the log begins, and its length. That length is the floor (S3): a missing entry at or below it
 * was lost, and is not an incomplete write.
 */
import { crc32 } from 'node:zlib';
import type { HardState, LogIndex, LogPosition, ServerId } from '../core/message';
import type { Link } from './log-record';
import { StorageError } from './storage-error';

/** 1: one entry per value in LevelDB; 2: runs of them (`entry-run.ts`). The head itself is the same in both. */
const VERSION = 2;
const VERSIONS_READ = [1, 2];

export interface LogHead {
  /** The server that this log belongs to (R13). */
  readonly serverId: ServerId;
  /** Counts batches, to find the newer of two heads. */
  readonly sequence: number;
  readonly hardState: HardState;
  readonly base: LogPosition;
  /** Link of the entry at `base`, which the first remaining entry refers to. */
  readonly baseLink: Link;
  /** Last index that is durable together with this head. */
  readonly floor: LogIndex;
  /** Not 0: entries up to here are missing, and this server must not vote before a leader has restored its log. */
  readonly missingUpTo: LogIndex;
  /** The last configuration in the log names this server as the only voter: no other server could restore its log. */
  readonly isSoleVoter: boolean;
  /** The last entry that was known to be committed when this head was written (S9). */
  readonly committed: LogPosition | undefined;
}

/** Version byte, checksum, JSON: a small record that can be read in a hex dump. */
export function encodeHead(head: LogHead): Buffer {
  const { serverId, sequence, hardState, base, baseLink, floor, missingUpTo, isSoleVoter, committed } = head;
  const json = Buffer.from(
    JSON.stringify({
      serverId,
      sequence,
      term: hardState.term,
      vote: hardState.votedFor,
      base,
      baseLink,
      floor,
      distrustedUpTo: missingUpTo,
      isSoleVoter,
      committed,
    }),
  );
  const bytes = Buffer.allocUnsafe(5 + json.byteLength);
  bytes[0] = VERSION;
  bytes.writeUInt32BE(crc32(json), 1);
  bytes.set(json, 5);
  return bytes;
}

export function decodeHead(bytes: Buffer): LogHead {
  const json = bytes.subarray(5);
  if (bytes.byteLength < 5 || crc32(json) !== bytes.readUInt32BE(1)) {
    const detail = { code: 'RAFT_RECORD_CORRUPT', key: 'head', reason: 'its checksum does not match' } as const;
    throw new StorageError(detail, 'the head of the log is damaged');
  }
  if (!VERSIONS_READ.includes(bytes[0]!)) {
    throw new StorageError(
      { code: 'RAFT_FORMAT_UNKNOWN', version: bytes[0]! },
      `log head has unknown version ${bytes[0]}`,
    );
  }
  const value = JSON.parse(json.toString()) as {
    serverId: string;
    sequence: number;
    term: number;
    vote?: string;
    base: LogPosition;
    baseLink: Link;
    floor: number;
    distrustedUpTo: number;
    /** Absent in heads of earlier versions. */
    isSoleVoter?: boolean;
    committed?: LogPosition;
  };
  const { term, vote, distrustedUpTo: missingUpTo, isSoleVoter = false, committed, ...rest } = value;
  return { ...rest, hardState: { term, votedFor: vote }, missingUpTo, isSoleVoter, committed };
}
