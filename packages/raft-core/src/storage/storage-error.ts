import { CodedError, isEnvironmentError } from '@tribune/platform';

export class StorageError extends CodedError<
  /** A record is damaged: wrong checksum, index, length or predecessor. */
  | { code: 'RAFT_RECORD_CORRUPT'; key: string; reason: string }
  /** Term and vote are unreadable, so this server does not know how it voted. */
  | { code: 'RAFT_LOG_UNUSABLE'; directory: string }
  /** The data was written by a later version. */
  | { code: 'RAFT_FORMAT_UNKNOWN'; version: number }
  /** A term that elections cannot reach: with it no leader can be elected. */
  | { code: 'RAFT_TERM_INVALID'; term: number }
  /** Another process uses the folder. */
  | { code: 'RAFT_FOLDER_IN_USE'; directory: string }
  /** The folder belongs to another server. */
  | { code: 'RAFT_IDENTITY_MISMATCH'; expected: string; found: string }
  /** A write failed; no later write can be trusted (S4). */
  | { code: 'RAFT_STORAGE_POISONED' }
  /** Acknowledged entries are lost, and no other server has them. */
  | { code: 'RAFT_LOG_LOST'; lastIndex: number; missingUpTo: number }
  | { code: 'RAFT_SNAPSHOT_CORRUPT'; file: string; reason: string }
> {}

/**
 * Returns an error that shows stored data to be damaged, and throws any other one. Data of a later version, or data that this
 * process merely cannot read, must stay unchanged.
 */
export function asDamage(error: unknown): unknown {
  const isUnknownFormat = error instanceof StorageError && error.code === 'RAFT_FORMAT_UNKNOWN';
  if (isUnknownFormat || isEnvironmentError(error)) throw error;
  return error;
}
