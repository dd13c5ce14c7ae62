import { crc32 } from 'node:zlib';
import { declareSize, noteBuffer, sleep, type Clock, type MemoryAmount } from '@tribune/platform';
import { serverError, type HttpError } from '@tribune/platform/http-error';
import type { ProposeResult } from '@tribune/protocol';
import {
  decodeOutcome,
  encodeCommand,
  joinChunks,
  type Outcome,
  type RestoreCommand,
  type View,
} from '@tribune/state-store';
import { noClusterLeader } from '../../../core/calls/refusals';

/** Delay before a failed step is retried. Milliseconds. */
const RETRY_MS = 100;
/** Time limit for one step; longer than several elections. Milliseconds. */
const WAIT_MAX_MS = 30_000;

/** Each step waits for the disks, so it takes several chunks of the file. Applying them takes a few milliseconds. */
const STEP_CHUNKS = declareSize({ name: 'catalog-api.restoredChunksPerStep', default: 8, min: 1 });
const STEP_BYTES_MAX = 1 << 20;

/** Result of a step. `isRetried`: an earlier attempt has an unknown outcome and may have been applied. */
interface Step {
  readonly revision: number;
  readonly outcome: Outcome;
  readonly isRetried: boolean;
  /** The token is no longer valid. */
  readonly isDenied?: boolean;
}

/**
 * One restore, replicated as a sequence of log entries: begin, chunks, commit. Steps are idempotent and retried, so a restore
 * survives a leader change.
 */
export class RestoreSession {
  private sequence = 0;
  private beginRevision = 0;
  private mayBeInLog = false;
  private readonly waiting: Uint8Array[] = [];
  /** Encoding a step copies its rows, so all steps use the same memory for them. */
  private readonly joined = Buffer.allocUnsafeSlow(STEP_BYTES_MAX);

  constructor(
    private readonly id: string,
    private readonly propose: (command: Uint8Array) => Promise<ProposeResult>,
    private readonly view: View,
    private readonly clock: Clock,
  ) {}

  /** The revisions continue at `index`, unless they are past it. The leader refuses if it lacks the memory that the backup `needs`. */
  async begin(index = 0, needs?: MemoryAmount): Promise<void> {
    this.beginRevision = revisionOf(await this.step({ type: 'restore-begin', id: this.id, index, needs }));
  }

  /** Sends the chunks in order, but maybe only with the next call, or with {@link flush}. */
  async add(chunk: Uint8Array): Promise<void> {
    const bytes = this.waiting.reduce((sum, { length }) => sum + length, chunk.length);
    if (bytes > STEP_BYTES_MAX || STEP_CHUNKS.isReachedBy(this.waiting.length)) await this.flush();
    this.waiting.push(chunk);
  }

  async flush(): Promise<void> {
    if (this.waiting.length === 0) return;
    const { id, sequence } = this;
    const rows = joinChunks(this.waiting.splice(0), this.joined);
    revisionOf(await this.step({ type: 'restore-chunk', id, sequence, rows, checksum: crc32(rows) }));
    this.sequence++;
  }

  /** The revision at which the state was replaced. */
  async commit(restoresAcls = false): Promise<number> {
    const step = await this.step({ type: 'restore-commit', id: this.id, chunks: this.sequence, restoresAcls });
    if (step.outcome.kind === 'error' && step.isRetried) {
      // The first attempt may have been applied, so that the retry failed. The floor index shows whether it was.
      await this.view.atLeast(step.revision);
      if (step.isDenied) await this.replacement();
      const { floor } = this.view.tables.indexes;
      if (floor > this.beginRevision) return floor;
    }
    return revisionOf(step);
  }

  /** The token was valid before: most likely it is not in the new state, which this view may not have yet. */
  private async replacement(): Promise<void> {
    const deadlineMs = this.clock.monotonicMs() + WAIT_MAX_MS;
    while (this.view.tables.indexes.floor <= this.beginRevision && this.clock.monotonicMs() < deadlineMs)
      await sleep(this.clock, RETRY_MS);
  }

  /** Best effort: an unfinished restore is dropped by the next one or by the leader. */
  async abort(): Promise<void> {
    if (!this.mayBeInLog) return;
    await this.propose(encodeCommand({ type: 'restore-abort', id: this.id })).catch(() => undefined);
  }

  private async step(command: RestoreCommand): Promise<Step> {
    const bytes = encodeCommand(command);
    noteBuffer(bytes.length);
    const deadlineMs = this.clock.monotonicMs() + WAIT_MAX_MS;
    for (let isRetried = false; ;) {
      const result = await this.propose(bytes);
      this.mayBeInLog ||= result.kind === 'applied' || result.kind === 'unknown';
      if (result.kind === 'applied')
        return { revision: result.revision, outcome: decodeOutcome(result.outcome), isRetried };
      const isDenied = result.kind === 'refused' && result.denied === true;
      if (isDenied && isRetried) {
        const outcome: Outcome = { kind: 'error', message: result.reason };
        return { revision: this.view.revision, outcome, isRetried, isDenied };
      }
      const isFinal = result.kind === 'refused' && !result.retryable;
      if (isFinal || this.clock.monotonicMs() >= deadlineMs) throw failureOf(result);
      isRetried ||= result.kind === 'unknown';
      await sleep(this.clock, RETRY_MS);
    }
  }
}

function revisionOf({ outcome, revision }: Step): number {
  if (outcome.kind === 'error') throw serverError(`failed to restore snapshot: ${outcome.message}`);
  return revision;
}

function failureOf(result: { readonly kind: string; readonly reason?: string }): HttpError {
  if (result.kind === 'noLeader') return noClusterLeader();
  const unknownOutcome = result.kind === 'unknown' ? ' (it may have been applied)' : '';
  return serverError(`failed to restore snapshot: ${result.reason}${unknownOutcome}`);
}
