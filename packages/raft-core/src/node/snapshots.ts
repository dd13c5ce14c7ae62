import { anySignal, type Clock, type Logger } from '@tribune/platform';
import type { LogIndex, ServerId, SnapshotMeta, Term } from '../core/message';
import type { ByteChunks, SnapshotStore } from '../storage/snapshot-store';
import type { PeerTransport, SnapshotHeader } from '../transport/peer-transport';
import { AppliedVolume } from './applied-volume';
import { snapshotPaceOf, type RaftNodeOptions, type SnapshotPace } from './options';
import { SnapshotIntake } from './snapshot-intake';
import type { StateMachine } from './state-machine';

/** Timeout for sending a snapshot: a base, plus time by size (R19), at 4 MiB/s. */
const SEND_BASE_MS = 10_000;
const SEND_BYTES_PER_MS = 4 * 1024;

/** Writing a state up to this size takes a few milliseconds. */
const SMALL_STATE_BYTES = 256 * 1024;
/**
 * A larger state is written again only when the log has this many times its size, which bounds the cost per command.
 * The threshold for entries grows by at most this factor, since a start has to apply them.
 */
const LOG_PER_STATE = 4;

/** The threshold for bytes grows with the state up to this factor, so that large writes do not spend most of their time on snapshots. */
const BYTES_GROWTH_MAX = 3;

export interface SnapshotsCollaborators {
  readonly snapshotStore: SnapshotStore;
  readonly stateMachine: StateMachine;
  readonly transport: PeerTransport;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Decides when a snapshot is due, takes it without stopping writes, and sends it. */
export class Snapshots {
  readonly volume = new AppliedVolume();
  private taking: Promise<LogIndex> | undefined;
  readonly intake: SnapshotIntake;
  /** The part of {@link volume} that was deleted from disk. Cached, as every proposal needs it. */
  private clearedVolume = 0;
  /**
   * The volume of restored backups when the last snapshot began, and when the log was last cleared. A backup stays in the log until it
   * is complete, and takes no room from other writes. Otherwise both states would be written again and again meanwhile.
   */
  private readonly backupBytes = { taken: 0, cleared: 0 };
  private readonly stopping = new AbortController();

  constructor(
    private options: RaftNodeOptions,
    private readonly collaborators: SnapshotsCollaborators,
  ) {
    this.intake = new SnapshotIntake(collaborators.snapshotStore, collaborators.clock);
  }

  /** For the next snapshot on. */
  reload(pace: Partial<SnapshotPace>): void {
    this.options = { ...this.options, ...snapshotPaceOf(pace) };
  }

  get latest(): SnapshotMeta | undefined {
    return this.collaborators.snapshotStore.latest()?.meta;
  }

  get bytes(): number {
    return this.collaborators.snapshotStore.latest()?.bytes ?? 0;
  }

  /** A durable snapshot includes everything up to `index`. */
  covers(index: LogIndex): boolean {
    return (this.latest?.index ?? 0) >= index;
  }

  isDue(appliedIndex: LogIndex): boolean {
    if (this.taking || this.stopping.signal.aborted) return false;
    const last = this.latest?.index ?? 0;
    const { snapshotThreshold } = this.options;
    const entries = appliedIndex - last;
    const { backups } = this.collaborators.stateMachine;
    const bytes = this.volume.since(last) - (backups?.isArriving ? backups.bytes - this.backupBytes.taken : 0);
    if (entries >= LOG_PER_STATE * snapshotThreshold || bytes >= this.dueBytes) return true;
    return entries >= snapshotThreshold && bytes >= this.snapshotBytesMin;
  }

  /** This volume of commands makes a snapshot due, however few they are. */
  private get dueBytes(): number {
    const { snapshotThresholdBytes: least } = this.options;
    return Math.min(Math.max(least, 2 * this.bytes), BYTES_GROWTH_MAX * least);
  }

  /** With less log than this, reading it at start is cheaper than writing the state again. */
  private get snapshotBytesMin(): number {
    return this.bytes < SMALL_STATE_BYTES ? 0 : LOG_PER_STATE * this.bytes;
  }

  /** The size of the log on disk, where 1 is its limit. Above that, proposals wait. */
  get logFill(): number {
    const { logBytesMax, snapshotThresholdBytes, trailingBytes } = this.options;
    // At least the volume at which a snapshot is due; otherwise proposals and the snapshot would wait for each other.
    const least = 2 * (snapshotThresholdBytes + trailingBytes);
    const bytesMax = Math.max(logBytesMax, least, 2 * this.bytes) + this.dueBytes - snapshotThresholdBytes;
    const backupBytes = (this.collaborators.stateMachine.backups?.bytes ?? 0) - this.backupBytes.cleared;
    return (this.volume.total - this.clearedVolume - backupBytes) / bytesMax;
  }

  /** The log up to here was deleted from disk. A compaction can end after a later one. */
  cleared(index: LogIndex): void {
    this.clearedVolume = Math.max(this.clearedVolume, this.volume.upTo(index));
    this.volume.forget(index);
    this.backupBytes.cleared = this.backupBytes.taken;
  }

  /** The log up to here can be deleted once the snapshot at `index` is durable. */
  compactionPoint(index: LogIndex): LogIndex {
    const { trailingLogs, trailingBytes } = this.options;
    return Math.min(index, Math.max(index - trailingLogs, this.volume.indexBehind(trailingBytes)));
  }

  /** The state is captured immediately and written while new commands are applied. Resolves with its index. */
  take(meta: SnapshotMeta): Promise<LogIndex> {
    this.taking ??= this.save(meta).finally(() => (this.taking = undefined));
    return this.taking;
  }

  /** Rejects if the follower did not store it durably. */
  async send(from: ServerId, to: ServerId, term: Term): Promise<LogIndex> {
    const { snapshotStore, transport, clock } = this.collaborators;
    const snapshot = snapshotStore.latest();
    if (!snapshot) throw new Error('there is no snapshot to send');
    const header: SnapshotHeader = { from, to, term, meta: snapshot.meta, bytes: snapshot.bytes };
    const deadline = new AbortController();
    const timer = clock.setTimer(SEND_BASE_MS + snapshot.bytes / SEND_BYTES_PER_MS, () => deadline.abort());
    const signal = anySignal([deadline.signal, this.stopping.signal]);
    try {
      await transport.sendSnapshot(
        header,
        again(() => snapshot.chunks()),
        signal,
      );
    } finally {
      timer.cancel();
      deadline.abort();
    }
    return snapshot.meta.index;
  }

  /** Resolves when no file is being written. */
  async stop(): Promise<void> {
    this.stopping.abort();
    await this.intake.stop();
    await this.taking?.catch(() => undefined);
  }

  private async save(meta: SnapshotMeta): Promise<LogIndex> {
    const { snapshotStore, stateMachine, logger, clock } = this.collaborators;
    const startedMs = clock.monotonicMs();
    const { chunks } = stateMachine.snapshot();
    const backupBytes = stateMachine.backups?.bytes ?? 0;
    const { bytes } = await snapshotStore.save(meta, untilAborted(chunks, this.stopping.signal));
    this.backupBytes.taken = backupBytes;
    logger.info('snapshot created', { index: meta.index, bytes, tookMs: Math.round(clock.monotonicMs() - startedMs) });
    return meta.index;
  }
}

/** Can be iterated more than once. */
const again = (chunks: () => AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> => ({
  [Symbol.asyncIterator]: () => chunks()[Symbol.asyncIterator](),
});

/** Interrupts a large snapshot when the server stops. */
async function* untilAborted(chunks: ByteChunks, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    if (signal.aborted) throw new Error('the server stops');
    yield chunk;
  }
}
