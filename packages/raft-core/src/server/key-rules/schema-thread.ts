import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { every, Stopwatch, systemClock, type Timer } from '@tribune/platform';
import type { SchemaAnswer, SchemaRequest } from './schema-worker';

/** Worker threads need compiled code, also when tests run from the sources. */
const FOLDER = __filename.endsWith('.ts') ? join(__dirname, '../../../dist/server/key-rules') : __dirname;
const WORKER_FILE = join(FOLDER, 'schema-worker.js');
const MEMORY = { maxOldGenerationSizeMb: 128, maxYoungGenerationSizeMb: 16 };
/** Computing time for one value. */
const COMPUTING_MAX_MS = 3_000;
/** Elapsed time, also of the start. On a busy machine it says nothing about the value. */
const ELAPSED_MAX_MS = 30_000;
const CHECK_MS = 100;
/** An idle thread ends after this time. */
const IDLE_MS = 300_000;
/** Values that wait. */
const BYTES_MAX = 32 << 20;

/** The thread did not answer: it says nothing about the value. */
export class SchemaOverload extends Error {}

const TOO_COSTLY: SchemaAnswer = {
  problem: `the comparison with the schema takes more than ${COMPUTING_MAX_MS / 1000} s`,
};

interface Job {
  readonly request: SchemaRequest;
  readonly settle: (answer: SchemaAnswer | SchemaOverload) => void;
}

/**
 * Compares values with schemas in a worker thread, which is started on first use: what users write must not hold up consensus. A
 * comparison that takes too long is ended with its thread.
 */
export class SchemaThread {
  private readonly queue: Job[] = [];
  private bytes = 0;
  private current: Job | undefined;
  private worker: Worker | undefined;
  private isReady = false;
  private timer: Timer | undefined;

  /** What is wrong with the value, or with the schema if there is none. Rejects with a {@link SchemaOverload}. */
  async problemOf(schema: string, value?: Uint8Array): Promise<string | undefined> {
    const bytes = value?.length ?? 0;
    if (this.bytes + bytes > BYTES_MAX) throw new SchemaOverload('too many values are compared with schemas');
    this.bytes += bytes;
    const answer = await new Promise<SchemaAnswer | SchemaOverload>((settle) => {
      this.queue.push({ request: { schema, ...(value && { value }) }, settle });
      if (!this.current) this.next();
    });
    this.bytes -= bytes;
    if (answer instanceof SchemaOverload) throw answer;
    return answer.problem;
  }

  async stop(): Promise<void> {
    for (const job of [...(this.current ? [this.current] : []), ...this.queue.splice(0)])
      job.settle(new SchemaOverload('the server is stopping'));
    this.current = undefined;
    await this.end();
  }

  private next(): void {
    this.timer?.cancel();
    this.current = this.queue.shift();
    if (!this.current) {
      this.timer = systemClock.setTimer(IDLE_MS, () => void this.end());
      return;
    }
    this.worker ??= this.start();
    if (this.isReady) this.send(this.current);
  }

  private send({ request }: Job): void {
    this.worker!.postMessage(request);
    this.watch(COMPUTING_MAX_MS);
  }

  private start(): Worker {
    const worker = new Worker(WORKER_FILE, { resourceLimits: MEMORY, execArgv: [] });
    worker.unref();
    worker.on('message', (answer: SchemaAnswer) => {
      if (worker !== this.worker) return;
      if (this.isReady) return this.finish(answer);
      this.isReady = true;
      if (this.current) this.send(this.current);
    });
    worker.on('error', ({ message }) => {
      if (worker !== this.worker) return;
      void this.end();
      this.finish({ problem: `the comparison with the schema failed: ${message}` });
    });
    this.watch(Infinity);
    return worker;
  }

  /** Ends the thread with its comparison when that takes too long. */
  private watch(computingMaxMs: number): void {
    this.timer?.cancel();
    const stopwatch = new Stopwatch();
    const untilMs = systemClock.monotonicMs() + ELAPSED_MAX_MS;
    let computingMs = 0;
    this.timer = every(systemClock, CHECK_MS, () => {
      computingMs += stopwatch.lap();
      const isTooCostly = computingMs > computingMaxMs;
      if (!isTooCostly && systemClock.monotonicMs() < untilMs) return;
      void this.end();
      this.finish(isTooCostly ? TOO_COSTLY : new SchemaOverload('the machine is too busy to compare the value'));
    });
  }

  private finish(answer: SchemaAnswer | SchemaOverload): void {
    this.current?.settle(answer);
    this.next();
  }

  private async end(): Promise<void> {
    this.timer?.cancel();
    const { worker } = this;
    this.worker = undefined;
    this.isReady = false;
    await worker?.terminate();
  }
}
