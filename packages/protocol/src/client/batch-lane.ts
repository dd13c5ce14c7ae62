import { status, type ServiceError } from '@grpc/grpc-js';
import type { Clock } from '@tribune/platform';
import { BATCH_ITEMS_MAX } from '../api/state';
import { QuestionLine, type OpenStream } from './question-stream';
import type { ChosenServer } from './server-choice';

/** This describes a stream on which each request has many items, and each response their results in the same order. */
export interface BatchMethod<Item, Result, Request, Response> {
  readonly open: OpenStream<Request, Response>;
  readonly requestOf: (items: Item[]) => Request;
  readonly resultsIn: (response: Response) => Result[];
  /** An item gets this result if it must be sent in another way. */
  readonly declined: Result;
  /** An item gets this result if no server can be reached. */
  readonly unreachable: Result;
}

export interface BatchPorts {
  /** Asks a server, and another one if that cannot be reached. Resolves with undefined if none can. */
  readonly call: <Response>(ask: (server: ChosenServer) => Promise<Response>) => Promise<Response | undefined>;
  readonly answerMs: number;
  readonly clock: Clock;
}

const WAITING_MAX = 16_384;
/** A server that lacks the method is asked again after this time, as it may have been upgraded or replaced. */
const PAUSE_MS = 30_000;

/** Sends small requests that may be repeated in batches, one batch at a time. */
export class BatchLane<Item, Result, Request, Response> {
  private readonly line: QuestionLine<Request, Response>;
  private readonly waiting: { readonly item: Item; readonly resolve: (result: Result) => void }[] = [];
  private isRunning = false;
  private pausedUntilMs = -Infinity;

  constructor(
    private readonly method: BatchMethod<Item, Result, Request, Response>,
    private readonly ports: BatchPorts,
  ) {
    this.line = new QuestionLine(method.open, ports.answerMs, ports.clock);
  }

  /** Never rejects. */
  send(item: Item): Promise<Result> {
    if (this.waiting.length >= WAITING_MAX || this.ports.clock.monotonicMs() < this.pausedUntilMs)
      return Promise.resolve(this.method.declined);
    // The items of one turn of the event loop share a batch.
    if (!this.isRunning) setImmediate(() => void this.run());
    this.isRunning = true;
    return new Promise((resolve) => this.waiting.push({ item, resolve }));
  }

  close(): void {
    this.line.close();
  }

  private async run(): Promise<void> {
    const { declined, unreachable } = this.method;
    while (this.waiting.length > 0) {
      const batch = this.waiting.splice(0, BATCH_ITEMS_MAX);
      const results = await this.ask(batch.map(({ item }) => item));
      if (results) batch.forEach(({ resolve }, place) => resolve(results[place] ?? declined));
      // Later items share the failure, or each batch would add its own timeout to their wait.
      else for (const { resolve } of [...batch, ...this.waiting.splice(0)]) resolve(unreachable);
    }
    this.isRunning = false;
  }

  /** Resolves with undefined if no server can be reached, and with no results if the server refuses the batch. */
  private async ask(items: Item[]): Promise<readonly Result[] | undefined> {
    const { method, ports } = this;
    try {
      const response = await ports.call((server) => this.line.ask(server, method.requestOf(items)));
      return response === undefined ? undefined : method.resultsIn(response);
    } catch (error) {
      if ((error as Partial<ServiceError>).code === status.UNIMPLEMENTED)
        this.pausedUntilMs = ports.clock.monotonicMs() + PAUSE_MS;
      return [];
    }
  }
}
