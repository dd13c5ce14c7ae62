import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { every, foregroundClock, Stopwatch, systemClock, type Timer } from '@tribune/platform';
import { HttpError } from '@tribune/platform/http-error';
import type { QueryRun } from '../query-run';
import type { FilterAnswer, FilterRequest } from './filter-worker';

/** Worker threads need compiled code, also when tests run from the sources. */
const FOLDER = __filename.endsWith('.ts') ? join(__dirname, '../../../../dist/core/queries/filter') : __dirname;
const WORKER_FILE = join(FOLDER, 'filter-worker.js');
/** An idle thread ends after this time. Milliseconds. */
const IDLE_MS = 30_000;
/** Interval of the checks for timeout and cancellation. Milliseconds. */
const CHECK_MS = 50;
const MEMORY = { maxOldGenerationSizeMb: 128, maxYoungGenerationSizeMb: 16 };

interface Job {
  readonly request: FilterRequest;
  readonly run: QueryRun;
  readonly resolve: (answer: FilterAnswer) => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Runs expensive filters in a worker thread. The thread is terminated when a query exceeds its time limit, since a regular
 * expression cannot be interrupted otherwise. Concurrent queries are served round-robin, one batch of rows at a time. The
 * thread is started on first use.
 */
export class FilterThread {
  private readonly queue: Job[] = [];
  private current: Job | undefined;
  private worker: Worker | undefined;
  private timer: Timer | undefined;
  private stopwatch = new Stopwatch();

  ask(request: FilterRequest, run: QueryRun): Promise<FilterAnswer> {
    return new Promise((resolve, reject) => {
      this.queue.push({ request, run, resolve, reject });
      if (!this.current) this.next();
    });
  }

  async stop(): Promise<void> {
    const shutdown = new HttpError(503, 'The agent is shutting down');
    for (const job of this.queue.splice(0)) job.reject(shutdown);
    this.current?.reject(shutdown);
    this.current = undefined;
    await this.terminateWorker();
  }

  private next(): void {
    this.timer?.cancel();
    this.current = this.nextWanted();
    if (!this.current) {
      this.timer = systemClock.setTimer(IDLE_MS, () => void this.terminateWorker());
      return;
    }
    this.worker ??= this.startWorker();
    this.worker.postMessage(this.current.request);
    this.stopwatch = new Stopwatch();
    this.timer = every(foregroundClock, CHECK_MS, () => this.check());
  }

  /** Skips queries that were cancelled while they waited: their rows need not be looked at. */
  private nextWanted(): Job | undefined {
    for (let job = this.queue.shift(); job; job = this.queue.shift()) {
      try {
        job.run.check();
        return job;
      } catch (error) {
        job.reject(error);
      }
    }
    return undefined;
  }

  private startWorker(): Worker {
    const worker = new Worker(WORKER_FILE, { resourceLimits: MEMORY, execArgv: [] });
    worker.unref();
    worker.on('message', (answer: FilterAnswer) => {
      if (worker === this.worker) this.finish((job) => job.resolve(answer));
    });
    worker.on('error', (cause: Error) => {
      if (worker !== this.worker) return;
      this.worker = undefined;
      this.finish((job) => job.reject(new HttpError(503, `The filter failed: ${cause.message}`, { cause })));
    });
    return worker;
  }

  private finish(settle: (job: Job) => void): void {
    const job = this.current;
    this.charge();
    if (job) settle(job);
    this.next();
  }

  private charge(): void {
    const ms = this.stopwatch.lap();
    this.current?.run.charge(ms);
    this.current?.run.account?.spendMs(ms);
  }

  /** Terminates the thread when its query has timed out or was cancelled. */
  private check(): void {
    try {
      this.charge();
      this.current?.run.check();
    } catch (error) {
      void this.terminateWorker();
      this.finish((job) => job.reject(error));
    }
  }

  private async terminateWorker(): Promise<void> {
    this.timer?.cancel();
    const { worker } = this;
    this.worker = undefined;
    await worker?.terminate();
  }
}
