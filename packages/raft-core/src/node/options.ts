import { CodedError, declareSize, type Size } from '@tribune/platform';
import { LARGE_COMMAND_BYTES_MAX } from '@tribune/protocol';
import type { ServerId } from '../core/message';

/** Options of a {@link RaftNode}. Times are in ticks. */
export interface RaftNodeOptions {
  readonly id: ServerId;
  /** `host:port` where this server's peers reach it; recorded in the configuration. */
  readonly address: string;
  /** Milliseconds per tick. Default 10. */
  readonly tickMs: number;
  /** Shortest election timeout; each wait is random in [1, 2) times this. Default 40 ticks = 400–800 ms. */
  readonly electionTicks: number;
  /** Interval of the leader's heartbeats. Default 10 ticks = 100 ms: at least four per election timeout. */
  readonly heartbeatTicks: number;
  /** What servers without work add to the time between heartbeats, and to their timeouts (R25). Default 30. */
  readonly restTicks: number;
  /** Multiplies the election timeout, as Consul's `raft_multiplier` (1–10). Default 1. */
  readonly multiplier: number;
  /**
   * Take a snapshot when this many entries were applied since the last. Default 16384, as in Consul: a restart has to
   * apply up to this many, and with half of it snapshots take twice the time under load.
   */
  readonly snapshotThreshold: number;
  /**
   * Entries kept after a snapshot, so that a follower that was briefly disconnected needs no snapshot. Default 10240.
   */
  readonly trailingLogs: number;
  /**
   * Also take a snapshot when this many bytes of commands were applied, so that large values do not fill the disk.
   * It grows to twice the size of the state, but at most threefold. Default 32 MiB.
   */
  readonly snapshotThresholdBytes: number;
  /** Approximate bytes of entries kept after a snapshot. Default 16 MiB. */
  readonly trailingBytes: number;
  /**
   * Commands on disk that are not compacted yet. Above this limit, and above twice the last snapshot, proposals wait
   * for a snapshot. It grows by as much as {@link snapshotThresholdBytes}. Default 96 MiB.
   */
  readonly logBytesMax: number;
  /** Largest command in bytes. Default 26 MiB. */
  readonly commandBytesMax: number;
  /** Bytes of one append message (a single entry may be larger). Default 1 MiB. */
  readonly appendBytesMax: number | Size;
  /** Appends in flight to one follower. Default 8 (R18: longer queues only increase latency). */
  readonly inflightAppendsMax: number | Size;
  /** Commands waiting or in the log but not applied; above it proposals are refused (R17). Default 64 MiB. */
  readonly uncommittedBytesMax: number;
  /** Commands proposed here that have no result yet. Default 16384. */
  readonly proposalsMax: number;
  /**
   * Applied entries kept in memory for followers. Default 4 MiB: long-lived objects cost the garbage collector time.
   */
  readonly logCacheBytesMax: number | Size;
  /** Refuse proposals and transfer leadership when the disk has less free space than this (S5); a small volume needs only a quarter of its size. Default 256 MiB. */
  readonly freeBytesMin: number;
  /** Leaders answer reads for a limited time without asking a quorum (R8). The same on all servers. Default false. */
  readonly readLeases: boolean;
}

/** What a running node takes over. */
export type SnapshotPace = Pick<RaftNodeOptions, 'snapshotThreshold' | 'trailingLogs'>;

const APPEND_BYTES = declareSize({ name: 'raft-core.appendBytes', default: 1024 * 1024, min: 1_024 });
const INFLIGHT_APPENDS = declareSize({ name: 'raft-core.inflightAppends', default: 8, min: 2 });
const LOG_CACHE_BYTES = declareSize({ name: 'raft-core.logCacheBytes', default: 4 * 1024 * 1024, min: 2_048 });

const raftNodeDefaults: Omit<RaftNodeOptions, 'id' | 'address'> = {
  tickMs: 10,
  electionTicks: 40,
  heartbeatTicks: 10,
  restTicks: 30,
  multiplier: 1,
  snapshotThreshold: 16_384,
  trailingLogs: 10240,
  snapshotThresholdBytes: 32 * 1024 * 1024,
  trailingBytes: 16 * 1024 * 1024,
  logBytesMax: 96 * 1024 * 1024,
  commandBytesMax: LARGE_COMMAND_BYTES_MAX,
  appendBytesMax: APPEND_BYTES,
  inflightAppendsMax: INFLIGHT_APPENDS,
  uncommittedBytesMax: 64 * 1024 * 1024,
  proposalsMax: 16384,
  logCacheBytesMax: LOG_CACHE_BYTES,
  freeBytesMin: 256 * 1024 * 1024,
  readLeases: false,
};

/** What is missing has its default. */
export const snapshotPaceOf = ({
  snapshotThreshold = raftNodeDefaults.snapshotThreshold,
  trailingLogs = raftNodeDefaults.trailingLogs,
}: Partial<SnapshotPace>): SnapshotPace => ({ snapshotThreshold, trailingLogs });

class RaftOptionsError extends CodedError<{ code: 'RAFT_OPTIONS_INVALID'; problems: readonly string[] }> {}

/** Adds the defaults and validates; one error names all invalid fields. */
export function completeOptions(
  given: Partial<RaftNodeOptions> & Pick<RaftNodeOptions, 'id' | 'address'>,
): RaftNodeOptions {
  const options: RaftNodeOptions = { ...raftNodeDefaults, ...given };
  const problems = validateOptions(options);
  if (problems.length > 0) {
    throw new RaftOptionsError({ code: 'RAFT_OPTIONS_INVALID', problems }, `raft options: ${problems.join('; ')}`);
  }
  return options;
}

export function validateOptions(options: RaftNodeOptions): readonly string[] {
  const problems: string[] = [];
  if (options.id === '') problems.push('id is empty');
  for (const [field, value] of Object.entries(options)) {
    if (typeof value !== 'number') continue;
    const minimum = ['restTicks', 'trailingLogs', 'trailingBytes', 'freeBytesMin'].includes(field) ? 0 : 1;
    if (!Number.isFinite(value) || value < minimum) problems.push(`${field} is ${value}, must be at least ${minimum}`);
  }
  if (options.electionTicks < 2 * options.heartbeatTicks) {
    problems.push(`electionTicks is ${options.electionTicks}, must be at least twice heartbeatTicks`);
  }
  return problems;
}
