import { messageOf, type Clock, type Logger, type Timer } from '@tribune/platform';
import { headOf } from '../format/block';
import { blocksIn } from '../format/keys';
import { EVERYTHING, startOf } from '../format/place';
import type { JournalMetrics } from '../metrics';
import type { JournalOptions } from '../options';
import type { Purger } from './purges';
import { BLOCKS, firstBlocks, type Store } from '../store/store';
import { Shares } from './shares';
import { withTrimmed } from '../store/state';

const INTERVAL_MS = 15_000;
/** Free space of the disk for each byte of the journal. */
const FREE_PER_BYTE = 3;

export interface RetentionCollaborators {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: JournalMetrics;
  readonly isShared: () => boolean;
}

/** Removes the oldest changes when they are too old, or the journal is too large: some hundred per turn of the event loop. */
export class Retention {
  private timer: Timer | undefined;
  private running: Promise<void> | undefined;
  private isStopped = false;
  private readonly shares: Shares;

  constructor(
    private readonly store: Store,
    private readonly purger: Purger,
    private readonly options: Pick<JournalOptions, 'retentionMs' | 'bytesMax'>,
    private readonly ports: RetentionCollaborators,
  ) {
    this.shares = new Shares(store, () => this.isStopped);
  }

  start(): void {
    this.timer = this.ports.clock.setTimer(INTERVAL_MS, () => {
      this.running = this.apply()
        .catch((error: unknown) => this.ports.logger.error('cannot remove old changes', { error: messageOf(error) }))
        .then(() => (this.isStopped ? undefined : this.start()));
    });
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    this.timer?.cancel();
    await this.running;
  }

  /** Removes all that is due. */
  async apply(): Promise<void> {
    await this.purger.apply();
    // The Raft log needs the disk more than the history does.
    const bytesMax = Math.min(this.options.bytesMax, (await this.store.database.freeBytes()) / FREE_PER_BYTE);
    const isShared = this.ports.isShared();
    while (!this.isStopped && (await this.removeOldest(isShared ? Infinity : bytesMax)));
    if (isShared && this.store.state.bytes > bytesMax) await this.shares.trimTo(bytesMax);
    const { bytes, gaps } = this.store.state;
    this.ports.metrics.bytes.set(bytes);
    this.ports.metrics.gaps.set(gaps.length);
  }

  private async removeOldest(bytesMax: number): Promise<boolean> {
    const { store, options, ports } = this;
    const { removed, bytes, gaps, trimmed } = store.state;
    const beforeMs = bytes > bytesMax ? Infinity : ports.clock.wallMs() - options.retentionMs;
    const span = { from: startOf(removed), to: EVERYTHING.to };
    for await (const step of store.database.scan(blocksIn(span), BLOCKS)) {
      const due = firstBlocks(step).filter(([, block]) => headOf(block).lastMs < beforeMs);
      if (due.length === 0) return false;
      const { revision } = headOf(due.at(-1)![1]).last;
      await this.shares.forgetBlocks(due);
      const left = {
        gaps: gaps.filter(({ to }) => to > revision),
        trimmed: withTrimmed({ trimmed, removed: revision }),
      };
      await store.removeBlocks(due, { removed: revision, ...left });
      return true;
    }
    return false;
  }
}
