import { sleep, SLICE_MS, type Clock } from '@tribune/platform';
import type { Journal } from '@tribune/journal';
import {
  cutBy,
  type Delta,
  differences,
  frozenTables,
  StateMachine,
  stampTimeMs,
  withCutKeys,
  type Applied,
  type Outcome,
} from '@tribune/state-store';
import type { StateMachine as RaftStateMachine } from '../node/state-machine';
import { FeedHub, feedHubDefaults, type FeedHubOptions } from './feed/feed-hub';
import { historyDefaults, type HistoryLimits } from './feed/history';
import { StateAudit } from './state-audit';
import { feedSourceOf } from './feed/feed-source';
import { LogTimes } from './log-times';

/** Connects Raft to the state store: applies committed commands, passes deltas to the feed and outcomes to the proposer. */
export class ReplicatedState implements RaftStateMachine {
  readonly machine = new StateMachine();
  readonly feed: FeedHub;
  readonly audit: StateAudit;
  /** Gets all changes. @default none */
  journal?: Pick<Journal, 'add' | 'reached' | 'skipTo' | 'synced'>;
  readonly logTimes = new LogTimes();

  readonly backups = { bytes: 0, isArriving: false };

  private appliedBytes = 0;
  private newestMs = 0;

  constructor(
    private readonly clock: Clock,
    history: HistoryLimits = historyDefaults,
    /** A snapshot or a restored backup replaced the state. */
    private readonly onReplaced: () => void = () => undefined,
    voters: () => readonly string[] = () => [],
    feedOptions: Omit<FeedHubOptions, 'history' | 'heartbeatMs'> = {},
  ) {
    this.audit = new StateAudit(this.machine, clock, voters);
    this.feed = new FeedHub(feedSourceOf(this.machine), clock, { ...feedHubDefaults, history, ...feedOptions });
  }

  /** The time of the newest entry, by its leader's clock. Milliseconds since the Unix epoch; 0 if it is not known. */
  get stampedMs(): number {
    return this.newestMs;
  }

  apply(logIndex: number, command: Uint8Array): Outcome {
    this.appliedBytes += command.length;
    const { machine } = this;
    const { tables } = machine.view;
    const before = machine.restoring;
    const { outcome, deltas, replaced, audit, stamp } = this.applyEntry(logIndex, command);
    const index = machine.revision;
    if (stamp) this.newestMs = stampTimeMs(stamp);
    this.logTimes.record(logIndex, stamp ? this.newestMs : this.clock.wallMs());
    if (audit?.report) this.audit.received(audit.report);
    else if (audit) this.audit.mark(index);
    const { restoring } = machine;
    this.backups.isArriving = restoring !== undefined;
    if (restoring && before && restoring.chunks > before.chunks) {
      // It changes nothing yet, and the journal's queue would keep the whole entry for its stamp.
      this.backups.bytes += command.length;
      return outcome;
    }
    if (replaced) this.replaced(index);
    else this.feed.record(index, deltas, command.length);
    this.journal?.add({
      revision: index,
      deltas: replaced ? differences(tables, frozenTables(this.machine.view.tables)) : withCutKeys(deltas),
      stamp,
      appliedMs: this.clock.wallMs(),
      bytes: command.length + deltas.reduce(countRows, 0) * DELTA_BYTES,
    });
    return outcome;
  }

  appliedBatch(logIndex: number): void {
    const index = this.machine.revisionOf(logIndex);
    this.machine.skipTo(index);
    this.feed.commit(index);
    this.journal?.reached(index);
  }

  snapshot(): { index: number; chunks: AsyncIterable<Uint8Array> } {
    const { chunks } = this.machine.snapshot();
    const before = this.appliedBytes;
    // The log up to here is not applied again once there is a snapshot.
    const recorded = this.journal?.synced();
    const encoded = inBackground(chunks(), this.clock, () => this.appliedBytes - before);
    return { index: this.machine.logIndex, chunks: recorded ? followedBy(encoded, recorded) : encoded };
  }

  async restore(chunks: AsyncIterable<Uint8Array>, index: number): Promise<void> {
    const builder = this.machine.restore(index);
    for await (const chunk of inTurns(chunks)) builder.push(chunk);
    builder.finish();
    this.backups.isArriving = this.machine.restoring !== undefined;
    this.journal?.skipTo(this.machine.revision);
    this.replaced(this.machine.revision);
  }

  /** The error names the entry, because an operator may have to recover the log up to the one before it. */
  private applyEntry(logIndex: number, command: Uint8Array): Applied {
    try {
      return this.machine.apply(this.machine.revisionOf(logIndex), command);
    } catch (error) {
      if (error instanceof Error) error.message += `: log entry ${logIndex} cannot be applied`;
      throw error;
    }
  }

  private replaced(index: number): void {
    this.feed.reset(index);
    this.onReplaced();
  }
}

/** About the memory of a changed row, besides what the command contains. */
const DELTA_BYTES = 200;

const countRows = (rows: number, delta: Delta): number => rows + 1 + (cutBy(delta)?.keyCount ?? 0);

/** After each chunk a snapshot pauses for this many times the time the chunk took. */
const PAUSE_FACTOR = 6;
/** Upper limit of the pause, for busy machines. */
const PAUSE_MAX_MS = 20;
/** When the log grows by more than this during a snapshot, the snapshot no longer pauses. */
const LOG_GROWTH_BYTES = 24 << 20;

/**
 * Snapshots are not urgent, so they use a small part of the event loop's time, unless the log grows faster than the
 * snapshot: it can be compacted only afterwards.
 */
async function* inBackground(
  chunks: Iterable<Uint8Array>,
  clock: Clock,
  loggedBytes: () => number,
): AsyncGenerator<Uint8Array> {
  const iterator = chunks[Symbol.iterator]();
  let isUrgent = false;
  let turnMs = 0;
  for (let bytes = 0; ;) {
    const startedMs = clock.monotonicMs();
    const next = iterator.next();
    if (next.done) return;
    const tookMs = clock.monotonicMs() - startedMs;
    yield next.value;
    bytes += next.value.length;
    // For good: a log that no longer grows may be full, with writes that wait for this snapshot.
    isUrgent ||= loggedBytes() > Math.max(bytes, LOG_GROWTH_BYTES);
    if (isUrgent && (turnMs += tookMs) < SLICE_MS) continue;
    turnMs = 0;
    await (isUrgent ? new Promise(setImmediate) : sleep(clock, Math.min(tookMs * PAUSE_FACTOR, PAUSE_MAX_MS)));
  }
}

/** Ends only when `work` is done. */
async function* followedBy(chunks: AsyncIterable<Uint8Array>, work: Promise<void>): AsyncGenerator<Uint8Array> {
  yield* chunks;
  await work;
}

/** Each chunk in a separate turn of the event loop, so that heartbeats continue while a large state is read. */
async function* inTurns(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    yield chunk;
    await new Promise(setImmediate);
  }
}
