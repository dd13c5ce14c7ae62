/**
 * The loop that runs consensus: passes inputs to the core and does what the core asks for, in this order.
 *
 *   inputs (proposals, messages, ticks, finished work)  ──▶  core  ──▶  Ready
 *     1. facts      are logged and reported
 *     2. messages   are sent: they depend on nothing that is not durable yet
 *     3. persist    begins, as ONE batch with the commit index (S9); messages that depend on it are sent once it is durable (R1)
 *     4. apply      committed entries are applied to the state machine, proposals get their results
 *     5. advance    the core may return the next Ready
 *
 * Everything that arrives within one turn of the event loop goes into one Ready, hence one batch and one message per
 * follower. The loop continues while a batch is being written: the leader writes in parallel with its followers (R2), and
 * everything that arrives meanwhile forms the next batch (group commit).
 */
import { assert, messageOf, type Clock, type Logger } from '@tribune/platform';
import type { Entry, LogIndex, LogPosition, Message, ServerId, SnapshotMeta } from '../core/message';
import type { Raft } from '../core/raft';
import type { Fact, LogLoad, Persist, Ready } from '../core/ready';

/** After this time a turn yields to the event loop and continues in the next one. */
const TURN_BUDGET_MS = 8;

/** The functions that do what the core asks for. Asynchronous results return as inputs. */
export interface Workers {
  /** The core is about to act on its inputs. */
  inputsEnd(): void;
  report(fact: Fact): void;
  send(message: Message): void;
  persist(batch: Persist, restore: SnapshotMeta | undefined): Promise<void>;
  noteCommit(position: LogPosition): void;
  apply(entries: readonly Entry[]): void;
  load(load: LogLoad): Promise<void>;
  sendSnapshot(to: ServerId): Promise<void>;
  compact(upTo: LogIndex): Promise<void>;
  /** Entries were applied. Returns follow-up work, if any. */
  applied(): Promise<void> | undefined;
  /** A fatal error: this server must not send anything. */
  failed(error: Error): void;
}

export interface DriveLoopCollaborators {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly nextTurn: (run: () => void) => void;
}

export class DriveLoop {
  /** The error that stopped this node. */
  failure: Error | undefined;
  /** Undefined before the start and after the stop. */
  raft: Raft | undefined;
  isRunning = false;
  private workers!: Workers;
  private turnIsScheduled = false;
  /** Disk and network operations in progress. */
  private readonly work = new Set<Promise<unknown>>();

  constructor(private readonly collaborators: DriveLoopCollaborators) {}

  get core(): Raft {
    assert(this.raft, 'the node was started');
    return this.raft;
  }

  begin(raft: Raft, workers: Workers): void {
    this.raft = raft;
    this.workers = workers;
    this.isRunning = true;
  }

  /** Passes an input to the core. The resulting work is done in the next turn. */
  input(give: (raft: Raft) => void): void {
    if (!this.isRunning) return;
    this.core.timeIs(this.collaborators.clock.monotonicMs());
    this.ask(give);
    this.wake();
  }

  /** Calls the core. If it throws, its state may be half changed: the node stops, and the result is undefined. */
  ask<Result>(call: (raft: Raft) => Result): Result | undefined {
    if (!this.isRunning) return undefined;
    try {
      return call(this.core);
    } catch (error) {
      this.fail(error);
      return undefined;
    }
  }

  wake(): void {
    if (this.turnIsScheduled || !this.isRunning) return;
    this.turnIsScheduled = true;
    this.collaborators.nextTurn(() => this.turn());
  }

  /** Runs a turn immediately. */
  turn(): void {
    this.turnIsScheduled = false;
    if (!this.isRunning) return;
    const { clock } = this.collaborators;
    const nowMs = clock.monotonicMs();
    const deadline = nowMs + TURN_BUDGET_MS;
    this.core.timeIs(nowMs);
    try {
      for (let ready = this.nextReady(); ready && this.isRunning; ready = this.nextReady()) {
        this.perform(ready);
        if (clock.monotonicMs() >= deadline) return this.wake();
      }
    } catch (error) {
      this.fail(error);
    }
  }

  /** Work in the background. Any failure of it is fatal. */
  track(work: Promise<unknown>): void {
    const tracked = work.catch((error: unknown) => this.fail(error)).finally(() => this.work.delete(tracked));
    this.work.add(tracked);
  }

  /** Accepts no more input. False if it was halted before. */
  halt(): boolean {
    const wasRunning = this.isRunning;
    this.isRunning = false;
    return wasRunning;
  }

  /** Resolves when all work in the background has ended. */
  async end(): Promise<void> {
    await Promise.allSettled(this.work);
    this.raft = undefined;
  }

  private nextReady(): Ready | undefined {
    this.workers.inputsEnd();
    return this.core.ready();
  }

  /** The ordering contract; see the head of this file. */
  private perform(ready: Ready): void {
    const { workers } = this;
    for (const fact of ready.facts) workers.report(fact);
    for (const message of ready.messages) workers.send(message);
    if (ready.committed) workers.noteCommit(ready.committed);
    if (ready.persist) this.track(workers.persist(ready.persist, ready.restore));
    if (ready.apply.length > 0) workers.apply(ready.apply);
    for (const load of ready.loads) this.track(workers.load(load));
    for (const id of ready.sendSnapshots) this.track(workers.sendSnapshot(id));
    if (ready.compact !== undefined) this.track(workers.compact(ready.compact));
    this.core.advance(ready);
    if (ready.apply.length === 0) return;
    const more = workers.applied();
    if (more) this.track(more);
  }

  /**
   * Fatal (R23, S4): storage that failed once cannot be trusted, and a state machine that threw may differ from the others.
   * Nothing more is acknowledged, written or sent. The owner ends the process, which restarts from its disk.
   */
  private fail(thrown: unknown): void {
    if (this.failure || !this.isRunning) return;
    this.failure = thrown instanceof Error ? thrown : new Error(messageOf(thrown));
    this.collaborators.logger.error('raft stopped after a fatal error', {
      error: this.failure,
      cause: messageOf(this.failure.cause),
    });
    this.workers.failed(this.failure);
  }
}
