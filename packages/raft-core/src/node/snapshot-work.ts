import { assert, messageOf, type Clock, type Logger } from '@tribune/platform';
import type { InstallSnapshot, ServerId, SnapshotMeta } from '../core/message';
import type { SnapshotStore } from '../storage/snapshot-store';
import type { SnapshotHeader } from '../transport/peer-transport';
import type { EventReporter } from './event-reporter';
import type { DriveLoop } from './drive-loop';
import type { RaftMetrics } from './metrics';
import type { Snapshots } from './snapshots';
import type { StateMachine } from './state-machine';

export interface SnapshotWorkSettings {
  readonly id: ServerId;
  /** Delay before a snapshot is sent again after a failure. */
  readonly retryMs: number;
}

export interface SnapshotWorkCollaborators {
  readonly loop: DriveLoop;
  readonly snapshots: Snapshots;
  readonly snapshotStore: SnapshotStore;
  readonly stateMachine: StateMachine;
  readonly reporter: EventReporter;
  readonly metrics: RaftMetrics;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Takes, sends, receives and installs snapshots for the core. */
export class SnapshotWork {
  constructor(
    private readonly settings: SnapshotWorkSettings,
    private readonly collaborators: SnapshotWorkCollaborators,
  ) {}

  /** Does nothing if no entry was applied since the last one. */
  private async take(): Promise<void> {
    const { loop, snapshots, reporter, metrics } = this.collaborators;
    const { core } = loop;
    const index = core.appliedIndex;
    if (index <= (snapshots.latest?.index ?? 0)) return;
    const meta: SnapshotMeta = { index, term: core.termAt(index)!, configuration: core.configurationAt(index) };
    const covered = await metrics.snapshotSeconds.during(() => snapshots.take(meta));
    reporter.emit({ kind: 'snapshotTaken', index: covered });
    loop.input((raft) => raft.compact(snapshots.compactionPoint(covered)));
  }

  takeIfDue(): Promise<void> | undefined {
    const { loop, snapshots } = this.collaborators;
    return snapshots.isDue(loop.core.appliedIndex) ? this.take() : undefined;
  }

  async send(to: ServerId): Promise<void> {
    const { loop, snapshots, metrics, logger, clock } = this.collaborators;
    logger.info('sending a snapshot', { to, index: snapshots.latest?.index });
    try {
      const index = await snapshots.send(this.settings.id, to, loop.core.term);
      metrics.snapshotsSent.inc({ outcome: 'delivered' });
      loop.input((raft) => raft.snapshotSent(to, index));
    } catch (error) {
      metrics.snapshotsSent.inc({ outcome: 'failed' });
      logger.warn('snapshot transfer failed', { to, error: messageOf(error) });
      // With a delay, as the follower may refuse again at once.
      clock.setTimer(this.settings.retryMs, () => loop.input((raft) => raft.snapshotSent(to, undefined)));
    }
  }

  /** The message for the core once the snapshot is durable. */
  async receive(header: SnapshotHeader, chunks: AsyncIterable<Uint8Array>): Promise<InstallSnapshot> {
    const { loop, snapshots } = this.collaborators;
    if (!loop.isRunning) throw new Error('this server is not running');
    if (loop.core.isRestoring) throw new Error('another snapshot is being restored');
    const { from, to, term, meta } = header;
    if (meta.index > loop.core.commitIndex && !snapshots.covers(meta.index))
      await snapshots.intake.receive(header, chunks);
    // A newer one may have arrived from an earlier leader. Its entries are committed, and the store returns only the
    // newest.
    const snapshot = snapshots.covers(meta.index) ? snapshots.latest! : meta;
    return { type: 'installSnapshot', from, to, term, snapshot };
  }

  /** Loads the snapshot with which the server has started. Until then the core votes and appends, but applies nothing. */
  async restoreOwn(): Promise<void> {
    const { loop, snapshotStore, stateMachine } = this.collaborators;
    const snapshot = snapshotStore.latest();
    if (!snapshot) return;
    await stateMachine.restore(snapshot.chunks(), snapshot.meta.index);
    loop.input((raft) => raft.restored());
  }

  async restore(meta: SnapshotMeta): Promise<void> {
    const { loop, snapshotStore, stateMachine, reporter, metrics, logger } = this.collaborators;
    const snapshot = snapshotStore.latest();
    assert(snapshot && snapshot.meta.index === meta.index, 'the snapshot to restore is the newest one');
    await metrics.installSeconds.during(async () => stateMachine.restore(snapshot.chunks(), meta.index));
    logger.info('snapshot installed', { index: meta.index, term: meta.term, bytes: snapshot.bytes });
    reporter.emit({ kind: 'snapshotInstalled', index: meta.index });
    loop.input((raft) => raft.restored());
  }
}
