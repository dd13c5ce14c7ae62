import type { Random } from '@tribune/platform';
import type { Entry, LogBatch, LogStore, RestoredLog } from '@tribune/raft-core';
import { MemoryLogStore, type MemoryDisk } from '@tribune/raft-core/testing';
import type { WorldBug } from '../faults/planted-bugs';
import type { MachineClock } from './machine-clock';

export interface DiskFaults {
  /** Maximum duration of a normal write. */
  readonly writeMsMax: number;
  /** Probability that a write takes twenty times as long. */
  readonly slow: number;
}

/** A disk with latency. After a power failure the write in progress is complete, partly complete or lost. */
export class SimLogStore implements LogStore {
  private readonly inner: MemoryLogStore;
  private readonly underWay = new Set<LogBatch>();
  /** Writes that were acknowledged but not executed yet. */
  private lateWrites: Promise<void> = Promise.resolve();

  constructor(
    private readonly disk: MemoryDisk,
    private readonly clock: MachineClock,
    private readonly random: Random,
    private readonly faults: DiskFaults,
    private readonly bug: WorldBug | undefined,
    private readonly onAppend: (batch: LogBatch) => void,
    private readonly onDurable: () => void,
  ) {
    this.inner = new MemoryLogStore(disk);
  }

  /**
   * The results of these writes are never reported; the contract allows all of a batch, nothing, or a valid part of new
   * entries.
   */
  powerOff(): void {
    const [batch] = this.underWay;
    if (!batch || this.bug === 'acknowledgesEarly') return;
    const fate = this.random.integer(3);
    if (fate === 1) void this.inner.append(batch).catch(() => undefined);
    if (fate === 2) this.tear(batch);
  }

  open(): Promise<RestoredLog> {
    return this.inner.open();
  }

  async append(batch: LogBatch): Promise<void> {
    this.onAppend(batch);
    const kept = this.keptOf(batch);
    if (this.bug === 'acknowledgesEarly') {
      this.lateWrites = this.lateWrites.then(() => this.delay(5)).then(() => this.inner.append(kept));
      return this.delay(1);
    }
    this.underWay.add(kept);
    await this.delay(1);
    this.underWay.delete(kept);
    this.onDurable();
    if (this.bug === 'keepsReplacedEntries') return this.overwrite(kept);
    return this.inner.append(kept);
  }

  noteCommit(position: Parameters<LogStore['noteCommit']>[0]): void {
    this.inner.noteCommit(position);
  }

  read(from: number, to: number, bytesMax: number): Promise<readonly Entry[]> {
    return this.inner.read(from, to, bytesMax);
  }

  compact(index: number): Promise<void> {
    return this.inner.compact(index);
  }

  freeBytes(): Promise<number> {
    return this.inner.freeBytes();
  }

  close(): Promise<void> {
    return this.inner.close();
  }

  private keptOf(batch: LogBatch): LogBatch {
    if (this.bug === 'forgetsTerm' && batch.hardState) return { ...batch, hardState: { term: 0, votedFor: undefined } };
    return this.bug === 'forgetsVote' ? withoutVote(batch) : batch;
  }

  /** An incomplete write above the durable floor: the store keeps the complete entries. */
  private tear({ entries, hardState, reset }: LogBatch): void {
    const { disk } = this;
    const isBuggy = this.bug === 'tearsBatches';
    const first = entries[0];
    if (!first || reset) return;
    const isPure = hardState === undefined && first.index === disk.base.index + disk.entries.length + 1;
    if (!isPure && !isBuggy) return;
    const whole = entries.slice(0, this.random.integer(entries.length + 1));
    const before = disk.entries.slice(0, first.index - disk.base.index - 1);
    // The bug: replaced entries are removed first, and the new ones may never be written.
    disk.entries = isBuggy ? before.slice(0, Math.max(0, before.length - 2)) : [...before, ...whole];
  }

  private async overwrite(batch: LogBatch): Promise<void> {
    const { disk } = this;
    const last = batch.entries.at(-1);
    const rest = last && !batch.reset ? disk.entries.slice(last.index - disk.base.index) : [];
    await this.inner.append(batch);
    disk.entries = [...disk.entries, ...rest];
  }

  private delay(factor: number): Promise<void> {
    const { writeMsMax, slow } = this.faults;
    const ms = factor * this.random.next() * writeMsMax * (this.random.next() < slow ? 20 : 1);
    return new Promise((resolve) => this.clock.trueTimer(ms, resolve));
  }
}

function withoutVote(batch: LogBatch): LogBatch {
  const { hardState } = batch;
  return hardState ? { ...batch, hardState: { ...hardState, votedFor: undefined } } : batch;
}
