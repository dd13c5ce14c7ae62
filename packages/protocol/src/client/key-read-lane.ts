import { status, type ServiceError } from '@grpc/grpc-js';
import type { Clock } from '@tribune/platform';
import { KEY_READS_PER_BATCH_MAX, type KeyRead, type KeyResult } from '../api/state';
import type { Received, StateProto } from '../grpc/messages';
import { keyResultFromWire } from '../grpc/state-wire';
import { QuestionLine } from './question-stream';
import type { ChosenServer } from './server-choice';

type Results = Received<StateProto['KeyResults']>;
/** Has a server answer, and another one if that cannot be reached. Undefined if none can. */
type Call = (ask: (server: ChosenServer) => Promise<Results>) => Promise<Results | undefined>;

interface Waiting {
  readonly read: KeyRead;
  readonly resolve: (result: KeyResult) => void;
}

const WAITING_MAX = 16_384;
const DECLINED: KeyResult = { kind: 'declined' };
const NO_LEADER: KeyResult = { kind: 'noLeader' };
/** A server that does not offer these reads is asked again after this time, as it may have been upgraded or replaced. */
const PAUSE_MS = 30_000;

/** Sends reads of single keys in batches, one batch at a time. */
export class KeyReadLane {
  private readonly line: QuestionLine<{ reads?: KeyRead[] }, Results>;
  private readonly waiting: Waiting[] = [];
  private isRunning = false;
  private pausedUntilMs = -Infinity;

  constructor(
    private readonly call: Call,
    answerMs: number,
    private readonly clock: Clock,
  ) {
    this.line = new QuestionLine(({ stub, metadata }) => stub.readKeys(metadata), answerMs, clock);
  }

  /** Never rejects. */
  read(read: KeyRead): Promise<KeyResult> {
    if (this.waiting.length >= WAITING_MAX || this.clock.monotonicMs() < this.pausedUntilMs)
      return Promise.resolve(DECLINED);
    // The reads of one turn of the event loop share a batch.
    if (!this.isRunning) setImmediate(() => void this.run());
    this.isRunning = true;
    return new Promise((resolve) => this.waiting.push({ read, resolve }));
  }

  close(): void {
    this.line.close();
  }

  private async run(): Promise<void> {
    while (this.waiting.length > 0) {
      const batch = this.waiting.splice(0, KEY_READS_PER_BATCH_MAX);
      const results = await this.ask(batch.map(({ read }) => read));
      if (Array.isArray(results)) batch.forEach(({ resolve }, place) => resolve(results[place] ?? DECLINED));
      // Later reads share the failure, or each batch would add its own timeout to their wait.
      else for (const { resolve } of [...batch, ...this.waiting.splice(0)]) resolve(results);
    }
    this.isRunning = false;
  }

  /** Returns a single result if the whole batch has failed. */
  private async ask(reads: KeyRead[]): Promise<KeyResult[] | KeyResult> {
    try {
      const response = await this.call((server) => this.line.ask(server, { reads }));
      return response ? response.results.map(keyResultFromWire) : NO_LEADER;
    } catch (error) {
      if ((error as Partial<ServiceError>).code === status.UNIMPLEMENTED)
        this.pausedUntilMs = this.clock.monotonicMs() + PAUSE_MS;
      return DECLINED;
    }
  }
}
