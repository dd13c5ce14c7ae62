import { messageOf, type Clock, type Logger, type Timer } from '@tribune/platform';
import { headOf } from '../format/block';
import { blocksIn } from '../format/keys';
import { EVERYTHING, startOf } from '../format/place';
import type { JournalMetrics } from '../metrics';
import type { JournalOptions } from '../options';
import type { Purger } from './purges';
import { BLOCKS, firstBlocks, type Store } from '../store/store';

const INTERVAL_MS = 15_000;
/** Free space of the disk for each byte of the journal. */
const FREE_PER_BYTE = 3;

/** Removes the oldest changes when they are too old, or the journal is too large: some hundred per turn of the event loop. */
export class Retention {
  private timer: Timer | undefined;
  private running: Promise<void> | undefined;
  private isStopped = false;

  constructor(
    private readonly store: Store,
    private readonly purger: Purger,
    private readonly options: Pick<JournalOptions, 'retentionMs' | 'bytesMax'>,
    private readonly ports: { readonly clock: Clock; readonly logger: Logger; readonly metrics: JournalMetrics },
  ) {}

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
    while (!this.isStopped && (await this.removeOldest(bytesMax)));
    const { bytes, gaps } = this.store.state;
    this.ports.metrics.bytes.set(bytes);
    this.ports.metrics.gaps.set(gaps.length);
  }

  private async removeOldest(bytesMax: number): Promise<boolean> {
    const { store, options, ports } = this;
    const { removed, bytes, gaps } = store.state;
    const beforeMs = bytes > bytesMax ? Infinity : ports.clock.wallMs() - options.retentionMs;
    const span = { from: startOf(removed), to: EVERYTHING.to };
    for await (const step of store.database.scan(blocksIn(span), BLOCKS)) {
      const due = firstBlocks(step).filter(([, block]) => headOf(block).lastMs < beforeMs);
      if (due.length === 0) return false;
      const { revision } = headOf(due.at(-1)![1]).last;
      await store.removeBlocks(due, { removed: revision, gaps: gaps.filter(({ to }) => to > revision) });
      return true;
    }
    return false;
  }
}
