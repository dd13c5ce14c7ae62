import { createHash } from 'node:crypto';
import { seededRandom, type Random, type Timer } from '@tribune/platform';
import { EventHeap } from '@tribune/testkit';

/** What runs the code of an event. */
export interface Actor {
  /** Its code has thrown an error that nothing caught. */
  fail(error: unknown): void;
}

/** Node's HTTP/2 sends what was written up to two turns of the real event loop later. */
const QUIET_TURNS = 2;

/**
 * The virtual time and the randomness of one simulation. It runs one event at a time, and lets that event's promises and
 * streams finish before the next one. No real timer or I/O takes part, so the seed alone decides the order.
 */
export class Timeline {
  readonly random: Random;
  /** Whose event runs now. */
  actor: Actor | undefined;
  private readonly events = new EventHeap();
  private readonly trace = createHash('sha256');
  private quietTurns = 0;

  /** @param print gets each line of the agents' logs, and each fault */
  constructor(
    seed: number,
    private readonly print?: (line: string) => void,
  ) {
    this.random = seededRandom(seed);
  }

  get nowMs(): number {
    return this.events.nowMs;
  }

  /** A hash of everything that was recorded. Two runs of one seed have the same. */
  get digest(): string {
    return this.trace.copy().digest('hex').slice(0, 16);
  }

  after(delayMs: number, run: () => void): Timer {
    return this.events.at(this.nowMs + delayMs, run);
  }

  sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => this.after(delayMs, resolve));
  }

  between(min: number, max: number): number {
    return min + this.random.next() * (max - min);
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.random.integer(choices.length)]!;
  }

  /** Adds a fact to the trace. The current event has done something, so more may follow from it. */
  record(fact: string): void {
    this.quietTurns = 0;
    this.trace.update(`${this.nowMs} ${fact}\n`);
  }

  log(source: string, line: string): void {
    this.trace.update(`${this.nowMs} ${source} ${line}\n`);
    this.print?.(`${(this.nowMs / 1000).toFixed(3).padStart(9)} ${source.padEnd(8)} ${line}`);
  }

  /** Runs events until `work` has settled. */
  async run<T>(work: () => Promise<T>): Promise<T> {
    let isSettled = false;
    let escaped: { readonly error: unknown } | undefined;
    const caught = (error: unknown): void => (this.actor ? this.actor.fail(error) : void (escaped ??= { error }));
    const result = work().finally(() => (isSettled = true));
    result.catch(() => undefined);
    const restore = [takeOver('uncaughtException', caught), takeOver('unhandledRejection', caught)];
    const hasEvents = await this.turnUntil(() => isSettled || escaped !== undefined, caught);
    for (const undo of restore) undo();
    if (escaped) throw escaped.error;
    if (!hasEvents) throw new Error('the simulation waits, but has no more events');
    return result;
  }

  private turnUntil(isOver: () => boolean, caught: (error: unknown) => void): Promise<boolean> {
    return new Promise((resolve) => {
      const turn = (): void => {
        if (++this.quietTurns < QUIET_TURNS) return void setImmediate(turn);
        if (isOver()) return resolve(true);
        this.quietTurns = 0;
        this.actor = undefined;
        try {
          if (!this.events.runNext(Number.MAX_SAFE_INTEGER)) return resolve(false);
        } catch (error) {
          caught(error);
        }
        setImmediate(turn);
      };
      setImmediate(turn);
    });
  }
}

/** Replaces the listeners of an event of the real process, such as those of a test runner. Returns what restores them. */
function takeOver(event: string, listener: (error: unknown) => void): () => void {
  const emitter: NodeJS.EventEmitter = process;
  const others = emitter.listeners(event) as (typeof listener)[];
  emitter.removeAllListeners(event).on(event, listener);
  return () => {
    emitter.off(event, listener);
    for (const other of others) emitter.on(event, other);
  };
}
