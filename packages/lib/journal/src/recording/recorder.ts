import { messageOf, sleep, type Clock, type Logger, type Timer } from '@tribune/platform';
import { recordedChange, subjectsOf, type Change, type Delta } from '@tribune/state-store';
import type { Batch } from '../database/database';
import { authorText, NOBODY } from '../format/author';
import type { Entity } from '../format/keys';
import type { Place } from '../format/place';
import { readStamp } from '../format/stamp';
import type { JournalMetrics } from '../metrics';
import { endedAt, withGap, type JournalState } from '../store/state';
import type { StateChange, Store } from '../store/store';
import { BYTES_MAX, ChangeQueue, type AppliedChanges } from './change-queue';
import { CHANGES_MAX, ChangeWriter, type Origin } from './change-writer';

export interface RecorderCollaborators {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: JournalMetrics;
  /** Whether a key has no history. */
  readonly isExcluded: (key: string) => boolean;
  /** Whether the versions of what a command has changed are counted afterwards. */
  readonly isCounted: (revision: number) => boolean;
  readonly count: (newest: ReadonlyMap<Entity, Place>) => Promise<void>;
}

/** Changes that arrive within this time are written together, unless they fill a batch earlier. Readers do not wait for it. */
const DELAY_MS = 400;
const FULL_BYTES = 4 << 20;
/** A start records the changes since the last sync again, and they must fit into the queue. */
const UNSYNCED_BYTES_MAX = BYTES_MAX / 3;
/** After a failed write. */
const RETRY_MS = 1_000;
/** A batch ends after this many rows of one command, so that unchanged or excluded rows do not block the event loop. */
const EXAMINED_ROWS_MAX = 4_096;
const NO_STAMP = new Uint8Array(0);

interface Waiter {
  readonly revision: number;
  readonly isSync: boolean;
  readonly resolve: () => void;
}

/** A command whose changes are being written: there can be more than fit into one batch. */
interface Open {
  readonly revision: number;
  readonly deltas: Iterator<Delta | undefined>;
  readonly origin: Origin;
  position: number;
}

type Progress = { -readonly [Field in 'through' | 'lastMs' | 'gaps']: JournalState[Field] };

/** Writes applied changes in the background. Whoever hands them over never waits. */
export class Recorder {
  private readonly queue = new ChangeQueue();
  private open: Open | undefined;
  private writer: ChangeWriter;
  private waiters: readonly Waiter[] = [];
  private timer: Timer | undefined;
  /** The delay that the timer was set with. */
  private timerMs = 0;
  private running: Promise<void> | undefined;
  private isClosed = false;
  private unsyncedBytes = 0;
  private counted = new Map<Entity, Place>();
  /** The last revision that was applied. */
  private last: number;

  constructor(
    private readonly store: Store,
    private readonly collaborators: RecorderCollaborators,
  ) {
    this.last = store.state.through;
    this.writer = new ChangeWriter();
  }

  add(changes: AppliedChanges): void {
    // After a start, the end of the Raft log is applied again.
    if (changes.revision <= this.last) return;
    if (areCoordinates(changes.deltas)) return this.reached(changes.revision);
    if (!this.queue.add(changes)) return this.skipTo(changes.revision);
    this.last = changes.revision;
    this.writeSoon();
  }

  /** Everything up to `revision` was applied, maybe without changes. */
  reached(revision: number): void {
    if (revision > this.last) this.last = revision;
  }

  /** What happened up to `revision` is not known here. */
  skipTo(revision: number): void {
    if (revision <= this.last) return;
    const gap = { from: this.last + 1, to: revision };
    if (this.queue.addGap(gap)) this.collaborators.logger.info('changes are missing in the journal', { ...gap });
    this.last = revision;
    this.writeSoon();
  }

  /** Resolves when all changes that were handed over are written, or lost because the disk has failed. */
  written(): Promise<void> {
    return this.until(false);
  }

  /** The same, and they survive a power failure. */
  synced(): Promise<void> {
    return this.until(true);
  }

  async stop(): Promise<void> {
    await this.synced();
    this.isClosed = true;
    this.timer?.cancel();
    await this.running;
  }

  private until(isSync: boolean): Promise<void> {
    const { state } = this.store;
    if (this.isClosed || (isSync ? state.durable : state.through) >= this.last) return Promise.resolve();
    return new Promise((resolve) => {
      this.waiters = [...this.waiters, { revision: this.last, isSync, resolve }];
      this.write();
    });
  }

  private writeSoon(): void {
    const { queue } = this;
    const delayMs = CHANGES_MAX.isReachedBy(queue.length) || queue.bytes >= FULL_BYTES ? 0 : DELAY_MS;
    if (this.timer && this.timerMs <= delayMs) return;
    this.timer?.cancel();
    this.timerMs = delayMs;
    this.timer = this.collaborators.clock.setTimer(delayMs, () => {
      this.timer = undefined;
      this.write();
    });
  }

  private write(): void {
    this.running ??= this.writeWaiting().finally(() => {
      this.running = undefined;
      if (this.queue.length > 0 && !this.isClosed) this.writeSoon();
    });
  }

  private async writeWaiting(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
    do {
      const isWritten = await this.writeBatch();
      this.wake(!isWritten);
      if (!isWritten) await sleep(this.collaborators.clock, RETRY_MS);
    } while (!this.isClosed && (this.isBehind || this.waiters.length > 0));
  }

  /** There is more to write than what has just arrived. */
  private get isBehind(): boolean {
    return this.open !== undefined || this.queue.isAtGap || CHANGES_MAX.isReachedBy(this.queue.length);
  }

  private async writeBatch(): Promise<boolean> {
    const { logger, metrics, count } = this.collaborators;
    let tried = this.store.state.through;
    try {
      await this.store.write((batch, state) => {
        const change = this.fill(batch, state);
        tried = this.open?.revision ?? change.through ?? tried;
        return change;
      });
    } catch (error) {
      metrics.failures.inc();
      logger.error('cannot write to the journal', { error: messageOf(error) });
      this.abandon(tried);
      return false;
    }
    const entities = this.counted;
    this.counted = new Map();
    if (entities.size > 0) await count(entities);
    return true;
  }

  /** The changes of a failed batch are lost here. Another server has them. */
  private abandon(revision: number): void {
    this.open = undefined;
    this.writer = new ChangeWriter();
    this.counted = new Map();
    const { through } = this.store.state;
    if (revision > through) this.store.lose({ from: through + 1, to: revision });
  }

  /** Adds changes until the batch is full. */
  private fill(batch: Batch, state: JournalState): StateChange {
    const { writer, queue } = this;
    const progress: Progress = { through: state.through, lastMs: state.lastMs, gaps: state.gaps };
    while (!writer.isFull) {
      // A block has no gap inside: the missing changes get blocks of their own.
      if (!this.open && writer.length > 0 && queue.isAtGap) break;
      this.open ??= this.next(progress);
      if (!this.open || !this.writeChanges(batch, this.open)) break;
      progress.through = this.open.revision;
      this.open = undefined;
    }
    if (!this.open && queue.length === 0) progress.through = this.last;
    const { metrics } = this.collaborators;
    metrics.waitingBytes.set(queue.bytes);
    metrics.changes.inc(writer.length);
    const bytes = state.bytes + writer.finish(batch);
    // Between two commands, so that a block never has changes from before and after it.
    const isSync = !this.open && this.needsSync(progress.through);
    if (isSync) this.unsyncedBytes = 0;
    return { ...progress, bytes, ...(isSync && { durable: progress.through }) };
  }

  private needsSync(through: number): boolean {
    if (this.unsyncedBytes >= UNSYNCED_BYTES_MAX) return true;
    return this.waiters.some(({ isSync, revision }) => isSync && revision <= through);
  }

  /** The next command. Gaps before it are noted. */
  private next(progress: Progress): Open | undefined {
    for (let next = this.queue.take(); next; next = this.queue.take()) {
      if ('revision' in next) {
        this.unsyncedBytes += next.bytes;
        return opened(next, progress);
      }
      progress.gaps = withGap(progress.gaps, next, progress.lastMs);
      progress.through = next.to;
    }
    return undefined;
  }

  /** Returns false if the batch must end before the last change. */
  private writeChanges(batch: Batch, open: Open): boolean {
    const { collaborators, writer } = this;
    const { revision, deltas, origin } = open;
    for (let rows = 0; rows < EXAMINED_ROWS_MAX && !writer.isFull; rows++) {
      const delta = deltas.next();
      if (delta.done) return true;
      const change = delta.value && recordedChange(delta.value);
      if (!change || this.isExcluded(change)) continue;
      const place = { revision, position: open.position++ };
      const entity = writer.add(batch, place, origin, change);
      const hasVersions = change.op === 'put' && change.before && (change.table === 'kv' || change.table === 'entries');
      const isCounted = hasVersions && collaborators.isCounted(revision);
      if (isCounted || (this.counted.size > 0 && this.counted.has(entity))) this.counted.set(entity, place);
    }
    return false;
  }

  private isExcluded(change: Change): boolean {
    if (change.table === 'kv') return this.collaborators.isExcluded(change.row.key);
    const [subject] = subjectsOf(change);
    return subject.of === 'key' && this.collaborators.isExcluded(subject.name);
  }

  private wake(areAllDone: boolean): void {
    const { through, durable } = this.store.state;
    const isDone = ({ isSync, revision }: Waiter): boolean => areAllDone || (isSync ? durable : through) >= revision;
    const done = this.waiters.filter(isDone);
    this.waiters = this.waiters.filter((waiter) => !isDone(waiter));
    for (const { resolve } of done) resolve();
  }
}

/** They have no history, and are all that a cluster at rest writes. */
const areCoordinates = (deltas: AppliedChanges['deltas']): boolean =>
  Array.isArray(deltas) &&
  deltas.length > 0 &&
  deltas.every(({ table }: Delta) => table === 'coordinates' || table === 'indexes');

function opened({ revision, deltas, stamp = NO_STAMP, appliedMs }: AppliedChanges, progress: Progress): Open {
  const { timeMs, author } = readStamp(stamp) ?? { timeMs: appliedMs, author: NOBODY };
  // The clocks of two leaders can differ.
  progress.lastMs = Math.max(progress.lastMs, timeMs);
  progress.gaps = endedAt(progress.gaps, progress.lastMs);
  const origin = { timeMs: progress.lastMs, stamp, author: authorText(author) };
  return { revision, deltas: deltas[Symbol.iterator](), origin, position: 0 };
}
