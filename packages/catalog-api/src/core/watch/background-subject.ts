import { sleep, type Clock } from '@tribune/platform';
import type { WatchKey } from '@tribune/state-store';
import { ChangeLog, type Change } from './change-log';
import { pageOf, type Follower, type Page, type Reach, type Snapshot, type Subject } from './subject';
import type { SubjectLimits, SubjectSources } from './subject';

/** After an evaluation the next one waits for this many times its duration, so that they take a fifth of the time at most. */
const REST_FACTOR = 4;

/** What an evaluation has found. */
export interface Evaluation<Item, Key> {
  /** Everything up to here. */
  readonly revision: number;
  readonly changes: readonly Change<Item, Key>[];
  /** False: changes before these are not known. */
  readonly isContinued: boolean;
}

/** A subject that is evaluated in the background, once for all revisions since the last evaluation. */
export abstract class BackgroundSubject<Item, Key> implements Subject<Item, Key> {
  readonly followers = new Set<Follower>();
  protected readonly log: ChangeLog<Item, Key>;
  /** Up to here everything is evaluated. */
  protected through = 0;
  private readonly stopped = new AbortController();
  /** Rows have changed since the last evaluation began. */
  private isDue = true;
  private isEvaluating = false;
  private isRunning = false;
  private isListening = false;
  /** A follower needs to know how far this is, whether there was a change or not. */
  private isAwaited = false;
  private cancel: () => void = () => undefined;
  private started: () => void = () => undefined;
  /** Resolves after the first evaluation. */
  protected readonly start = new Promise<void>((resolve) => (this.started = resolve));

  /** @param keys it can only change when one of these does */
  constructor(
    protected readonly sources: SubjectSources,
    private readonly keys: readonly WatchKey[],
    private readonly clock: Clock,
    limits: SubjectLimits,
    bytesOf: (item: Item) => number,
  ) {
    this.log = new ChangeLog(limits, bytesOf, Infinity);
    setImmediate(() => void this.run());
  }

  get isReady(): boolean {
    if (this.sources.view.revision < this.through) this.beginAgain();
    return this.log.floor !== Infinity;
  }

  after(revision: number, reach: Reach): Page<Item, Key> | undefined {
    const { view } = this.sources;
    if (revision > view.revision) return undefined;
    const isLate = this.isDue || this.isEvaluating;
    if (isLate) this.isAwaited = true;
    const through = isLate ? this.through : view.revision;
    if (revision >= through) return { changes: [], through };
    const changes = this.log.since(revision) ?? (reach === 'resumed' ? this.earlier(revision) : undefined);
    return changes && pageOf(changes, through);
  }

  close(): void {
    this.stopped.abort();
    this.started();
    this.cancel();
  }

  abstract snapshot(): Snapshot<Item>;
  abstract recall(revision: number): Promise<void>;

  /** Must pause for other work, and end when the signal aborts. Undefined: failed. */
  protected abstract evaluate(signal: AbortSignal): Promise<Evaluation<Item, Key> | undefined>;

  /** The result of an evaluation is valid from now on. */
  protected abstract apply(evaluation: Evaluation<Item, Key>): void;

  /** The changes after a revision before the log, up to {@link through}. */
  protected abstract earlier(revision: number): readonly Change<Item, Key>[] | undefined;

  /** A partial view goes back when its servers were rebuilt. No change could follow a snapshot from before that. */
  private beginAgain(): void {
    this.through = 0;
    this.log.restart(Infinity);
    this.isDue = true;
    setImmediate(() => void this.run());
  }

  private listen(): void {
    if (this.isListening) return;
    this.isListening = true;
    this.cancel = this.sources.view.park(this.keys, () => {
      this.isListening = false;
      this.isDue = true;
      // Later: the caller is the state machine, which is applying a batch.
      if (!this.isRunning) setImmediate(() => void this.run());
    });
  }

  private async run(): Promise<void> {
    if (this.isRunning) return;
    this.isRunning = true;
    const { signal } = this.stopped;
    while (this.isDue && !signal.aborted) {
      this.isDue = false;
      this.listen();
      const startMs = this.clock.monotonicMs();
      this.isEvaluating = true;
      const evaluation = await this.evaluate(signal);
      this.isEvaluating = false;
      this.started();
      if (signal.aborted) return;
      if (this.take(evaluation) || this.isAwaited) this.tell();
      await sleep(this.clock, (this.clock.monotonicMs() - startMs) * REST_FACTOR, signal);
    }
    this.isRunning = false;
  }

  /** False if nothing has changed. */
  private take(evaluation: Evaluation<Item, Key> | undefined): boolean {
    if (!evaluation) return false;
    const { revision, changes, isContinued } = evaluation;
    this.through = revision;
    this.apply(evaluation);
    if (!isContinued) this.log.restart(revision);
    else for (const change of changes) this.log.append(change);
    return changes.length > 0 || !isContinued;
  }

  private tell(): void {
    this.isAwaited = false;
    for (const follower of this.followers) follower.changed();
  }
}
